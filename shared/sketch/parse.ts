/**
 * Makes a sketch of its text. It never throws: a line with an error is left out, and gets a sentence that says what to
 * do. So an editor can show all mistakes at once.
 */
import { LabError } from "../contract/errors.ts";
import { itemsOf } from "./items.ts";
import { lanesOf } from "./lanes.ts";
import { itemCalled } from "./names.ts";
import { namesIn, type Setting } from "./notation.ts";
import { topicOf } from "./question.ts";
import { type Numbered, readLines } from "./read.ts";
import {
  type Caption,
  type ClockKind,
  clockKinds,
  type Cut,
  type Item,
  type Problem,
  type Question,
  type Sketch,
} from "./types.ts";

export interface ParsedSketch {
  readonly sketch: Sketch;
  /** In the order of their lines. */
  readonly problems: readonly Problem[];
}

type Written = Numbered<{ readonly text: string }>;

/** A text with so many mistakes is not a sketch, and nobody reads them all. */
const problemsMax = 50;

export function parseSketch(text: string): ParsedSketch {
  const all = readLines(text);
  const mistakes = all.filter((each) => each.kind === "problem" && each.level === "error");
  const read = all.filter(({ line }) => line <= (mistakes[problemsMax]?.line ?? Infinity));
  const problems = read.flatMap((each): Problem[] =>
    each.kind === "problem" ? [{ line: each.line, level: each.level, message: each.message }] : [],
  );
  const lanes = lanesOf(read, problems);
  const { items, isWhole } = itemsOf(read, lanes, problems);
  const setting = (name: Setting) => onlyOne(name, read, problems);
  const cut = isWhole ? cutOf(setting("cut"), items, problems) : null;
  const sketch: Sketch = {
    title: setting("title")?.text || null,
    clocks: clocksOf(setting("clocks"), problems),
    lanes: [...lanes.values()],
    items,
    captions: captionsOf(read),
    cut,
    question: isWhole ? questionOf(setting("ask"), setting("answer"), { items, cut }, problems) : null,
  };
  return { sketch, problems: fewOf(problems) };
}

/** Errors are kept before warnings. */
function fewOf(problems: readonly Problem[]): Problem[] {
  const byLine = (a: Problem, b: Problem) => a.line - b.line;
  const { error = [], warning = [] } = Object.groupBy(problems.toSorted(byLine), ({ level }) => level);
  const enough = "There are too many mistakes. Those from this line on are not listed.";
  const errors = error
    .slice(0, problemsMax + 1)
    .map((each, index) => (index < problemsMax ? each : { ...each, message: enough }));
  return [...errors, ...warning.slice(0, problemsMax)].sort(byLine);
}

export const isError = ({ level }: Problem): boolean => level === "error";

export const problemText = (file: string, { line, message }: Problem): string =>
  `${file}, line ${line}: ${message}`;

/** For a sketch that must be right. Throws LabError with the first error. */
export function validSketch(text: string, file: string): ParsedSketch {
  const parsed = parseSketch(text);
  const [first, ...more] = parsed.problems.filter(isError);
  if (first === undefined) return parsed;
  const others = more.length === 0 ? "" : ` The next mistake is in line ${more[0]!.line}.`;
  throw new LabError("bad_input", problemText(file, first) + others);
}

function onlyOne(name: Setting, read: readonly Numbered[], problems: Problem[]): Written | undefined {
  const [first, ...others] = read.flatMap((each) =>
    each.kind === "setting" && each.name === name ? [each] : [],
  );
  for (const { line } of others)
    problems.push({
      line,
      level: "error",
      message: `A sketch can have one "${name}:", and it is in line ${first!.line}. Delete one of the two.`,
    });
  return first;
}

function clocksOf(written: Written | undefined, problems: Problem[]): ClockKind {
  const kind = clockKinds.find((each) => each === written?.text.toLowerCase());
  if (written !== undefined && kind === undefined)
    problems.push({
      line: written.line,
      level: "error",
      message: 'Clocks can be "none", "lamport" or "vector".',
    });
  return kind ?? "vector";
}

/** A caption reaches to the next one, or to the first empty line behind its events. */
function captionsOf(read: readonly Numbered[]): Caption[] {
  const captions: Caption[] = [];
  let isOpen = false;
  for (const statement of read) {
    const [{ line }, last] = [statement, captions.at(-1)];
    if (statement.kind === "setting" && statement.name === "caption") {
      isOpen = statement.text !== "";
      if (isOpen) captions.push({ line, lastLine: line, text: statement.text });
    } else if (statement.kind === "blank") isOpen &&= last!.lastLine === last!.line;
    else if (isOpen) captions[captions.length - 1] = { ...last!, lastLine: line };
  }
  return captions;
}

/** A cut without names runs straight through all lanes at its line. */
function cutOf(written: Written | undefined, items: readonly Item[], problems: Problem[]): Cut | null {
  if (written === undefined) return null;
  const { line, text } = written;
  if (text === "") {
    const before = items.filter((item) => item.line < line && item.kind !== "crash");
    return { line, last: [...new Map(before.map((item) => [item.lane, item])).values()] };
  }
  const last: Item[] = [];
  for (const name of namesIn(text)) {
    const item = itemCalled(name, items, "neither");
    if (typeof item !== "string" && !last.some(({ lane }) => lane === item.lane)) {
      last.push(item);
      continue;
    }
    const message =
      typeof item === "string"
        ? item
        : `The cut names two events of ${item.lane.name}. Name only the last event of each lane before the cut.`;
    problems.push({ line, level: "error", message });
    return null;
  }
  return { line, last };
}

function questionOf(
  ask: Written | undefined,
  written: Written | undefined,
  { items, cut }: Pick<Sketch, "items" | "cut">,
  problems: Problem[],
): Question | null {
  if (ask === undefined || ask.text === "") {
    if (written !== undefined)
      problems.push({
        line: written.line,
        level: "warning",
        message: 'This answer has no question. Add one with "ask:".',
      });
    return null;
  }
  const [{ line, text }, answer] = [ask, written?.text || null];
  const topic = topicOf(text, items, cut !== null);
  if (typeof topic !== "string") return { line, text, topic, answer };
  if (answer === null)
    problems.push({ line, level: "warning", message: `The answer cannot be computed. ${topic}` });
  return { line, text, topic: { kind: "open" }, answer };
}
