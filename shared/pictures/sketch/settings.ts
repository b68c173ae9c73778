/** Reads the lines of a sketch that are not events: its title, clocks, captions, cut and question. */
import { itemCalled } from "./names.ts";
import { namesIn, type Setting } from "./notation.ts";
import type { Problems } from "./problems.ts";
import { topicOf } from "./question.ts";
import type { Numbered } from "./read.ts";
import {
  type Caption,
  type ClockKind,
  clockKinds,
  type CutLine,
  type Item,
  type Question,
  type Sketch,
} from "./types.ts";

type Written = Numbered<{ readonly text: string }>;

export function settingsOf(
  read: readonly Numbered[],
  items: readonly Item[],
  problems: Problems,
): Omit<Sketch, "lanes" | "items"> {
  const setting = (name: Setting) => onlyOne(name, read, problems);
  const cut = cutOf(setting("cut"), items, problems);
  return {
    title: setting("title")?.text || null,
    clocks: clocksOf(setting("clocks"), problems),
    captions: captionsOf(read, items, problems),
    cut,
    question: questionOf(setting("ask"), setting("answer"), { items, cut }, problems),
  };
}

function onlyOne(name: Setting, read: readonly Numbered[], problems: Problems): Written | undefined {
  const [first, ...others] = read.flatMap((each) =>
    each.kind === "setting" && each.name === name ? [each] : [],
  );
  for (const { line } of others)
    problems.add(
      line,
      `A sketch can have only one "${name}:", and the first is in line ${first!.line}. Delete one of the two.`,
    );
  return first;
}

function clocksOf(written: Written | undefined, problems: Problems): ClockKind {
  const kind = clockKinds.find((each) => each === written?.text.toLowerCase());
  if (written !== undefined && kind === undefined)
    problems.add(written.line, 'Clocks can be "none", "lamport" or "vector".');
  return kind ?? "vector";
}

/** A caption reaches to the next one, or to the first empty line behind its events. */
function captionsOf(read: readonly Numbered[], items: readonly Item[], problems: Problems): Caption[] {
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
  for (const { line, lastLine } of captions)
    if (!items.some((item) => line <= item.line && item.line <= lastLine))
      problems.add(
        line,
        "No event follows this caption. Write it above the lines that it describes.",
        "warning",
      );
  return captions;
}

/** A cut without names runs straight through all lanes at its line. */
function cutOf(written: Written | undefined, items: readonly Item[], problems: Problems): CutLine | null {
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
    problems.add(line, message);
    return null;
  }
  return { line, last };
}

function questionOf(
  ask: Written | undefined,
  written: Written | undefined,
  { items, cut }: Pick<Sketch, "items" | "cut">,
  problems: Problems,
): Question | null {
  if (ask === undefined || ask.text === "") {
    if (written !== undefined)
      problems.add(written.line, 'This answer has no question. Add one with "ask:".', "warning");
    return null;
  }
  const [{ line, text }, answer] = [ask, written?.text || null];
  const topic = topicOf(text, items, cut !== null);
  if (typeof topic !== "string") return { line, text, topic, answer };
  if (answer === null) problems.add(line, `The answer cannot be computed. ${topic}`, "warning");
  return { line, text, topic: { kind: "open" }, answer };
}
