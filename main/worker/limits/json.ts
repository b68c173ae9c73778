/**
 * The limits of a client's JSON, which are checked before it is parsed. An array or object takes as little as two bytes
 * of a body, but 40 to several hundred bytes of the heap, and a process cannot recover when `JSON.parse` fills the heap.
 *
 * A text of up to 1 MiB is bounded by its length alone. It must be: the arguments of a reducer may have any shape within
 * that size. This also covers headers, WebSocket messages, the fast path, and the values that conflict strategies parse.
 */
import { exceededLimit, type JsonLimits } from "../../../shared/text/json-size.ts";
import { heapBytesMax, mebibyte } from "./heap.ts";

const uncheckedLengthMax = mebibyte;
/** No route accepts a long body of this depth: its schema either forbids it or runs out of stack. */
const depthMax = 10_000;

/** For routes whose bodies have a fixed shape. The largest is a transaction, with under 400 arrays and objects. */
const fixedShapeLimits: JsonLimits = { depthMax, containersMax: Math.floor(heapBytesMax() / 2_048) };

/** For a request that carries any JSON value. The node copies it, so even the smallest arrays would not fit beyond this. */
export const anyShapeLimits: JsonLimits = { depthMax, containersMax: Math.floor(heapBytesMax() / 128) };

/** Returns null for a text that may be parsed. Otherwise returns the problem, as a phrase to follow the text's name. */
export function jsonProblem(text: string, limits: JsonLimits = fixedShapeLimits): string | null {
  if (text.length <= uncheckedLengthMax) return null;
  const exceeded = exceededLimit(text, limits);
  if (exceeded === null) return null;
  return exceeded === "depthMax"
    ? `is nested more than ${limits.depthMax} levels deep`
    : `has more than ${limits.containersMax} arrays and objects, which is the limit for this node's heap`;
}
