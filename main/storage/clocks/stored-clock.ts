/**
 * The form of a vector clock in a table. Short clocks are text, as in the file store, so that anyone who opens the
 * database can read them. Longer ones take the compact form, so that 100 nodes stay below one KiB.
 */
import type Database from "better-sqlite3";
import type { NodeId } from "../../../shared/ids.ts";
import type { VectorClock } from "../../../shared/clock/vector-clock.ts";
import { type DecodedClock, decodeClock, encodeClock } from "./clock-text.ts";
import { decodeCompactClock, encodeCompactClock } from "./compact-clock.ts";

export type StoredClock = string | Uint8Array;

const textBytesMax = 1024;

export function encodeStoredClock(clock: VectorClock): string | Buffer {
  const text = encodeClock(clock);
  return text.length <= textBytesMax ? text : encodeCompactClock(clock);
}

/** Reads every form that was ever written: text without a checksum, text with one, and the compact form. */
export function decodeStoredClock(stored: StoredClock): DecodedClock {
  return typeof stored === "string" ? decodeClock(stored) : decodeCompactClock(stored);
}

/** Reads a node's row of the table `clock`, and writes nothing. Null when there is no row. */
export function readStoredClock(database: Database.Database, node: NodeId): DecodedClock | null {
  const row = database
    .prepare<[string], { counters: StoredClock }>("SELECT counters FROM clock WHERE node = ?")
    .get(node);
  return row === undefined ? null : decodeStoredClock(row.counters);
}
