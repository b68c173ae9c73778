/**
 * Reads the times in logs of other programs. What a single time does not tell is taken from all times of the log: the
 * unit of numbers, the order of day and month, and where midnight or New Year has passed. Every guess is reported.
 */
import { listed } from "../../text/listed.ts";
import {
  type DateOrder,
  dateOrders,
  type Day,
  dayOf,
  hasDate,
  leapYear,
  midnightOf,
  type WrittenTime,
  writtenTime,
} from "./date.ts";
import type { FileLocation, Problems } from "./problems.ts";

/** The time of an event, as the file has it. */
export interface Stamp {
  readonly text: string;
  readonly place: FileLocation;
  /** Given if the user has said it. */
  readonly order?: DateOrder;
}

/** A stamp whose time is being found. */
interface Reading extends Stamp {
  at: number;
}

const dayMs = 86_400_000;
export const latestMs = 1e14;

/** Moves the decimal point before the digits are read, because a double cannot hold nanoseconds since 1970. */
export const shifted = (digits: string, places: number): number => Number(`${digits}e${places}`);

/** Milliseconds of a number, or of a complete date that has one meaning; NaN for anything else. */
export const timeOf = (text: string): number => numberOf(text, true) ?? dateOf(text);

/** Milliseconds since 1970 of a complete date that has one meaning; NaN for anything else. */
export function dateOf(text: string): number {
  const time = writtenTime(text);
  const days = dateOrders.flatMap((order) => (time && dayOf(time.date, order)) ?? []);
  const midnights = new Set(days.map((day) => midnightOf(day, Number.NaN)));
  return midnights.size === 1 ? [...midnights][0]! + time!.ms : Number.NaN;
}

/**
 * The milliseconds of each stamp, or NaN. Each lane holds the stamps of one process in program order. `orderAdvice`
 * tells the user how to say whether the day or the month comes first.
 */
export function timesOf(
  lanes: readonly (readonly Stamp[])[],
  orderAdvice: string,
  problems: Problems,
): number[][] {
  const readings = lanes.map((lane) => lane.map((stamp): Reading => ({ ...stamp, at: Number.NaN })));
  const all = readings.flat().filter(({ text }) => text !== "");
  readNumbers(all, problems);
  const dates = readings.map((lane) => lane.filter(({ text, at }) => text !== "" && Number.isNaN(at)));
  readDates(dates, orderAdvice, problems);
  const strange = all.filter(({ at }) => !(at >= 0 && at <= latestMs));
  const example = JSON.stringify(strange[0]?.text.slice(0, 50).toWellFormed());
  for (const reading of strange) {
    reading.at = Number.NaN;
    problems.add(
      reading.place,
      `the time ${example} was not understood and was left out: write all times like 2025-01-31T12:00:00Z, or as numbers`,
    );
  }
  return readings.map((lane) => lane.map(({ at }) => at));
}

const unitPlaces: Readonly<Record<string, number>> = { s: 3, ms: 0, us: -3, µs: -3, ns: -6 };
const aNumber = /^(\d{1,19})(?:[.,](\d+))?(?:[eE]([+-]?\d\d?))?(?: ?([mµun]?s))?$/;
/** As a time since 1970, 20250131120000 would lie centuries ahead. */
const dateInDigits = /^(19|20)\d{12}(\d{3})?$/;
const isLikeSeconds = (value: number) => value >= 1e9 && value < 1e10;

/** A number that can be a time since 1970 has the unit that its size suggests. Other numbers are milliseconds. */
function numberOf(text: string, mayBeSeconds: boolean): number | null {
  const [, whole, fraction = "0", exponent = "0", unit] = aNumber.exec(text) ?? [];
  if (whole === undefined || dateInDigits.test(text)) return null;
  const moved = (places: number) => shifted(`${whole}.${fraction}`, Number(exponent) + places);
  if (unit !== undefined) return moved(unitPlaces[unit]!);
  const value = moved(0);
  if (value >= 1e14) return moved(value >= 1e17 ? -6 : -3);
  return mayBeSeconds && isLikeSeconds(value) ? moved(3) : value;
}

/** A count that grows from small numbers into the size of seconds since 1970 keeps its unit. */
function readNumbers(readings: readonly Reading[], problems: Problems): void {
  for (const reading of readings) reading.at = numberOf(reading.text, false) ?? Number.NaN;
  const hasSmall = readings.some(({ at }) => at > 0 && at < 1e9);
  for (const reading of readings.filter(({ at }) => isLikeSeconds(at)))
    if (!hasSmall) reading.at = numberOf(reading.text, true)!;
    else
      problems.add(
        reading.place,
        "the time was read as milliseconds, because other times are too small to be seconds since 1970: write a unit after the numbers, such as 5s or 5ns",
      );
}

function readDates(lanes: readonly (readonly Reading[])[], orderAdvice: string, problems: Problems): void {
  const times = new Map<Reading, WrittenTime>();
  for (const reading of lanes.flat()) {
    const time = writtenTime(reading.text);
    if (time !== null) times.set(reading, time);
  }
  const days = daysOf(times, orderAdvice, problems);
  // Times that lack different parts cannot be compared, so the most complete form counts.
  const hasYears = days.values().some(({ year }) => year !== null);
  const year = days.values().some(({ month, day }) => month === 2 && day === 29) ? leapYear : leapYear - 1;
  for (const [reading, time] of times) {
    const day = days.get(time.date);
    if (day !== undefined) reading.at = midnightOf(day, hasYears ? Number.NaN : year) + time.ms;
    else if (days.size === 0 && !hasDate(time)) reading.at = (time.ms + dayMs) % dayMs;
    if (Number.isNaN(reading.at)) times.delete(reading);
  }
  if (new Set(times.values().map(({ strangeZone }) => strangeZone)).size > 1)
    for (const [{ place }, { strangeZone }] of times)
      if (strangeZone !== null)
        problems.add(place, "the time has no known zone and was read as UTC: write the zone like +01:00");
  if (hasYears) return;
  const read = lanes.map((lane) => lane.filter((reading) => times.has(reading)));
  if (days.size === 0) unroll(read, dayMs, "day", problems);
  else unroll(read, (year === leapYear ? 366 : 365) * dayMs, "year", problems);
}

/** The day of each date, in the order that explains most of them. Among several such orders, the shortest log wins. */
function daysOf(
  times: ReadonlyMap<Reading, WrittenTime>,
  orderAdvice: string,
  problems: Problems,
): Map<string, Day> {
  const dates = new Set(times.values().map(({ date }) => date));
  const given = times.keys().find(({ order }) => order !== undefined)?.order;
  const ways = (given === undefined ? dateOrders : [given]).map((order) => {
    const days = new Map<string, Day>();
    let [first, last] = [Infinity, -Infinity];
    for (const date of dates) {
      const day = dayOf(date, order);
      if (day === null) continue;
      days.set(date, day);
      [first, last] = [Math.min(first, midnightOf(day, leapYear)), Math.max(last, midnightOf(day, leapYear))];
    }
    return { order, days, length: Math.max(0, last - first) };
  });
  const [best, ...others] = ways.sort((a, b) => b.days.size - a.days.size || a.length - b.length);
  const { order, days } = best!;
  const rivals = others.filter((other) => other.days.size === days.size);
  const differing = (date: string) =>
    rivals.filter((other) => JSON.stringify(other.days.get(date)) !== JSON.stringify(days.get(date)));
  const doubtful = dates.values().find((date) => differing(date).length > 0);
  if (doubtful !== undefined) {
    const [{ place }] = times.entries().find(([, { date }]) => date === doubtful)!;
    const possible = listed(
      differing(doubtful).map((other) => `the ${other.order}`),
      "or",
    );
    problems.add(
      place,
      `the date ${doubtful.trim()} was read with the ${order} first, but may begin with ${possible}: ${orderAdvice}`,
    );
  }
  return days;
}

/** Adds a period wherever times without a day, or without a year, have begun again. */
function unroll(
  lanes: readonly (readonly Reading[])[],
  periodMs: number,
  name: string,
  problems: Problems,
): void {
  // A smaller step back is a clock that was set, for example at the end of summer time.
  const beginsAgain = (lane: readonly Reading[], index: number) =>
    index > 0 && lane[index]!.at < lane[index - 1]!.at - periodMs / 12;
  const turns = lanes.map((lane) => lane.map((_, index) => beginsAgain(lane, index)));
  // The log begins behind the longest pause. A process that begins earlier in the period belongs to the next one.
  const sorted = Float64Array.from(lanes.flat(), ({ at }) => at).sort();
  let [start, pause] = [sorted[0]!, sorted[0]! + periodMs - sorted.at(-1)!];
  for (let index = 1; index < sorted.length; index++)
    if (sorted[index]! - sorted[index - 1]! > pause)
      [start, pause] = [sorted[index]!, sorted[index]! - sorted[index - 1]!];
  const passesEnd = pause > 0.75 * periodMs || turns.some((lane) => lane.includes(true));
  for (const [number, lane] of lanes.entries()) {
    const isLate = passesEnd && lane[0] !== undefined && lane[0].at < start && !turns[number]!.includes(true);
    let periods = 0;
    for (const [index, reading] of lane.entries()) {
      if (index === 0 ? isLate : turns[number]![index]) {
        periods += 1;
        problems.add(reading.place, `the time has no ${name}, and was assumed to be in the next ${name}`);
      }
      reading.at += periods * periodMs;
    }
  }
}
