/**
 * Finds a name that occurs twice in one JSON object. Parsers take the later value, but nobody knows which one was
 * meant, and a history would be judged by half of its content.
 */
import { isMap, type Value } from "../value.ts";

/**
 * Returns the name, or null when every name occurs once. `text` must be valid JSON, and `value` is its parsed value.
 */
export function nameTwice(text: string, value: Value): string | null {
  // A fast answer for most lines: each name needs a colon, and the text has none to spare.
  if (isMap(value) && colonsIn(text) === Object.keys(value).length) return null;
  /** The names so far in each enclosing object; null for a list. */
  const around: (Set<string> | null)[] = [];
  let last = "";
  for (let at = 0; at < text.length; at += 1) {
    const char = text[at]!;
    if (char === '"') {
      const end = endOfString(text, at);
      last = text.slice(at + 1, end);
      at = end;
    } else if (char === "{") around.push(new Set());
    else if (char === "[") around.push(null);
    else if (char === "}" || char === "]") around.pop();
    else if (char === ":") {
      const names = around.at(-1)!;
      if (names.has(last)) return last;
      names.add(last);
    }
  }
  return null;
}

function colonsIn(text: string): number {
  let count = 0;
  for (let at = text.indexOf(":"); at !== -1; at = text.indexOf(":", at + 1)) count += 1;
  return count;
}

/** The position of the closing quote of the string that begins at `start`. */
function endOfString(text: string, start: number): number {
  for (let end = text.indexOf('"', start + 1); ; end = text.indexOf('"', end + 1)) {
    let escapes = 0;
    while (text[end - 1 - escapes] === "\\") escapes += 1;
    if (escapes % 2 === 0) return end;
  }
}
