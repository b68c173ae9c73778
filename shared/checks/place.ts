/** Where an operation stands in its file, in the words by which proofs, notes and errors cite it. */
import type { Operation } from "./types.ts";

/** "line 12" or "index 7". Undefined when there was no file. */
export function placeInFile({ line, index }: Pick<Operation, "line" | "index">): string | undefined {
  if (index !== undefined) return `index ${index}`;
  return line === undefined ? undefined : `line ${line}`;
}
