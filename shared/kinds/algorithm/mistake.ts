/** Turns an error of a user's code into one sentence with its file and line. */
import { messageOf } from "../../text/phrases.ts";
import type { LoadedAlgorithm } from "./types.ts";

const lengthMax = 500;

/** `part` is the part of the definition that ran, such as "on.ASK". */
export function mistakeIn(algorithm: LoadedAlgorithm, error: unknown, part: string, node?: string): string {
  const message = messageOf(error).slice(0, lengthMax).replace(/\.$/, "");
  const where = node === undefined ? part : `${part} at ${node}`;
  return `${algorithm.placeOf(error, part)}: ${message} (in ${where}).`;
}
