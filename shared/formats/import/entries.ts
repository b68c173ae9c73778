/**
 * The entries of a log with vector clocks, and how to read them in the usual layout: a line with the host and its clock,
 * and a description of any number of lines. GoVector writes the description below the clock, ShiVector above it.
 */
import type { VectorClock } from "../../clock/vector-clock.ts";
import { isRecord } from "../../events/detail.ts";
import type { Detail, Json } from "../../events/event.ts";
import { brokenPlace, parseJson } from "./json.ts";
import type { FileLocation, Problems } from "./problems.ts";
import type { Stamp } from "./time.ts";

export interface ClockEntry {
  readonly host: string;
  readonly clock: VectorClock;
  readonly description: string;
  /** Its text is empty if the entry has no time. Its place is that of the entry. */
  readonly stamp: Stamp;
  readonly detail: Detail;
}

export type Layout = "clock first" | "description first";
export type Reporter = Pick<Problems, "add">;

export const unmatched = "the text does not match the pattern and was left out";

/** Hosts may have names like "constructor". */
export const countIn = (clock: VectorClock, host: string): number =>
  Object.hasOwn(clock, host) ? clock[host]! : 0;

/** Text that was copied from a web page may have no-break spaces. */
export const withPlainSpaces = (text: string): string => text.replaceAll("\u00a0", " ");

/** A clock inside of a JSON string has its quotes escaped. */
const jsonOf = (written: string) => parseJson(written.trim()) ?? parseJson(written.replaceAll('\\"', '"'));

export const isClock = (value: Json | undefined): value is VectorClock =>
  isRecord(value) && Object.values(value).every((count) => Number.isSafeInteger(count) && Number(count) >= 0);

/** Null, with a report, if the text is not a clock of this host. */
export function clockOf(
  written: string,
  host: string,
  place: FileLocation,
  problems: Reporter,
): VectorClock | null {
  const clock = jsonOf(written);
  if (clock === undefined)
    problems.add(brokenPlace(written, place), "the clock is not valid JSON, so the event was left out");
  else if (!isClock(clock))
    problems.add(place, "the clock does not consist of hosts and whole numbers, so the event was left out");
  else if (!Object.hasOwn(clock, host))
    problems.add(place, "the clock has no entry for its own host, so the event was left out");
  else return clock;
  return null;
}

interface Line {
  readonly text: string;
  readonly offset: number;
  /** What the line says, if it holds a host and its clock. */
  readonly head: Head | null;
}

interface Head {
  readonly host: string;
  readonly clock: VectorClock;
  readonly time: string;
  readonly column: number;
}

const clockStart = /(?<=\s)\{(?=\s*\\?")/;
const anyClockStart = /(?<=\s)\{/;

/** The clock names its host, so a host may have spaces. A time may stand before it. */
function headOf(line: string): Head | null {
  const column = line.search(clockStart);
  const clock = column === -1 ? null : jsonOf(line.slice(column));
  if (!isClock(clock)) return null;
  const before = ` ${line.slice(0, column).trimEnd().replaceAll("\t", " ")}`;
  const [host] = Object.keys(clock)
    .filter((name) => before.endsWith(` ${name.trim()}`))
    .sort((a, b) => b.length - a.length);
  if (host === undefined) return null;
  const time = before.slice(0, -host.trim().length).trim();
  return time === "" || /^\d+$|\d:\d\d|^\d+\.\d+$/.test(time) ? { host, clock, time, column } : null;
}

/** Reads `text`, which begins at `start`. Without a layout, the ends of the text tell it. */
export function usualEntries(
  text: string,
  start: FileLocation,
  given: Layout | null,
  problems: Reporter,
): ClockEntry[] {
  let next = start.offset;
  const lines = text.split("\n").map((line): Line => {
    const offset = next;
    next += line.length + 1;
    return { text: line, offset, head: headOf(withPlainSpaces(line)) };
  });
  const placeOf = ({ offset }: Line, column: number): FileLocation => ({
    file: start.file,
    offset: offset + column,
  });
  const hosts = new Set(lines.values().flatMap(({ head }) => (head === null ? [] : [head.host])));
  const layout = given ?? layoutOf(lines, hosts, (line, message) => problems.add(placeOf(line, 0), message));
  const inOrder = <Item>(items: Item[]) => (layout === "clock first" ? items : items.toReversed());
  const entries: ClockEntry[] = [];
  for (const [first, ...rest] of inOrder(blocksOf(inOrder(lines), hosts))) {
    const line = first!;
    if (line.head !== null) {
      const { host, clock, time, column } = line.head;
      const description = inOrder(rest)
        .map((each) => each.text.trimEnd())
        .join("\n")
        .trim();
      const stamp = { text: time, place: placeOf(line, column) };
      entries.push({ host, clock, description, stamp, detail: time === "" ? {} : { timestamp: time } });
    } else if (anyClockStart.test(line.text)) {
      const column = line.text.search(anyClockStart);
      const place = placeOf(line, column);
      const host = line.text.slice(0, column).trim().split(/\s/).at(-1)!;
      if (clockOf(line.text.slice(column), host, place, problems) !== null)
        problems.add(placeOf(line, 0), unmatched);
    } else {
      for (const each of inOrder([line, ...rest]))
        if (!isBlank(each)) problems.add(placeOf(each, each.text.search(/\S/)), unmatched);
    }
  }
  return entries;
}

const isBlank = ({ text }: Line) => !/\S/.test(text);

/** Cuts the lines before each clock, also before a broken one. The first block may have none. */
function blocksOf(lines: readonly Line[], hosts: ReadonlySet<string>): Line[][] {
  const blocks: Line[][] = [];
  for (const [index, line] of lines.entries()) {
    const block = blocks.at(-1);
    const owner = block?.length === 1 ? block[0]!.head : null;
    const begins =
      line.head === null
        ? owner === null && isBrokenHead(line.text, hosts)
        : owner === null || !isQuoted(line.head, owner, lines[index + 1]);
    if (block === undefined || begins) blocks.push([line]);
    else block.push(line);
  }
  return blocks;
}

/** A description may quote a clock that its event knows. Unlike an entry, it has no description of its own. */
const isQuoted = ({ host, clock }: Head, owner: Head, next: Line | undefined) =>
  countIn(clock, host) <= countIn(owner.clock, host) &&
  (next === undefined || next.head !== null || isBlank(next));

/** Further lines of a description may hold braces too, but they have nothing to do with the hosts. */
function isBrokenHead(line: string, hosts: ReadonlySet<string>): boolean {
  const column = line.search(anyClockStart);
  if (column === -1) return false;
  const before = line.slice(0, column).trim().replace(/^\d+ /, "");
  const [, firstName = ""] = /^\{\s*\\?"([^"\\]*)/.exec(line.slice(column)) ?? [];
  if (before === "") return false;
  return hosts.has(before) || hosts.has(firstName) || line.includes(`"${before}"`, column);
}

function layoutOf(
  lines: readonly Line[],
  hosts: ReadonlySet<string>,
  report: (line: Line, message: string) => void,
): Layout {
  const [top, bottom] = [
    lines.findIndex((line) => !isBlank(line)),
    lines.findLastIndex((line) => !isBlank(line)),
  ];
  const isHead = (line: Line | undefined) =>
    line !== undefined && (line.head !== null || isBrokenHead(line.text, hosts));
  const firstHead = lines.findIndex(isHead);
  if (lines[firstHead + 1]?.text.trim() === "Initialization Complete") return "clock first";
  if (firstHead > top)
    return isHead(lines[bottom]) || firstHead === top + 1 ? "description first" : "clock first";
  if (lines[bottom]?.head == null || lines.every((line) => isHead(line) || isBlank(line)))
    return "clock first";
  // The first or the last description is empty. Behind the last line end there is always one blank line.
  const [isBlankAbove, isBlankBelow] = [top > 0, bottom < lines.length - 2];
  if (isBlankAbove === isBlankBelow)
    report(
      lines[top]!,
      "the log begins and ends with a clock, and each description was assumed to follow its clock: if that is wrong, give a pattern",
    );
  return isBlankAbove && !isBlankBelow ? "description first" : "clock first";
}
