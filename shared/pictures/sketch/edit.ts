/**
 * Changes the text of a sketch for somebody who draws with the mouse. An edit adds lines, and leaves all others as they
 * were written. It keeps the order of the lanes, and the order of the events on each lane.
 */
import type { NodeId } from "../../ids.ts";
import { type Setting, spelled } from "./notation.ts";
import { isError, parseSketch } from "./parse.ts";
import { linesOf, readLines } from "./read.ts";
import type { ClockKind, Item, Send, Sketch, SketchLane } from "./types.ts";

/** A place on a lane. */
export interface Spot {
  readonly lane: NodeId;
  /** The number of items, on all lanes, that stand left of it. */
  readonly index: number;
}

/** The new text and the line of what was added, or a sentence that says why it cannot be added. */
export type Edit = { readonly text: string; readonly line: number } | { readonly refusal: string };

/** Adds a local event with the next free letter. */
export function withEvent(text: string, spot: Spot): Edit {
  const { sketch } = parseSketch(text);
  const name = freeName(takenNames(sketch), "abcdefghijklnopqrstuvwxyz", "e");
  return inserted(text, sketch, [[gapOf(text, sketch, spot, "late"), `${wordOf(sketch, spot)}: ${name}`]]);
}

/** Adds a message. If `to` lies left of `from`, it arrives at once. */
export function withMessage(text: string, from: Spot, to: Spot, isLost = false): Edit {
  if (from.lane === to.lane) return { refusal: "A message must end in another lane." };
  const { sketch } = parseSketch(text);
  const name = freeName(takenNames(sketch), "", "m");
  const message = `${wordOf(sketch, from)} ${isLost ? "-x" : "->"} ${wordOf(sketch, to)}: ${name}`;
  const [sent, received] = [gapOf(text, sketch, from, "early"), gapOf(text, sketch, to, "late")];
  if (!isLost && sent < received)
    return inserted(text, sketch, [
      [sent, `${message} ...`],
      [received, `... ${name}`],
    ]);
  if (isLost || sent === received || from.index > to.index) return inserted(text, sketch, [[sent, message]]);
  // It overtakes a message that is written in one line.
  const opened = withLineOpened(text, sketch, sent);
  return opened === null
    ? {
        refusal: `The new message cannot overtake the message in line ${sent}. Give that message a line and a name of its own.`,
      }
    : withMessage(opened, from, to);
}

/** Adds a lane below the others. */
export function withLane(text: string): Edit {
  const label = parseSketch(text).sketch.lanes.map(({ word }) => word);
  return checked(text, withLanes(text, [...label, freeName(label, "PQRSTUVWXYZ", "P")]));
}

export const withClocks = (text: string, clocks: ClockKind): string =>
  withSetting(text, "clocks", clocks).text;

const laneOf = ({ lanes }: Sketch, spot: Spot): SketchLane => lanes.find(({ id }) => id === spot.lane)!;
const wordOf = (sketch: Sketch, spot: Spot): string => spelled(laneOf(sketch, spot).word);

export const takenNames = ({ items }: Sketch): string[] =>
  items.flatMap(({ text, name = "" }) => [text, name]);

function freeName(taken: readonly string[], letters: string, prefix: string): string {
  const numbered = Array.from({ length: taken.length + 1 }, (_, index) => `${prefix}${index + 1}`);
  return [...Array.from(letters), ...numbered].find((name) => !taken.includes(name))!;
}

/**
 * The line behind which a new line belongs. A spot may lie between the two ends of a message that is written in one
 * line. Then it moves before or behind that line: as `wish` says, if that passes no event of its own lane.
 */
function gapOf(text: string, sketch: Sketch, { lane, index }: Spot, wish: "early" | "late"): number {
  const { items, captions } = sketch;
  const [before, after] = [items.slice(0, index), items.slice(index)];
  const line = before.at(-1)?.line;
  if (line === undefined) {
    const first = Math.min(items[0]?.line ?? Infinity, captions[0]?.line ?? Infinity);
    return Math.min(first - 1, text.trim() === "" ? 0 : linesOf(text.trimEnd()).length);
  }
  if (after[0]?.line !== line) return line;
  const isPassed = (item: Item) => item.line === line && item.lane.id === lane;
  const isLate = before.some(isPassed) || (wish === "late" && !after.some(isPassed));
  return isLate
    ? line
    : gapOf(text, sketch, { lane, index: items.findIndex((item) => item.line === line) }, wish);
}

export const joined = (text: string, lines: readonly string[]): string =>
  lines.join(/\r\n/.test(text) ? "\r\n" : "\n");
export const indentOf = (line = ""): string => /^\s*/.exec(line)![0];

/** The same sketch with a line for each item of this line. Null if that would change its meaning. */
function withLineOpened(text: string, sketch: Sketch, line: number): string | null {
  const lines = linesOf(text);
  const [written, own] = [lines[line - 1]!, sketch.items.filter((item) => item.line === line)];
  const end = (sign: string, { text: name, copies }: Send, { word }: SketchLane) =>
    `${indentOf(written)}${sign} ${name}${copies.length === 1 ? "" : ` at ${spelled(word)}`}`.trimEnd();
  const parts = own.flatMap((item) => {
    if (item.kind === "receive") return end("...", item.send, item.lane);
    if (item.kind !== "send") return written;
    const lost = item.copies.filter(({ fate }) => fate === "lost");
    return [`${written.trimEnd()} ...`, ...lost.map(({ to }) => end("-x", item, to))];
  });
  const opened = joined(text, lines.toSpliced(line - 1, 1, ...parts));
  return own.length > 1 && outlineOf(parseSketch(opened).sketch) === outlineOf(sketch) ? opened : null;
}

/** What happens in a sketch, without the names of its events and the lines in which it is written. */
export const outlineOf = ({ items }: Sketch): string =>
  JSON.stringify(
    items.map((item) => [
      item.kind,
      item.lane.id,
      item.kind === "local" ? "" : item.text,
      item.kind === "receive"
        ? items.indexOf(item.send)
        : "copies" in item && item.copies.map(({ to, fate }) => [to.id, fate]),
    ]),
  );

/** `added`: new lines from top to bottom, each with the line behind which it stands. */
function inserted(text: string, sketch: Sketch, added: readonly (readonly [number, string])[]): Edit {
  const lines = linesOf(text);
  for (const [gap, line] of added.toReversed())
    lines.splice(gap, 0, indentOf(lines[Math.max(gap, sketch.items[0]?.line ?? 0) - 1]) + line);
  const edit = { text: joined(text, lines), line: added[0]![0] + 1 };
  const label = sketch.lanes.map(({ word }) => word);
  if (parseSketch(edit.text).sketch.lanes.every(({ word }, index) => word === label[index]))
    return checked(text, edit);
  const ordered = withLanes(edit.text, label);
  const isMoved = linesOf(ordered.text).length > lines.length && ordered.line <= edit.line;
  return checked(text, { text: ordered.text, line: edit.line + (isMoved ? 1 : 0) });
}

function checked(before: string, edit: { text: string; line: number }): Edit {
  const [old] = parseSketch(before).problems.filter(isError);
  if (old !== undefined) return { refusal: `Line ${old.line} has a mistake. Correct it, and then draw.` };
  const [mistake] = parseSketch(edit.text).problems.filter(isError);
  if (mistake === undefined) return edit;
  return {
    refusal: `That cannot be drawn. ${/^.*?\.(?= |$)/.exec(mistake.message)?.[0] ?? mistake.message}`,
  };
}

const withLanes = (text: string, label: readonly string[]) =>
  withSetting(text, "lanes", label.map(spelled).join(", "));

/** Replaces the line of the setting, or adds one below the title. */
function withSetting(text: string, name: Setting, value: string): { text: string; line: number } {
  const lines = linesOf(text);
  const lineOf = (wanted: Setting) =>
    readLines(text).find((each) => each.kind === "setting" && each.name === wanted)?.line;
  const old = lineOf(name);
  const line =
    old ??
    Math.max(lineOf("title") ?? 0, lines.findIndex((each) => /^\s*sequenceDiagram/.test(each)) + 1) + 1;
  lines.splice(line - 1, old === undefined ? 0 : 1, `${name}: ${value}`);
  return { text: joined(text, lines), line };
}
