/**
 * Subscriptions to committed changes. A client names a table or a range of keys, and a position in the log. It then
 * gets each later commit that touches them, once, in the order of the log.
 *
 * A subscription holds only a position, and the log is the queue. So a slow client falls behind without anybody storing
 * its backlog, and a client that lost its connection names the last position it has seen and misses nothing. No client
 * gets a change that a crash could still undo, because the host only passes on durable transactions. The host pulls: it
 * reads the log from `after` on, as fast as the client takes it, and passes each transaction to `next`.
 *
 * If a position cannot be followed any more, the client gets an error instead of fewer changes:
 *
 * - `compacted`: the transactions after the position were dropped from the log, or are missing in it;
 * - `ahead`: the log does not reach that far, for example after a node was wiped;
 * - `another_log`: the position is from another log, even if this log reaches as far by now. A log in memory begins
 *   anew with each life of the node, and a power cut may undo what was never flushed. Only clients that send back the
 *   name of their log get this error.
 *
 * In each case the client should subscribe from "now", then read the rows, then apply the changes that follow.
 *
 * During a replay nothing is delivered and new subscriptions are refused, because the replayed changes were delivered
 * when they happened.
 */
import type { VectorClock } from "../../../clock/vector-clock.ts";
import type { NodeId, TimeMs } from "../../../ids.ts";
import { isInRange, type KeyRange } from "./key-range.ts";
import { namesOf, type Module } from "../../../node/tables/module.ts";
import type { Committed, Mutation, Position, Row } from "../../../node/tables/types.ts";

/** The changes that a client wants to hear of. */
export interface SubscriptionRequest {
  readonly module: string;
  /** When absent, all tables of the module. */
  readonly table?: string | undefined;
  /** When absent, all keys. */
  readonly keys?: KeyRange | undefined;
  /** The last position that the client has seen. 0 means everything from the beginning. */
  readonly after: Position | "now";
  /** The name of the log that the position is from, from the answer to the client's earlier subscription. */
  readonly log?: string | undefined;
}

/** The part of the log that can be read now. */
export interface ReadableLog {
  /** The name of the log. No two logs share a name, so a position always means the same under it. */
  readonly id: string;
  readonly replaying: boolean;
  /** Position of the first transaction that can be read. */
  readonly first: Position;
  /** Position of the last durable transaction. */
  readonly last: Position;
}

export type SubscriptionErrorCode =
  | "no_such_module"
  | "no_such_table"
  | "replaying"
  | "compacted"
  | "ahead"
  | "another_log";

export interface SubscriptionError {
  readonly code: SubscriptionErrorCode;
  /** The problem and what to do. */
  readonly message: string;
}

interface Change {
  readonly module: string;
  readonly table: string;
  readonly key: string;
  /** Null when the row was deleted. A row may also be null itself, so check `gone`. */
  readonly row: Row;
  readonly gone?: true;
  /** The row is gone only from this node, which does not own its key any more. The key was not deleted. */
  readonly cleanup?: true;
  /** For replicated rows: the node that coordinated the write. */
  readonly origin?: NodeId;
}

/** All changes of one transaction that the subscription watches. */
export interface Delivery {
  readonly position: Position;
  readonly at: TimeMs;
  readonly clock: VectorClock;
  /** In the order in which they were made. */
  readonly changes: readonly Change[];
}

export type Next =
  | { readonly kind: "commit"; readonly delivery: Delivery }
  /** The transaction does not touch anything that is watched, or was delivered before. */
  | { readonly kind: "nothing" }
  /** Transactions before this one are missing, so the subscription is over. */
  | { readonly kind: "error"; readonly error: SubscriptionError };

const nothing: Next = { kind: "nothing" };

export class Subscription {
  readonly #request: SubscriptionRequest;
  #after: Position;

  constructor(request: SubscriptionRequest, after: Position) {
    this.#request = request;
    this.#after = after;
  }

  /**
   * The position up to which everything was delivered or did not concern the subscription. A new subscription can
   * continue from here, in this connection or another.
   */
  get after(): Position {
    return this.#after;
  }

  /** Must get the transactions of the log in their order. A transaction that it already had is ignored. */
  next(committed: Committed): Next {
    const { position, at, clock, mutations } = committed;
    if (position <= this.#after) return nothing;
    if (position > this.#after + 1) return { kind: "error", error: compacted(this.#after, position) };
    this.#after = position;
    const changes = mutations.filter((mutation) => this.concerns(mutation)).map(changeOf);
    if (changes.length === 0) return nothing;
    return { kind: "commit", delivery: { position, at, clock, changes } };
  }

  concerns({ module, table, key }: Mutation): boolean {
    const { module: watched, table: only, keys } = this.#request;
    if (module !== watched || (only !== undefined && table !== only)) return false;
    return keys === undefined || isInRange(key, keys);
  }
}

/** Creates a subscription that begins after the position that the client named, or returns an error. */
export function subscribe(
  request: SubscriptionRequest,
  modules: ReadonlyMap<string, Module>,
  { id, replaying, first, last }: ReadableLog,
): Subscription | SubscriptionError {
  const module = modules.get(request.module);
  if (module === undefined) {
    const there = namesOf([...modules.keys()].sort(), "none");
    return {
      code: "no_such_module",
      message: `There is no module "${request.module}" here: the modules are ${there}.`,
    };
  }
  const { table } = request;
  if (table !== undefined && !module.tables.includes(table)) {
    const there = namesOf(module.tables, "none");
    return {
      code: "no_such_table",
      message: `Module ${module.name} has no table "${table}": its tables are ${there}.`,
    };
  }
  if (replaying)
    return { code: "replaying", message: "The log is being replayed; subscribe again when that is over." };
  if (request.after !== "now" && request.log !== undefined && request.log !== id) {
    return {
      code: "another_log",
      message: `Position ${request.after} is from log ${request.log}, but this node has log ${id}. ${resubscribeAdvice}`,
    };
  }
  const after = request.after === "now" ? last : request.after;
  if (after > last) {
    return {
      code: "ahead",
      message: `Position ${after} lies beyond the log, which ends at ${last}: the position is from a different log. ${resubscribeAdvice}`,
    };
  }
  return after + 1 < first ? compacted(after, first) : new Subscription(request, after);
}

/** Advice for clients that cannot continue from their position. */
export const resubscribeAdvice = 'Subscribe from "now", then read the rows.';

function compacted(after: Position, next: Position): SubscriptionError {
  const missing =
    next === after + 2 ? `Transaction ${after + 1}` : `Transactions ${after + 1} to ${next - 1}`;
  return { code: "compacted", message: `${missing} cannot be read any more. ${resubscribeAdvice}` };
}

function changeOf({ module, table, key, row, from }: Mutation): Change {
  const change =
    row === undefined ? { module, table, key, row: null, gone: true as const } : { module, table, key, row };
  if (from?.op === "cleanup") return { ...change, cleanup: true };
  return from === undefined ? change : { ...change, origin: from.origin };
}
