/** Reads JSON in an imported file, and finds the place at which it is broken. */
import type { Json } from "../trace/event.ts";
import type { InputFile, Place, Problems } from "./problems.ts";

/** Returns undefined for a text that is not JSON. */
export function parseJson(text: string): Json | undefined {
  try {
    return JSON.parse(text) as Json;
  } catch {
    return undefined;
  }
}

function complaintAbout(text: string): string {
  try {
    JSON.parse(text);
    return "";
  } catch (error) {
    return (error as Error).message;
  }
}

/** The place of the first wrong character of a text that begins at `start`. It is searched only when it is needed. */
export const brokenPlace = (text: string, start: Place): Place => ({
  file: start.file,
  get offset() {
    return start.offset + brokenAt(text);
  },
});

const isUnexpected = (complaint: string) => complaint.startsWith("Unexpected token");

function brokenAt(text: string): number {
  const complaint = complaintAbout(text);
  if (!isUnexpected(complaint)) return Number(/at position (\d+)/.exec(complaint)?.[1] ?? text.length);
  // V8 gives no position for this error. The shortest beginning with the same error ends with the wrong character.
  let [sound, broken] = [0, text.length];
  while (broken - sound > 1) {
    const middle = (sound + broken) >>> 1;
    if (isUnexpected(complaintAbout(text.slice(0, middle)))) broken = middle;
    else sound = middle;
  }
  return sound;
}

/** The place of an item in a file that is one array. It is searched only when it is needed. */
const itemPlace = (file: InputFile, wanted: number): Place => ({
  file,
  get offset() {
    let [depth, item] = [0, 0];
    for (const { 0: token, index } of file.text.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"|\S/g)) {
      if (depth === 1 && item === wanted) return index;
      if ("[{".includes(token)) depth += 1;
      else if ("]}".includes(token)) depth -= 1;
      else if (token === "," && depth === 1) item += 1;
    }
    return 0;
  },
});

/** After this many broken lines, the rest of the file is not worth reading. */
const brokenLinesMax = 10_000;

/** The value of each line that is JSON. If the whole file is one array, its items. */
export function* jsonLinesOf(file: InputFile, problems: Problems): Generator<readonly [Json, Place]> {
  const items = /^\s*\[/.test(file.text) ? parseJson(file.text) : undefined;
  if (Array.isArray(items)) {
    for (const [index, item] of items.entries()) yield [item, itemPlace(file, index)];
    return;
  }
  let broken = 0;
  for (const { 0: line, index: offset } of file.text.matchAll(/\S[^\n]*/g)) {
    const [value, place] = [parseJson(line.trimEnd()), { file, offset }];
    if (value !== undefined) yield [value, place];
    else if (++broken > brokenLinesMax)
      return problems.add(place, "too many lines are broken, so the rest was not read");
    else problems.add(brokenPlace(line, place), "the line is not valid JSON and was left out");
  }
}
