/** Estimates the heap that a row of the store takes. */
import type { KeyState } from "../../../../shared/clock/dotted.ts";
import { stringBytes } from "../../../../shared/kinds/store/replication/in-flight.ts";
import type { Mutation } from "../../../../shared/node/tables/types.ts";

/** The mutation, and its places in the tables and in the core. */
const rowOverhead = 400;
/** What a key takes beyond that: its state, its provenance and its leaf in a Merkle tree. */
const keyOverhead = 500;
/** A version with its dot. */
const versionOverhead = 200;
/** An idempotency record with its dot and digest. */
const markOverhead = 316;
const objectOverhead = 48;
const fieldOverhead = 16;
const contextEntryBytes = 40;

/**
 * Estimates how much of the heap a row takes, rather too high than too low.
 *
 * The heap itself cannot say: it is full of garbage until a collection, and forcing one stops the node for seconds.
 * And a value that several rows share (a key and its hints, a strong key and its entry in the Raft log) is there
 * once, but after a restart once for each row. The estimate is the same before and after a restart, and falls at
 * once with a delete.
 */
export function rowBytes({ module, table, key, row }: Mutation): number {
  if (row === undefined) return 0;
  const isKey = table === "keys" && module === "kv";
  return isKey ? keyBytes(key, row as unknown as KeyState) : rowOverhead + textBytes(key) + valueBytes(row);
}

export const keyBytes = (key: string, state: KeyState): number =>
  rowOverhead + textBytes(key) + stateBytes(state);

/** Every put comes here on every replica, so the usual fields are not walked. */
function stateBytes({ context, versions, marks }: KeyState): number {
  let bytes = keyOverhead + contextEntryBytes * Object.keys(context).length;
  if (marks !== undefined)
    for (const { token, dot } of marks) bytes += markOverhead + token.length + dot.node.length;
  for (const { value, facts, after } of versions)
    bytes += versionOverhead + valueBytes(value) + valueBytes(facts) + valueBytes(after);
  return bytes;
}

function valueBytes(value: unknown): number {
  if (typeof value === "string") return textBytes(value);
  if (typeof value !== "object" || value === null) return typeof value === "number" ? fieldOverhead : 0;
  let bytes = objectOverhead;
  if (Array.isArray(value)) for (const item of value) bytes += fieldOverhead + valueBytes(item);
  else
    for (const name of Object.keys(value))
      bytes += fieldOverhead + name.length + valueBytes((value as Record<string, unknown>)[name]);
  return bytes;
}

const textBytes = (text: string): number => fieldOverhead + stringBytes(text);
