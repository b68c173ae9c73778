/**
 * A vector clock as text that a person can read, correct and write: `{"node-1":42,"node-2":15,"$crc32":1234567}`.
 *
 * The checksum is the member `$crc32` of the same object, computed over the JSON of all other members in their order. A
 * checksum in a file of its own could not be replaced in one step with the clock. No node id begins with `$`, so the
 * name is free, and the object still maps names to numbers. A text without a checksum is taken as written by hand: that
 * is how a person repairs a damaged clock, and how clocks were stored before there was a checksum.
 */
import { crc32 } from "node:zlib";
import type { VectorClock } from "../../../shared/clock/vector-clock.ts";
import { isNodeId } from "../../../shared/ids.ts";
import { parseJson } from "../../../shared/text/json.ts";

/** `problem` follows a subject: "is empty", "does not fit its checksum". */
export type DecodedClock = { readonly clock: VectorClock } | { readonly problem: string };

const checksumName = "$crc32";

export function encodeClock(clock: VectorClock): string {
  const members = JSON.stringify(clock);
  const comma = members === "{}" ? "" : ",";
  return `${members.slice(0, -1)}${comma}"${checksumName}":${crc32(members)}}\n`;
}

export function decodeClock(text: string): DecodedClock {
  if (text.trim() === "") return { problem: "is empty" };
  const parsed = parseJson(text);
  if (parsed === undefined) return { problem: "is not JSON" };
  if (typeof parsed !== "object" || parsed === null || Array.isArray(parsed)) {
    return { problem: "is not an object of nodes and counters" };
  }
  const { [checksumName]: checksum, ...entries } = parsed as Record<string, unknown>;
  for (const [node, counter] of Object.entries(entries)) {
    const problem = problemOf(node, counter);
    if (problem !== null) return { problem };
  }
  if (checksum !== undefined && checksum !== crc32(JSON.stringify(entries))) {
    return { problem: "does not fit its checksum" };
  }
  return { clock: entries as VectorClock };
}

function problemOf(node: string, counter: unknown): string | null {
  if (!isNodeId(node)) return `names ${JSON.stringify(node)}, which is not a node id`;
  if (Number.isSafeInteger(counter) && (counter as number) > 0) return null;
  const value = typeof counter === "number" ? String(counter) : (JSON.stringify(counter) ?? "nothing");
  return `gives ${node} the counter ${value}, and counters are whole numbers from 1 to ${Number.MAX_SAFE_INTEGER}`;
}
