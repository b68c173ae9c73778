/** What the records of a node's log mean, and the data that replaying them gives. */
import type { Mutation } from "../node/tables/types.ts";

export interface StoredValue {
  /** Cut off when it is long. Null for a tombstone. */
  readonly text: string | null;
  /** The name of its version, such as a dot. Null where values have no versions. */
  readonly version: string | null;
}

/** A row of data, as its user knows it. */
export interface RowName {
  readonly key: string;
  /** What tells it from a plain key of that name: "strong", "hint for node-5", or a table. Empty for a plain key. */
  readonly scope: string;
}

/** A record that changes data. */
export interface DataChange extends RowName {
  readonly kind: "data";
  /** All siblings after the change. Empty when the row is removed. */
  readonly values: readonly StoredValue[];
  /** Present when the row is removed for another reason than a deletion, such as "cleaned up". */
  readonly removal?: string;
  /** Where the change came from, such as "copy from node-1". Empty when the record does not say. */
  readonly source: string;
}

/** `about` completes "3 records about". */
export type RecordMeaning = DataChange | { readonly kind: "bookkeeping"; readonly about: string };

/** Each kind of node reads its own rows. `node` has the log. */
export type RowReader = (mutation: Mutation, node: string) => RecordMeaning;

/** A row at two positions. It is empty where it is absent, and null where damaged or dropped records hide it. */
export interface ReplayedRow extends RowName {
  readonly atPosition: readonly StoredValue[] | null;
  readonly atEnd: readonly StoredValue[] | null;
}

/** The lab is still indexing the log, and has read so many rows. Ask again. */
export interface LogIndexing {
  readonly kind: "indexing";
  readonly rows: number;
  /** For `node.replay`: what the newest records alone tell. Older values are null, and other rows are not counted. */
  readonly recent?: ReplayedLog;
}

export interface ReplayedLog {
  readonly kind: "replayed";
  /** The last position that can be read. */
  readonly last: number;
  /** The rows that were asked for, in that order. */
  readonly rows: readonly ReplayedRow[];
  /** For each of the `changes`, the values of its row just before. Null when they are not known. */
  readonly before: readonly (readonly StoredValue[] | null)[];
  /** The number of other rows that the log or its snapshot names. */
  readonly otherCount: number;
  /** A page of them, by key. Empty without `othersAfter`. */
  readonly others: readonly ReplayedRow[];
  readonly hasMore: boolean;
}

export interface FoundRecord {
  readonly kind: "found";
  /** Null when the log has no such record. */
  readonly place: { readonly file: string; readonly offset: number; readonly ordinal: number } | null;
  /** With `limit`: the key's newest records in the order of the log, and the number of all its records. */
  readonly places?: readonly { readonly file: string; readonly offset: number; readonly ordinal: number }[];
  readonly count?: number;
}

export const strongScope = "strong";

export const isSameRow = (a: RowName, b: RowName): boolean => a.key === b.key && a.scope === b.scope;

/** A node that has lost its clock or its disk uses counters again, so a record must also be this near to its step. */
export const stepMsMax = 2_000;
