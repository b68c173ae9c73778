/** Offers the names that fit at the cursor: lanes, messages that are under way, events and settings. */
import type { Completion, CompletionContext, CompletionResult } from "@codemirror/autocomplete";
import { nameOf } from "../../../shared/pictures/sketch/names.ts";
import { settings, spelled } from "../../../shared/pictures/sketch/notation.ts";
import { parseSketch } from "../../../shared/pictures/sketch/parse.ts";
import { clockKinds } from "../../../shared/pictures/sketch/types.ts";

/** The text above the cursor's line, and below it. */
interface Around {
  readonly above: string;
  readonly below: string;
}

const whole = ({ above, below }: Around) => parseSketch(above + below).sketch;

const lanes = (around: Around): Completion[] =>
  whole(around).lanes.map(({ word }) => ({ label: spelled(word), detail: "lane", boost: 1 }));

const underWay = ({ above }: Around): Completion[] =>
  parseSketch(above).sketch.items.flatMap((item) =>
    item.kind === "send" && item.text !== "" && item.copies.some(({ fate }) => fate === "under way")
      ? [{ label: item.text, detail: `from ${item.lane.name}` }]
      : [],
  );

const events = (around: Around): Completion[] =>
  whole(around)
    .items.filter(({ text }) => text !== "")
    .map((item) => ({ label: nameOf(item), detail: `at ${item.lane.name}` }));

const beginnings = (around: Around): Completion[] => [
  ...lanes(around),
  ...settings.map((name) => ({ label: `${name}:`, apply: `${name}: ` })),
];

/** Each pattern matches the line up to the cursor. Its group is the part of a name that has been typed. */
const spots: readonly (readonly [RegExp, (around: Around) => Completion[]])[] = [
  [/^\s*(?:\.{3}|…|-x)\s+(.*)$/, underWay],
  [/^\s*clocks:\s*(\w*)$/i, () => clockKinds.map((label) => ({ label }))],
  [/^\s*cut:(?:.*,)?\s*(.*)$/i, events],
  [/^\s*ask:.*\s(\S*)$/i, events],
  [/^\s*lanes:(?:.*,)?\s*(.*)$/i, lanes],
  [/^[^:]*(?:>|→|-x\s|,)\s*([^:]*)$/, lanes],
  [/^\s*([^:]*)$/, beginnings],
];

export function complete({ state, pos, explicit }: CompletionContext): CompletionResult | null {
  const line = state.doc.lineAt(pos);
  const before = state.sliceDoc(line.from, pos);
  const [pattern, offered] = spots.find(([each]) => each.test(before)) ?? [];
  if (pattern === undefined || offered === undefined) return null;
  const typed = pattern.exec(before)![1]!;
  if (typed === "" && !explicit && offered !== underWay) return null;
  const options = offered({ above: state.sliceDoc(0, line.from), below: state.sliceDoc(line.to) });
  // A name that is complete needs no list over the lines below it.
  if (!explicit && options.some(({ label }) => label === typed)) return null;
  const fitting = options.filter(({ label }) => label.toLowerCase().startsWith(typed.toLowerCase()));
  return { from: pos - typed.length, options: fitting };
}
