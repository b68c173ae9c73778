/** Parses the JSON that clients write, and gives equal values equal texts. */
import { parseJson } from "../../../../text/json.ts";

/**
 * Deepest nesting of lists and objects. A text of one MiB could have half a million levels, which would overflow the
 * stack.
 */
const levelsMax = 100;

/** Returns undefined when the text is not JSON or is nested deeper than `levelsMax`. */
export function parseValue(text: string): unknown {
  const value = parseJson(text);
  return isWithin(value, levelsMax) ? value : undefined;
}

function isWithin(value: unknown, levels: number): boolean {
  if (typeof value !== "object" || value === null) return true;
  return levels > 0 && Object.values(value).every((each) => isWithin(each, levels - 1));
}
