/** What clients can ask of the strong store, and what they get. Everything here is plain JSON, because it is logged. */
import type { NodeId, RequestId, TimeMs } from "../../../ids.ts";
import type { Expected } from "../replication/types.ts";
import type { CallError } from "../tables/runtime.ts";
import type { Row } from "../../../node/tables/types.ts";

/** A strong key. `version` rises with the index of the entry that wrote it; an absent key has null and version 0. */
export type Versioned = { readonly value: string | null; readonly version: number; readonly at: TimeMs };

export type TransactionStep =
  | { readonly kind: "get"; readonly key: string }
  | { readonly kind: "put"; readonly key: string; readonly value: string }
  | { readonly kind: "delete"; readonly key: string };

/** If all comparisons hold, the steps of `success` are carried out, otherwise those of `failure`. All at one moment. */
export interface Transaction {
  readonly kind: "transaction";
  readonly compare: readonly ({ readonly key: string } & Expected)[];
  readonly success: readonly TransactionStep[];
  readonly failure: readonly TransactionStep[];
}

/** `results` has one item for each step that was carried out; only those of gets have a value. */
export type TransactionResult = {
  readonly succeeded: boolean;
  readonly results: readonly {
    readonly key: string;
    readonly value?: string | null;
    readonly version: number;
  }[];
};

export type StoredRow = readonly [module: string, table: string, key: string, row: Row];

/** Later writes to the group that begins at `from` get versions above `above`. */
export interface RaiseVersions {
  readonly kind: "raise-versions";
  readonly from: string;
  readonly above: number;
}

/** Operations that go through the log. */
export type Write =
  | (Exclude<TransactionStep, { kind: "get" }> & { readonly expected?: Expected })
  | Transaction
  /** Every member runs the reducer, with the time, the random seed and the name of the node that was asked. */
  | {
      readonly kind: "call";
      readonly module: string;
      readonly reducer: string;
      readonly args: Row;
      readonly node: NodeId;
      readonly seed: number;
    }
  /** Adds a node's own rows to the replicated tables. Each `id` is decided once, for good. */
  | { readonly kind: "take-over"; readonly id: string; readonly rows: readonly StoredRow[] }
  /** Begins a cluster snapshot. Its result is a new epoch above `after`, which a recovered group may have forgotten. */
  | { readonly kind: "snapshot"; readonly after: number }
  | RaiseVersions
  /** Replaces the rows of the replicated tables in a range of names. The last range has no end. */
  | {
      readonly kind: "replace-rows";
      readonly after: string;
      readonly upTo: string | null;
      readonly rows: readonly StoredRow[];
    };

/** Operations that are answered from the state machine after a read index. */
export type Read =
  | Extract<TransactionStep, { kind: "get" }>
  | { readonly kind: "query"; readonly module: string; readonly query: string; readonly args: Row };

/** Admin commands, which the leader of a group carries out. */
export type AdminCommand =
  | { readonly kind: "transfer"; readonly group: number; readonly to: NodeId }
  /** Null lets the cluster choose the voters again. */
  | { readonly kind: "voters"; readonly group: number; readonly nodes: readonly NodeId[] | null };

export type Operation = Write | Read | AdminCommand;

/** A write on its way to the leader. */
export interface Proposal {
  readonly request: RequestId;
  readonly write: Write;
  /** The wall clock of the node that was asked. It is only shown to people. */
  readonly at: TimeMs;
  /** The client's name for the write. */
  readonly token?: string;
}

/** A write in the log. `age` is how long the group has had leaders: a time that no wall clock can disturb. */
export interface Command extends Proposal {
  readonly age: TimeMs;
  /** The leader has refused the client's write, and `write` changes nothing (see ./idempotency). */
  readonly isNameTaken?: true;
}

/** `index`: the entry that carried the operation out, or the last one that a read has seen. */
export type Outcome =
  | {
      readonly ok: true;
      readonly result: Row;
      readonly changed: number;
      readonly index: number;
      /** The version of the keys that it wrote, where that is not `index`. */
      readonly version?: number;
      readonly repeated?: true;
    }
  | { readonly ok: false; readonly error: CallError };

/** Most characters in one write or one result. The largest compare-and-set fits, and every message fits into a frame. */
export const operationSizeMax = 3 * 2 ** 20;

export const isRead = (operation: Operation): operation is Read =>
  operation.kind === "get" || operation.kind === "query";

export const isAdminCommand = (operation: Operation): operation is AdminCommand =>
  operation.kind === "transfer" || operation.kind === "voters";

/** The keys that decide the group. Operations without keys belong to group 0. */
export function keysOf(operation: Operation): string[] {
  if (operation.kind === "raise-versions") return [operation.from];
  if (operation.kind !== "transaction") return "key" in operation ? [operation.key] : [];
  return [...operation.compare, ...operation.success, ...operation.failure].map(({ key }) => key);
}

/** About how many characters a JSON value has. */
export function sizeOf(value: unknown): number {
  if (typeof value === "string") return value.length + 2;
  if (typeof value !== "object" || value === null) return 8;
  let size = 2;
  if (Array.isArray(value)) for (const item of value) size += 8 + sizeOf(item);
  else for (const name in value) size += 8 + sizeOf((value as Record<string, unknown>)[name]);
  return size;
}

/** Divides the items, in order, into lists of at most `sizeMax` characters. A larger item gets a list of its own. */
export function inBatches<Item>(items: Iterable<Item>, sizeMax: number): Item[][] {
  const batches: Item[][] = [];
  let room = 0;
  for (const item of items) {
    const size = sizeOf(item);
    if (size > room) {
      batches.push([]);
      room = sizeMax;
    }
    batches.at(-1)!.push(item);
    room -= size;
  }
  return batches;
}

/** An operation that was not carried out. `definite` is false when it may have been, or still may be. */
export const failure = (code: string, message: string, definite = true): Outcome => ({
  ok: false,
  error: { code, message, definite },
});
