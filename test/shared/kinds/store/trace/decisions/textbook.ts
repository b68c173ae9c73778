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
  const [, node, counter] = /^\(?([^,:]+)(?:, |:)(\d+)\)?$/.exec(dot)!;
  return { kind: "dotted", node: node!, counter: Number(counter), vector };
}

/** The n-th position of a vector belongs to node-n. */
export function parseNumbers(text: string): Numbers {
  const stamp = stampIn(text);
  if (stamp !== null) return stamp;
  const [, dot, entries] = /^(?:(.+) )??[⟨{]([^⟨{]*)[⟩}]$/.exec(text)!;
  const vector = Object.fromEntries(
    (entries === "" ? [] : entries!.split(",")).map((entry, index) => {
      const [counter, node = `node-${index + 1}`] = entry.trim().split(":").toReversed();
      return [node, Number(counter)];
    }),
  );
  return dot === undefined ? { kind: "vector", vector } : dotted(dot, vector);
}

export function parseRow({ columns }: Compared, { cells }: Compared["rows"][number]): Numbers {
  const texts = new Map(
    columns.map((each, index) => ["node" in each ? each.node : each.name, cells[index]!.text]),
  );
  if (texts.has("stamp")) return stampIn(texts.get("stamp")!)!;
  const vector = Object.fromEntries(
    [...texts].flatMap(([name, text]) => (name === "dot" ? [] : [[name, Number(text)]])),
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
