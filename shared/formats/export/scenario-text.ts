/** Rewrites the words of a stored scenario in place. It stays valid YAML, and keeps its comments and its layout. */
import { isAlias, isPair, isScalar, parseDocument, visit } from "yaml";

export interface ScenarioWord {
  readonly value: unknown;
  /** The names of the fields that lead to it, in lower case. */
  readonly path: readonly string[];
  /** The name of its own field, as it was written. */
  readonly name: string;
  readonly range: readonly [from: number, to: number];
}

/** Its scalars, without the names of fields. The text need not be a valid scenario of this version. */
export function wordsOfScenario(text: string): ScenarioWord[] {
  const words: ScenarioWord[] = [];
  const document = parseDocument(text);
  visit(document, (place, node, ancestors) => {
    const target = isAlias(node) ? node.resolve(document) : node;
    if (place === "key" || !isScalar(target) || target.range == null) return;
    const names = ancestors.filter(isPair).map(({ key }) => String(key));
    const range = [target.range[0], target.range[1]] as const;
    words.push({
      value: target.value,
      path: names.map((name) => name.toLowerCase()),
      name: names.at(-1) ?? "",
      range,
    });
  });
  return words.sort((a, b) => a.range[0] - b.range[0]);
}

/** `ofWord` returns the new value of a word. `ofRest` gets the text between the words, which has the comments. */
export function rewriteScenario(
  text: string,
  ofWord: (word: ScenarioWord) => unknown,
  ofRest: (rest: string) => string,
): string {
  let [written, end] = ["", 0];
  const comments = (rest: string): string => rest.replaceAll(/(?<=^|\s)#.*/gu, ofRest);
  // An alias gives its anchor's word a second place.
  for (const places of Map.groupBy(wordsOfScenario(text), ({ range }) => range[0]).values()) {
    const { value, range } = places[0]!;
    const old = text.slice(...range);
    const changed = places.map(ofWord).find((each) => !Object.is(each, value));
    written += comments(text.slice(end, range[0]));
    written += changed === undefined ? old : JSON.stringify(changed) + /\n*$/u.exec(old)![0];
    end = range[1];
  }
  return written + comments(text.slice(end));
}
