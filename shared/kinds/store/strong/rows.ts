/**
 * The rows in which a node keeps its part of Raft.
 *
 * - `raft.state`: `member`, `restarts`, `charter`, `kept-under`, `own-tables`, and for each group G `vote G`, `base G`
 *   and `applied G`.
 * - `raft.log`: entries by "G index". `raft.chunks`: the snapshot that is arriving, by "G number".
 * - `strong.*` and `strong-<module>.*`: the state machines.
 */
import type { Mutation, Row } from "../../../node/tables/types.ts";

/** `value` must be JSON. Undefined deletes the row. */
export const raftRow = (table: "state" | "log" | "chunks", key: string, value: unknown): Mutation => ({
  module: "raft",
  table,
  key,
  row: value as Row | undefined,
});

/** The row `own-tables`: whether the node's own rows were ever taken over, and the take-over that is not decided yet. */
export type OwnTables = { readonly wereTaken: boolean; readonly taking: string | null };

export const ownTablesRow = (state: OwnTables): Mutation => raftRow("state", "own-tables", state);

/** The row of `strong.facts` with the result of a take-over has this name, followed by the take-over's id. */
export const takeOverPrefix = "take-over ";

export const deletionOf = ({ module, table, key }: Mutation): Mutation => ({
  module,
  table,
  key,
  row: undefined,
});

/**
 * True for the row with the member's name. Whoever gives a node less than it had saved (a recovery from damage, a
 * backup) must leave this row out. The node then starts as a new member, and keeps its data only until a snapshot
 * replaces it.
 */
export const isMemberName = ({ module, table, key }: Mutation): boolean =>
  module === "raft" && table === "state" && key === "member";

/** True for rows that mean something only to one member under one charter: votes, logs and chunks. */
export const isOfMember = ({ module, table, key }: Mutation): boolean =>
  module === "raft" && (table !== "state" || key.includes(" "));
