/** Finds the lanes of a sketch: first those that are declared, then the others in the order in which they appear. */
import { suggestion } from "../../text/names.ts";
import { labLane } from "../../events/event.ts";
import { nodeIdsFor } from "../../trace/imported/node-ids.ts";
import { namesIn, settings } from "./notation.ts";
import type { Problems } from "./problems.ts";
import type { Numbered } from "./read.ts";
import type { SketchLane } from "./types.ts";

/** More lanes do not fit on a slide. */
export const lanesMax = 16;

const declaredBy = (statement: Numbered): readonly string[] =>
  statement.kind === "setting" && statement.name === "lanes" ? namesIn(statement.text) : [];

export function lanesIn(statement: Numbered): readonly string[] {
  if (statement.kind === "message") return [statement.from, ...(statement.to === "all" ? [] : statement.to)];
  return "lane" in statement ? [statement.lane] : declaredBy(statement);
}

const isDeclaration = (each: Numbered) => declaredBy(each).length > 0;

/** By their words. Lanes beyond the limit are left out. */
export function lanesOf(read: readonly Numbered[], problems: Problems): ReadonlyMap<string, SketchLane> {
  const words = new Set<string>();
  for (const statement of [...read.filter(isDeclaration), ...read]) {
    const { line } = statement;
    for (const word of lanesIn(statement)) {
      if (words.has(word) || words.size === lanesMax) continue;
      const intended = isDeclaration(statement)
        ? undefined
        : (likelyIntended(word, words, read) ?? withComma(word, read) ?? withColon(word, read));
      if (intended !== undefined)
        problems.add(line, `"${word}" gets a lane of its own. Did you mean "${intended}"?`, "warning");
      words.add(word);
    }
  }
  const aliases = new Map(read.flatMap((each) => (each.kind === "lane" ? [[each.lane, each] as const] : [])));
  const names = [...words].map((word) => aliases.get(word)?.name || word);
  const ids = nodeIdsFor(names, [labLane]);
  return new Map(
    [...words].map((word, index) => [
      word,
      { id: ids[index]!, word, name: names[index]!, lines: aliases.get(word)?.lines },
    ]),
  );
}

const settingSynonyms: Readonly<Record<string, readonly string[]>> = {
  ask: ["question"],
  lanes: ["nodes", "processes", "participants"],
};

/** Another lane in other letters, or a setting, if the word resembles one and stands in only one line. */
function likelyIntended(
  word: string,
  words: ReadonlySet<string>,
  read: readonly Numbered[],
): string | undefined {
  const plain = word.toLowerCase();
  const alike = words.values().find((other) => other.toLowerCase() === plain);
  const [only, second] = read.values().filter((each) => lanesIn(each).includes(word));
  if (alike !== undefined || only?.kind !== "local" || second !== undefined) return alike;
  const setting = settings.find(
    (name) => (name.length > 3 && suggestion(plain, [name]) !== "") || settingSynonyms[name]?.includes(plain),
  );
  return setting && `${setting}:`;
}

/** "Q, R" for the receiver "Q and R", unless another line shows that it is the name of a lane. */
function withComma(word: string, read: readonly Numbered[]): string | undefined {
  const list = word.replaceAll(/ (and|&) /g, ", ").replace(/^and /, "");
  const isLane = (each: Numbered) =>
    each.kind === "message" ? each.from === word : lanesIn(each).includes(word);
  return list === word || read.some(isLane) ? undefined : list;
}

/** "Carol: hi" for the "Carol hi" of "Bob -> Carol hi", unless another line shows that it is the name of a lane. */
function withColon(word: string, read: readonly Numbered[]): string | undefined {
  const endsLine = (each: Numbered) =>
    each.kind === "message" && each.text === "" && each.name === undefined && each.to.at(-1) === word;
  if (!word.includes(" ") || !read.every((each) => endsLine(each) || !lanesIn(each).includes(word)))
    return undefined;
  const lane = read.flatMap(lanesIn).find((other) => word.startsWith(`${other} `)) ?? word.split(" ")[0]!;
  return `${lane}:${word.slice(lane.length)}`;
}
