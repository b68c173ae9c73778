/**
 * Calls of reducers at this node. Each is carried out once, in the step that receives it, and its mutations are
 * saved with that step. So the answer leaves only when they are durable, and a client that got an answer finds its
 * change after any crash.
 *
 * These rows belong to the node that was called. Calls on the replicated tables go through ./strong-requests.
 */
import type { NodeId, RequestId } from "../../../ids.ts";
import { type QueryCall, runQuery } from "../tables/query.ts";
import { type CallOutcome, Runtime } from "../tables/runtime.ts";
import type { Mutation } from "../../../node/tables/types.ts";
import type { Picture } from "../../../node/tables/tables.ts";
import { digestOfCall } from "../strong/idempotency.ts";
import { failure } from "../strong/operations.ts";
import { type ReplaceRows, replaceRows } from "../strong/replace-rows.ts";
import { CallRecords } from "./call-records.ts";
import { deletionOf } from "../strong/rows.ts";
import type { StoreOutbox } from "./outbox.ts";
import { createRandom } from "../../../random.ts";
import { internal } from "../../../node/outbox.ts";
import type { ReplicaConfig, Restored, TableCall } from "./types.ts";

const keyTaken = failure(
  "bad_value",
  "This Idempotency-Key was used for a different call: repeat that call, or use a new Idempotency-Key.",
);

export class Calls {
  readonly records: CallRecords;
  readonly #node: NodeId;
  readonly #runtime: Runtime;
  readonly #random: () => number;
  readonly #out: StoreOutbox;

  /** Throws a RangeError when the modules are not valid. */
  constructor(
    { node, modules, seed }: ReplicaConfig,
    rows: Iterable<Mutation>,
    { calls = [] }: Restored,
    out: StoreOutbox,
  ) {
    this.records = new CallRecords(calls, out);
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

  /** The caller must close it. */
  picture(): Picture {
    return this.#runtime.tables.picture();
  }

  /** The modules that have rows here. */
  get modulesWithRows(): string[] {
    const { modules, tables } = this.#runtime;
    return [...modules.values()]
      .filter(({ name, tables: own }) => own.some((table) => tables.size(name, table) > 0))
      .map(({ name }) => name);
  }

  /** Returns the number of changed rows. */
  replace(range: ReplaceRows): number {
    const { mutations } = replaceRows(this.#runtime.tables, range);
    this.#runtime.tables.applyAll({ mutations });
    this.#out.saveAll(mutations);
    return mutations.length;
  }

  /** Deletes all rows, because the replicated tables have them now. */
  clear(): void {
    const mutations = this.rows().map(deletionOf);
    this.#runtime.tables.applyAll({ mutations });
    this.#out.saveAll(mutations);
  }

  /**
   * The response to a call whose idempotency key was used on these tables; undefined for any other call. A take-over
   * moves the effects of earlier calls to the replicated tables, so their retries may mean those.
   */
  earlierOutcome(call: TableCall, isReplicated: boolean, wereTaken: boolean): CallOutcome | undefined {
    this.records.expire();
    const earlier = call.token === undefined ? undefined : this.records.get(call.token);
    if (earlier === undefined) return undefined;
    const isSameTables = !isReplicated || (wereTaken && !earlier.isAfterTakeOver);
    if (!isSameTables || earlier.digest !== digestOfCall(call)) return keyTaken;
    return earlier.outcome.ok ? { ...earlier.outcome, repeated: true } : earlier.outcome;
  }

  call(request: RequestId, call: TableCall, isAfterTakeOver: boolean): void {
    const { module, reducer, args, token } = call;
    const context = { now: this.#out.wall, random: this.#random, node: this.#node };
    const { outcome, mutations } = this.#runtime.call({ module, reducer, args }, context);
    const { ok } = outcome;
    const detail = ok ? { ok, changed: outcome.changed } : { ok, error: outcome.error.code };
    this.#out.local("reducer", internal, { module, reducer, ...detail });
    this.#out.saveAll(mutations);
    if (token !== undefined)
      this.records.add(token, { digest: digestOfCall(call), outcome, isAfterTakeOver });
    this.#out.answer(request, outcome);
  }

  query(request: RequestId, asked: QueryCall): void {
    this.#out.answer(request, runQuery(this.#runtime.tables, this.#runtime.modules, asked));
  }
}
