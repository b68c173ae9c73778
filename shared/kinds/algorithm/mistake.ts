/** Turns an error of a user's code into one sentence with its file and line. */
import { CodeError } from "../../guard/types.ts";
import { messageOf } from "../../text/phrases.ts";
import type { LoadedAlgorithm } from "./types.ts";

const lengthMax = 500;

/** `part` is the part of the definition that ran, such as "on.ASK". */
export function mistakeIn(
  algorithm: LoadedAlgorithm,
  error: unknown,
  part: string,
  node?: string,
): CodeError {
  const message = messageOf(error).slice(0, lengthMax).replace(/\.$/, "");
  const where = node === undefined ? part : `${part} at ${node}`;
  const { file, line } = algorithm.placeOf(error, part);
  return new CodeError(file, line, `${message} (in ${where})`);
}
