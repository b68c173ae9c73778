/** Checks the depth of a JSON text, and its number of arrays and objects, without building any of them. */

export interface JsonLimits {
  readonly depthMax: number;
  /** Arrays and objects together. */
  readonly containersMax: number;
}

const [quote, backslash] = [0x22, 0x5c];
const [arrayBegin, arrayEnd, objectBegin, objectEnd] = [0x5b, 0x5d, 0x7b, 0x7d];

/** The first limit that the text exceeds, or null. The syntax is not checked: a parser stops at the first mistake. */
export function exceededLimit(
  text: string,
  { depthMax, containersMax }: JsonLimits,
): keyof JsonLimits | null {
  let [depth, containers] = [0, 0];
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === quote) at = closingQuote(text, at);
    else if (code === arrayEnd || code === objectEnd) depth -= 1;
    else if (code === arrayBegin || code === objectBegin) {
      if (++depth > depthMax) return "depthMax";
      if (++containers > containersMax) return "containersMax";
    }
  }
  return null;
}

function closingQuote(text: string, opening: number): number {
  for (let at = text.indexOf('"', opening + 1); at !== -1; at = text.indexOf('"', at + 1)) {
    let backslashes = 0;
    while (text.charCodeAt(at - 1 - backslashes) === backslash) backslashes += 1;
    if (backslashes % 2 === 0) return at;
  }
  return text.length;
}
