/**
 * The way from a node's clients to its strong store: decides which requests are strong, traces them, and answers them.
 *
 * Strong keys and eventual keys are two separate stores. A key's prefix only chooses the store for requests that do not
 * name a consistency. In the same way, a module has replicated tables beside the tables that each node has of its own.
 */
import { liveValues } from "../../../clock/dotted.ts";
import type { NodeId, RequestId } from "../../../ids.ts";
import { valueRead } from "../replication/operation-log.ts";
import { ackLevels } from "../replication/quorum.ts";
import {
  asksForRaft,
  type ConsistencySetting,
  isStrongKey,
  strongSettingsOf,
} from "../replication/strong-settings.ts";
import { isTracedWhole, tracedValue } from "../../../events/traced-value.ts";
import type { ClientRequest } from "../replication/types.ts";
import type { Module } from "../../../node/tables/module.ts";
import { builtInModules } from "../tables/modules.ts";
import type { CallOutcome } from "../tables/runtime.ts";
import { problemOfRow } from "../tables/rows.ts";
import type { Mutation, Row } from "../../../node/tables/types.ts";
import { operationText } from "../strong/describe.ts";
import { keyError, keyResult, operationOf, servedBy } from "../strong/key-answers.ts";
import { storedRowOf } from "../strong/machine.ts";
import { failure, keysOf, type Operation, type Outcome } from "../strong/operations.ts";
import type { ReplaceLocalRows } from "../strong/replace-rows.ts";
import { type OwnTables, ownTablesRow } from "../strong/rows.ts";
import { StrongStore } from "../strong/store.ts";
import type { StrongEffects, StrongRequest } from "../strong/types.ts";
import { addsData, callAddsData } from "./admission.ts";
import { shortened } from "./request-options.ts";
import type { Calls } from "./calls.ts";
import type { StoreOutbox } from "./outbox.ts";
import type { Parts } from "./parts.ts";
import type { ReplicaConfig, StrongAsk, TableCall, TableQuery } from "./types.ts";

export const frozenByTakeOver = (node: NodeId): string =>
  `The tables of ${node} cannot change while they are being taken over. To finish that, send POST /api/v1/raft/take-over again.`;

export class StrongRequests {
  readonly store: StrongStore;
  readonly modules: readonly Module[];
  readonly #node: NodeId;
  readonly #consistency: ConsistencySetting;
  readonly #out: StoreOutbox;
  readonly #parts: Parts;
  readonly #calls: Calls;
  readonly #fx: StrongEffects;
  #ownTables: OwnTables = { wereTaken: false, taking: null };
  /** The latest request for a take-over. */
  #takenBy: RequestId | null = null;

  constructor(config: ReplicaConfig, out: StoreOutbox, parts: Parts, calls: Calls, fx: StrongEffects) {
    const { consistency = "eventual", raft, n, requestTimeout } = config.replication;
    this.#node = config.node;
    this.#consistency = consistency;
    this.#out = out;
    this.#parts = parts;
    this.#calls = calls;
    this.#fx = fx;
    this.modules = config.modules ?? builtInModules;
    this.store = new StrongStore({
      settings: strongSettingsOf(raft),
      isEager: asksForRaft(consistency, raft),
      nodesMin: ackLevels.quorum(n),
      requestTimeout,
      modules: this.modules,
      fx,
    });
  }

  /** True when requests that do not name a consistency mean the replicated tables of a module. */
  get areTablesReplicated(): boolean {
    return this.#ownTables.wereTaken || isStrongKey(this.#consistency, "");
  }

  get ownTables(): OwnTables {
    return this.#ownTables;
  }

  begin(saved: readonly Mutation[]): void {
    const found = saved.find(({ module, key }) => module === "raft" && key === "own-tables");
    if (found !== undefined) this.#ownTables = found.row as OwnTables;
    this.store.begin(saved);
  }

  isStrong({ consistency, key }: Pick<ClientRequest, "consistency" | "key">): boolean {
    return consistency === undefined ? isStrongKey(this.#consistency, key) : consistency === "strong";
  }

  /** A strong put, get or delete. */
  request(request: ClientRequest): void {
    const { id, op, key, value, token } = request;
    const out = this.#out;
    const about = { op, key, request: id };
    out.local("request", about, () => ({
      ...servedBy(this.store.groupOf(key), this.#node),
      consistency: "strong",
      ...(value !== undefined && { [isTracedWhole(value) ? "value" : "digest"]: tracedValue(value) }),
      ...(token !== undefined && { token }),
      ...(request.expected !== undefined && { if: shortened(request.expected) }),
    }));
    const done = (outcome: Outcome, deadline?: number): void => {
      const group = this.store.groupOf(key);
      if (!outcome.ok) {
        const error = keyError(outcome.error, servedBy(group, this.#node).replicas);
        return out.reply(id, about, { ok: false, error }, false, deadline);
      }
      const result = keyResult(request, outcome, group!, this.#node);
      const { operations } = this.#parts;
      const clock = out.stamps.stamp;
      const item = operations.append(id, op, key, valueRead(liveValues(result.state)), clock, out.wall);
      out.logOperation(item);
      out.reply(id, about, {
        ok: true,
        result: { clock, eventCount: operations.count, hash: item.hash, ...result },
      });
    };
    this.#admit({
      id,
      operation: operationOf(request),
      token,
      mayForward: request.forward !== false,
      done,
    });
  }

  /** A call of a reducer, on the replicated tables or on the node's own. */
  call(request: RequestId, call: TableCall): void {
    const { module, reducer, args = {}, isReplicated = this.areTablesReplicated, token } = call;
    const { refusal } = this.#parts.memory;
    const { wereTaken, taking } = this.#ownTables;
    const earlier = this.#calls.earlierOutcome(call, isReplicated, wereTaken);
    if (earlier !== undefined) this.#out.answer(request, earlier);
    else if (isReplicated) {
      const seed = Math.floor(this.#fx.random() * 2 ** 32);
      this.#submit(
        request,
        { kind: "call", module, reducer, args: args as Row, node: this.#node, seed },
        token,
      );
    } else if (refusal !== null && callAddsData(this.modules, call))
      this.#out.answer(request, failure(refusal.code, refusal.message));
    else if (taking === null) this.#calls.call(request, call, wereTaken);
    else this.#out.answer(request, failure("unavailable", frozenByTakeOver(this.#node)));
  }

  query(request: RequestId, asked: TableQuery): void {
    const { module, query, args = {}, isReplicated = this.areTablesReplicated } = asked;
    if (isReplicated) this.#submit(request, { kind: "query", module, query, args: args as Row });
    else this.#calls.query(request, asked);
  }

  ask(request: RequestId, asked: StrongAsk, token: string | undefined): void {
    switch (asked.kind) {
      case "campaign":
        return this.#out.answer(request, this.store.campaign(asked.group));
      case "recover":
        return this.store.recover({
          id: request,
          isDryRun: asked.isDryRun === true,
          done: (outcome) => this.#out.answer(request, outcome),
        });
      case "cluster-snapshot":
        return this.#submit(request, { kind: "snapshot", after: this.#out.cut });
      case "get":
        // The node's own read before a cluster snapshot. No client has sent it, so it is not recorded as a request.
        return this.#admit({
          id: request,
          operation: asked,
          token,
          mayForward: true,
          done: (outcome) => this.#out.answer(request, outcome),
        });
      case "take-over":
        return this.#takeOver(request);
      case "replace-local-rows":
        return this.#out.answer(request, this.#replaceLocalRows(asked));
      default:
        return this.#submit(request, asked, token);
    }
  }

  #submit(
    request: RequestId,
    operation: Operation,
    token?: string,
    ended?: (outcome: Outcome) => void,
  ): void {
    this.#fx.note("raft-request", () => ({
      request,
      text: operationText(operation),
      keys: keysOf(operation),
      type: typeOf(operation),
    }));
    const done = (outcome: Outcome): void => {
      ended?.(outcome);
      this.#fx.note("raft-reply", () => ({
        request,
        ok: outcome.ok,
        ...(!outcome.ok && { error: outcome.error.code, definite: outcome.error.definite ?? true }),
      }));
      this.#out.answer(request, outcome);
    };
    // Anything else could arrive at the followers as another value than the leader has.
    const problem = problemOfRow(operation);
    if (problem !== null) return done(failure("bad_arguments", `The request ${problem}.`));
    this.#admit({ id: request, operation, token, mayForward: true, done });
  }

  #admit(request: StrongRequest): void {
    const { refusal } = this.#parts.memory;
    if (refusal === null || !addsData(this.modules, request.operation)) this.store.submit(request);
    else request.done(failure(refusal.code, refusal.message));
  }

  /**
   * Moves the node's own rows into the replicated tables. They are frozen under a durable id first, and deleted only
   * when the group has decided. So the step can be repeated after any crash or timeout, and no row counts twice.
   */
  #takeOver(request: RequestId): void {
    const { wereTaken, taking } = this.#ownTables;
    const id = taking ?? request;
    this.#takenBy = request;
    this.#keep({ wereTaken, taking: id });
    const rows = this.#calls.rows().map(storedRowOf);
    this.#submit(request, { kind: "take-over", id, rows }, undefined, (outcome) => {
      if (this.#ownTables.taking !== id) return;
      if (outcome.ok) {
        this.#calls.clear();
        return this.#keep({ wereTaken: true, taking: null });
      }
      const wasNeverProposed = outcome.error.definite === true && this.#takenBy === id;
      if (outcome.error.code === "row_exists" || wasNeverProposed) this.#keep({ wereTaken, taking: null });
    });
  }

  #replaceLocalRows({ range, wereTaken }: ReplaceLocalRows): CallOutcome {
    const { refusal } = this.#parts.memory;
    if (this.#ownTables.taking !== null) return failure("unavailable", frozenByTakeOver(this.#node));
    if (refusal !== null && addsData(this.modules, range)) return failure(refusal.code, refusal.message);
    this.#keep({ wereTaken, taking: null });
    return { ok: true, result: null, changed: this.#calls.replace(range) };
  }

  #keep(ownTables: OwnTables): void {
    this.#ownTables = ownTables;
    this.#fx.save([ownTablesRow(ownTables)]);
  }
}

function typeOf(operation: Operation): string {
  if (operation.kind === "call") return `${operation.module}.${operation.reducer}`;
  return operation.kind === "query" ? `${operation.module}.${operation.query}` : operation.kind;
}
