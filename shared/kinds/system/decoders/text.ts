/** The texts of decoded messages: short, on one line, and readable whatever the bytes were. */

export const textLettersMax = 100;
/** For a whole statement, and for its answer. */
export const statementLettersMax = 4_000;

/** One character for each byte. */
export function latin1(bytes: Uint8Array, from = 0, to = bytes.length): string {
  let text = "";
  for (let at = from; at < to; at += 1) text += String.fromCharCode(bytes[at] ?? 0);
  return text;
}

/** The parts of SQL in which `--` and `$1` mean nothing: strings, quoted names, and comments with an end. */
export const quoted = String.raw`\b[Ee]'(?:[^'\\]|\\[^])*'|'[^']*'|"[^"]*"|/\*[^]*?(?:\*/|$)`;
const quotedOrComment = new RegExp(String.raw`${quoted}|\$\$[^\n]*?\$\$| ?--.*`, "gu");

/** SQL or Lua without its indentation, and without the comments whose end would not show on one line. */
export const compactCode = (code: string): string =>
  code
    .replaceAll(quotedOrComment, (part) => (/^ ?--/u.test(part) ? "" : part))
    .split("\n")
    .map((line) => line.trimStart())
    .filter((line) => line !== "")
    .join("\n");

const unprintable = /[^ -~]/u;
/** The sequences of UTF-8 that are valid, so that decoding them cannot throw. */
const sequences =
  /(?:[\xc2-\xdf]|\xe0[\xa0-\xbf]|[\xe1-\xec\xee\xef][\x80-\xbf]|\xed[\x80-\x9f]|(?:\xf0[\x90-\xbf]|[\xf1-\xf3][\x80-\xbf]|\xf4[\x80-\x8f])[\x80-\xbf])[\x80-\xbf]|[^ -~]/gu;

function letterOf(sequence: string): string {
  if (sequence.length === 1) return "\t\r\n".includes(sequence) ? " " : "·";
  const escaped = sequence.replaceAll(/./gu, (byte) => `%${byte.charCodeAt(0).toString(16)}`);
  return decodeURIComponent(escaped).replace(/[\p{C}\p{Zl}\p{Zp}]/u, "·");
}

/** Reads the result of `latin1` as UTF-8, and shortens it. A byte that is not part of a letter becomes a dot. */
export function readable(bytes: string, lettersMax = textLettersMax): string {
  const kept = bytes.slice(0, lettersMax);
  const text = unprintable.test(kept) ? kept.replaceAll(sequences, letterOf) : kept;
  return bytes.length > lettersMax ? `${text}…` : text;
}
