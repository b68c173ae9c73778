/** Reads shown numbers as a student would, and applies a textbook's rules to them. It shares no code with the product. */
import type { Compared } from "../../../../../../shared/trace/decisions/decision.ts";

type Vector = Readonly<Record<string, number>>;

type Numbers =
  | { readonly kind: "vector"; readonly vector: Vector }
  | { readonly kind: "dotted"; readonly node: string; readonly counter: number; readonly vector: Vector }
  | { readonly kind: "stamp"; readonly time: number };

function stampIn(text: string): Numbers | null {
  const [, hours, minutes, seconds, tick = "0"] = /^(\d\d):(\d\d):(\d\d\.\d+)(?:\+(\d+))?$/.exec(text) ?? [];
  if (hours === undefined) return null;
  const ms = Math.round((Number(hours) * 3_600 + Number(minutes) * 60 + Number(seconds)) * 1_000);
  return { kind: "stamp", time: ms * 1_000 + Number(tick) };
}

function dotted(dot: string, vector: Vector): Numbers {
  const [, node, counter] = /^\(([^,]+), (\d+)\)$/.exec(dot)!;
  return { kind: "dotted", node: node!, counter: Number(counter), vector };
}

export function parseNumbers(text: string): Numbers {
  if (text.startsWith("@ ")) return stampIn(text.slice(2))!;
  const [, dot, entries] = /^(?:(\(.+\)) )?\{(.*)\}$/.exec(text)!;
  const vector = Object.fromEntries(
    (entries === "" ? [] : entries!.split(", ")).map((entry) => {
      const [, node, counter] = /^(\S+): ([1-9]\d*)$/.exec(entry)!;
      return [node!, Number(counter)];
    }),
  );
  return dot === undefined ? { kind: "vector", vector } : dotted(dot, vector);
}

export function parseRow({ columns }: Compared, { cells }: Compared["rows"][number]): Numbers {
  const texts = new Map(
    columns.map((each, index) => ["node" in each ? each.node : each.name, cells[index]!.text]),
  );
  if (texts.has("timestamp")) return stampIn(texts.get("timestamp")!)!;
  const vector = Object.fromEntries(
    [...texts].flatMap(([name, text]) => (name === "dot" || text === "0" ? [] : [[name, Number(text)]])),
  );
  return texts.has("dot") ? dotted(texts.get("dot")!, vector) : { kind: "vector", vector };
}

const isAtMost = (a: Vector, b: Vector): boolean =>
  Object.entries(a).every(([node, count]) => count <= (b[node] ?? 0));

/** Whether `newer` takes the place of `older`. */
function replaces(newer: Numbers, older: Numbers): boolean {
  if (newer.kind === "stamp" || older.kind === "stamp")
    return newer.kind === "stamp" && older.kind === "stamp" && newer.time > older.time;
  if (older.kind === "dotted") return older.counter <= (newer.vector[older.node] ?? 0);
  return (
    isAtMost(older.vector, newer.vector) && (newer.kind === "dotted" || !isAtMost(newer.vector, older.vector))
  );
}

/** The versions that a replica keeps of all these. */
export const survivors = <Version extends { readonly numbers: Numbers }>(
  all: readonly Version[],
): Version[] => all.filter(({ numbers }) => !all.some((other) => replaces(other.numbers, numbers)));

const entriesOf = (numbers: Numbers): Vector => (numbers.kind === "stamp" ? {} : numbers.vector);

/** The nodes in whose entry it is greater than all the others. */
export const greatestEntries = (own: Numbers, all: readonly Numbers[]): string[] =>
  Object.entries(entriesOf(own))
    .filter(([node, count]) => all.every((other) => other === own || count > (entriesOf(other)[node] ?? 0)))
    .map(([node]) => node);

/** Whether the conclusion below a table is true of its rows. The last row is the new version, or the one that is kept. */
export function follows(conclusion: string, all: readonly Numbers[]): boolean {
  const [last, kind] = [all.at(-1)!, all[0]!.kind];
  const areConcurrent = survivors(all.map((numbers) => ({ numbers }))).length === all.length;
  const replacesAll = all.slice(0, -1).every((older) => replaces(last, older));
  const leads = all.map((own) => greatestEntries(own, all).length);
  const isComplete = all.every((each) => !Object.values(entriesOf(each)).some(Number.isNaN));
  const lead = leads.at(-1) === 1 ? "one entry" : `${leads.at(-1)} entries`;
  const greater = all.length === 2 ? "greater" : "the greatest";
  const truths: Record<Numbers["kind"], Record<string, boolean>> = {
    vector: {
      [`Each vector is ${greater} in one entry,`]: leads.every((count) => count === 1),
      [`Each vector is ${greater} in at least one entry,`]: leads.every((count) => count >= 1),
      "No vector is at least as great as another": areConcurrent,
      [`The new vector is greater in ${lead} and smaller in none,`]: replacesAll,
      "The new vector is at least as great as each old one": replacesAll,
    },
    dotted: {
      "Neither context includes": areConcurrent && isComplete && all.length === 2,
      "No context includes": areConcurrent && isComplete,
      "No recorded context includes": areConcurrent,
      "The new version's context includes": replacesAll,
    },
    stamp: {
      "The new version has the later timestamp,": replacesAll,
      "The kept version has the later timestamp,": replacesAll,
      "The timestamps are equal,": areConcurrent,
    },
  };
  return Object.entries(truths[kind]).some(([words, isTrue]) => isTrue && conclusion.startsWith(words));
}
