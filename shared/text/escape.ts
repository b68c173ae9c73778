/**
 * Escapes text of users for the place where it is shown. Keys, values, names and notes may contain any characters. A
 * control character could change the terminal, a line end could add a false line to a list, and a character that
 * changes the writing direction could hide the text after it.
 *
 * There is one function for each kind of output, and no other code escapes: `lineOf` for a line that a person reads,
 * `jsonOf` for JSON, `markupOf` for HTML and SVG, `labelOf` for a metric's label, `fileNameOf` for a file name. The
 * window needs none of them, because React puts text into the page as text.
 */

/**
 * Control characters, line and paragraph separators, marks that change the direction of text, and halves of surrogate
 * pairs.
 */
const unsafe = /[\p{Cc}\u061C\u200E\u200F\u2028-\u202E\u2066-\u2069]|\p{Surrogate}/gu;

const short: Readonly<Record<string, string>> = { "\n": "\\n", "\r": "\\r", "\t": "\\t" };

const code = (sign: string) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`;

/** Makes one line for a terminal or a log. Unsafe characters are written as in JSON, for example `\n` or `\u001b`. */
export const escapeLine = (text: string): string => text.replace(unsafe, (sign) => short[sign] ?? code(sign));

/** Makes JSON that is safe to print. Parsers read the same value as from `JSON.stringify`. */
export function jsonOf(value: unknown, indent?: number): string {
  // The line ends of an indented text are kept. Those within strings are already escaped.
  return JSON.stringify(value, null, indent).replace(unsafe, (sign) => (sign === "\n" ? sign : code(sign)));
}

/** One line as text or as the value of an attribute, in HTML or SVG. XML does not allow U+FFFE and U+FFFF. */
export const markupOf = (text: string): string =>
  escapeLine(text)
    .replace(/[\uFFFE\uFFFF]/g, code)
    .replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** The value of a label in the text format of Prometheus, without quotes. */
export const labelOf = (text: string): string =>
  text.replace(/[\\"\n]/g, (sign) => (sign === "\n" ? "\\n" : `\\${sign}`));

/** Device names that Windows does not allow as file names, with any ending. */
const device = /^(con|prn|aux|nul|com\d|lpt\d)(\..*)?$/i;
const nameLengthMax = 100;

/** Makes a file name without ending that every system accepts. Returns `otherwise` when nothing of the text is left. */
export function fileNameOf(text: string, otherwise: string): string {
  const name = Array.from(text.normalize("NFC").replaceAll(/[^\p{L}\p{M}\p{N} ._-]/gu, "_"))
    .slice(0, nameLengthMax)
    .join("")
    .replaceAll(/^[ .]+|[ .]+$/g, "");
  if (name === "" || /^_+$/.test(name)) return otherwise;
  return device.test(name) ? `_${name}` : name;
}
