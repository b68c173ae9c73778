/**
 * Calls of reducers at this node. Each is carried out once, in the step that receives it, and its mutations are
 * saved with that step. So the answer leaves only when they are durable, and a client that got an answer finds its
 * change after any crash.
 *
 * These rows belong to the node that was called. Calls on the replicated tables go through ./strong-requests.
 */
import type { NodeId, RequestId } from "../../../ids.ts";
import { type QueryCall, runQuery } from "../tables/query.ts";
import { type Call, Runtime } from "../tables/runtime.ts";
import type { Mutation } from "../../../node/tables/types.ts";
import { deletionOf } from "../strong/rows.ts";
import type { StoreOutbox } from "./outbox.ts";
import { createRandom } from "../../../random.ts";
import { internal } from "../../../node/outbox.ts";
import type { ReplicaConfig } from "./types.ts";

export class Calls {
  readonly #node: NodeId;
  readonly #runtime: Runtime;
  readonly #random: () => number;
  readonly #out: StoreOutbox;

  /** Throws a RangeError when the modules are not valid. */
  constructor({ node, modules, seed }: ReplicaConfig, rows: Iterable<Mutation>, out: StoreOutbox) {
    this.#node = node;
    this.#out = out;
    this.#runtime = new Runtime(modules);
    this.#runtime.replay(rows);
    // Reducers have their own random sequence, so that calls do not change the random numbers of other parts.
    this.#random = createRandom(seed + 2);
  }

  rows(): Mutation[] {
    return [...this.#runtime.tables.rowsBeside([])];
  }

  /** Deletes all rows, because the replicated tables have them now. */
  clear(): void {
    const mutations = this.rows().map(deletionOf);
    this.#runtime.tables.applyAll({ mutations });
    this.#out.saveAll(mutations);
  }

  call(request: RequestId, { module, reducer, args }: Call): void {
    const context = { now: this.#out.wall, random: this.#random, node: this.#node };
    const { outcome, mutations } = this.#runtime.call({ module, reducer, args }, context);
    const { ok } = outcome;
    const detail = ok ? { ok, changed: outcome.changed } : { ok, error: outcome.error.code };
    this.#out.local("reducer", internal, { module, reducer, ...detail });
    this.#out.saveAll(mutations);
    this.#out.answer(request, outcome);
  }

  query(request: RequestId, asked: QueryCall): void {
    this.#out.answer(request, runQuery(this.#runtime.tables, this.#runtime.modules, asked));
  }
}
