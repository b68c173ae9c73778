/** Sketches for the tests: an outline that a person can read, and random texts without errors. */
import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { isError, parseSketch, validSketch } from "../../../../shared/pictures/sketch/parse.ts";
import { withNamedEnds } from "../../../../shared/pictures/sketch/rename.ts";
import type { Item, Sketch } from "../../../../shared/pictures/sketch/types.ts";

export const crossing = readFileSync(
  new URL("../../../../assets/sketches/crossing-messages.sketch", import.meta.url),
  "utf8",
);

export const lamport = readFileSync(
  new URL("../../../../assets/sketches/lamport-figure-1.sketch", import.meta.url),
  "utf8",
);

/** The same sketch with a name for each send and receive. */
export function named(text: string): string {
  const edit = withNamedEnds(text);
  if ("refusal" in edit) throw new Error(edit.refusal);
  return edit.text;
}

export const sketchOf = (text: string): Sketch => validSketch(text, "test.sketch").sketch;

/** "P a", "P send m1 to Q (lost)", "Q receive m1". */
export function wordsOf(item: Item): string {
  const copies =
    item.kind === "send"
      ? item.copies.map(({ to, fate }) => `to ${to.name}${fate === "arrived" ? "" : ` (${fate})`}`)
      : [];
  return [item.lane.name, item.kind === "local" ? "" : item.kind, item.text, ...copies]
    .filter((word) => word !== "")
    .join(" ");
}

export const outline = (text: string): string[] => sketchOf(text).items.map(wordsOf);

export const problems = (text: string): string[] =>
  parseSketch(text).problems.map(({ line, level, message }) => `${line} ${level}: ${message}`);

const lane = fc.constantFrom("P", "Q", "Data Base", "节点", '"a, b"');
const name = fc.constantFrom("m1", "m2", "m3", "");
const receivers = fc.oneof(
  { arbitrary: lane, weight: 4 },
  fc.constant("*"),
  fc.tuple(lane, lane).map((two) => two.join(", ")),
);
const line = fc.oneof(
  fc.tuple(lane, fc.constantFrom("a", "b", "")).map(([on, text]) => `${on}: ${text}`),
  {
    weight: 4,
    arbitrary: fc
      .tuple(lane, fc.constantFrom("->", "->", "->", "-x"), receivers, name, fc.constantFrom("", " ..."))
      .map(([from, arrow, to, text, dots]) => `${from} ${arrow} ${to}: ${text}${dots}`),
  },
  {
    weight: 4,
    arbitrary: fc
      .tuple(fc.constantFrom("...", "...", "-x"), name, fc.option(lane, { freq: 2 }))
      .map(([sign, text, at]) => `${sign} ${text}${at === null ? "" : ` at ${at}`}`),
  },
  fc.tuple(lane, fc.constantFrom("crashes", "restarts", "restarts")).map((words) => words.join(" ")),
  fc.constantFrom("", "# a comment", "caption: Look here"),
);

/** Random lines, without those that are wrong where they stand. */
export const validTexts = fc.array(line, { minLength: 1, maxLength: 30, size: "max" }).map((lines) => {
  for (let wrong; (wrong = parseSketch(lines.join("\n")).problems.find(isError));)
    lines = lines.toSpliced(wrong.line - 1, 1);
  return lines.join("\n");
});

/** The naive twin of the clocks: for each item, all items from which lanes and messages lead to it, and itself. */
export function pastsOf({ items }: Sketch): Map<Item, Set<Item>> {
  const counted = items.filter(({ kind }) => kind !== "crash");
  const pasts = new Map<Item, Set<Item>>();
  for (const [index, item] of counted.entries()) {
    const causes = counted
      .slice(0, index)
      .filter((other) => other.lane === item.lane || ("send" in item && item.send === other));
    pasts.set(item, new Set([item, ...causes.flatMap((cause) => [...pasts.get(cause)!])]));
  }
  return pasts;
}

export const withBreaks = `sequenceDiagram
  participant L as Leader<br/>term 2
  participant F as Follower
  L->>F: AppendEntries<br>term=2 prevLogIndex=4<br>prevLogTerm=1 leaderCommit=3
  Note right of F: finds no entry at index 4,<br/>so it keeps its log<br/>and does not apply anything
  F-->>L: success=false
  L->>F: AppendEntries<br>term=2 prevLogIndex=3<br>prevLogTerm=1 leaderCommit=3
  Note over F: appends`;
