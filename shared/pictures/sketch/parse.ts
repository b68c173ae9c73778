/**
 * Makes a sketch of its text. It never throws: a line with an error is left out, and gets a sentence that says what to
 * do. So an editor can show all mistakes at once.
 */
import { badInput } from "../../contract/errors.ts";
import { itemsOf } from "./items.ts";
import { lanesOf } from "./lanes.ts";
import { Problems } from "./problems.ts";
import { readLines } from "./read.ts";
import { settingsOf } from "./settings.ts";
import type { Problem, Sketch } from "./types.ts";

export interface ParsedSketch {
  readonly sketch: Sketch;
  /** In the order of their lines. */
  readonly problems: readonly Problem[];
}

export function parseSketch(text: string): ParsedSketch {
  const [read, problems] = [readLines(text), new Problems()];
  const lanes = lanesOf(read, problems);
  const { items, end } = itemsOf(read, lanes, problems);
  const settings = settingsOf(
    read.filter(({ line }) => line < end),
    items,
    problems,
  );
  return { sketch: { ...settings, lanes: [...lanes.values()], items }, problems: problems.inOrder };
}

export const isError = ({ level }: Problem): boolean => level === "error";

export const problemText = (file: string, { line, message }: Problem): string =>
  `${file}, line ${line}: ${message}`;

/** For a sketch that must be right. Throws LabError with the first error. */
export function validSketch(text: string, file: string): ParsedSketch {
  const parsed = parseSketch(text);
  const [first, ...more] = parsed.problems.filter(isError);
  if (first === undefined) return parsed;
  const others = more.length === 0 ? "" : ` The next mistake is in line ${more[0]!.line}.`;
  throw badInput(problemText(file, first) + others);
}
