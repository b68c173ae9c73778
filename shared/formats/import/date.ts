/**
 * Reads one date as a log has it: ISO 8601, the defaults of Go, Java, Python, JavaScript, syslog and web servers, and
 * dates in numbers. The year or the whole date may be missing. Whether 01/02 is in January cannot be seen from one date,
 * so the caller says which part comes first.
 */

export const dateOrders = ["month", "day", "year"] as const;
/** The part that comes first in a date like 01/02/03. */
export type DateOrder = (typeof dateOrders)[number];

export interface WrittenTime {
  /** The text around the time of day, for `dayOf`. */
  readonly date: string;
  /** Since midnight of that date in UTC. A zone that is not known counts as UTC. */
  readonly ms: number;
  /** The name of a zone that is not known, empty without a zone, and null for a known one. */
  readonly strangeZone: string | null;
}

export interface Day {
  /** Null when the date has none. */
  readonly year: number | null;
  /** From 1. */
  readonly month: number;
  readonly day: number;
}

const months = "january february march april may june july august september october november december".split(
  " ",
);
const filler = /^(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*|t|at|st|nd|rd|th)$/;

/** Hours east of UTC. Names with several meanings, such as CST, IST and BST, are missing on purpose. */
const zones = new Map(
  Object.entries({
    Z: 0,
    UTC: 0,
    GMT: 0,
    WET: 0,
    WEST: 1,
    CET: 1,
    CEST: 2,
    EET: 2,
    EEST: 3,
    JST: 9,
    EST: -5,
    EDT: -4,
    MST: -7,
    MDT: -6,
    PST: -8,
    PDT: -7,
  }),
);

const timeOfDay = new RegExp(
  String.raw`(?<!\d)(?<hour>\d\d?):(?<minute>[0-5]\d)(?::(?<second>[0-5]\d|60)(?:[.,:](?<fraction>\d+))?)?(?![\d:])` +
    String.raw`(?: ?(?<half>[AaPp])\.?[Mm]\b\.?)?` +
    String.raw`(?: ?(?:UTC|GMT)?(?<sign>[+-])(?<hours>\d\d?):?(?<minutes>\d\d)?(?: [A-Z]{2,5}| [+-]\d+)?| ?(?<zone>[A-Z]{1,5}|z)\b)?`,
);
/** Go's monotonic reading, and the long names of zones that Java and JavaScript add. */
const appendix = / m=[+-][\d.]+$|\[\w+(?:\/[\w+-]+)*\]$| \([\w ]+\)$/;
const withoutSeparators = /^(\d{4})(\d\d)(\d\d)[T _-]?(\d\d)(\d\d)(\d\d)(?:[.,]?(?<fraction>\d+))?/;
const dateCharsMax = 100;

/** Null if the time of day is impossible. A date alone means its midnight. */
export function writtenTime(written: string): WrittenTime | null {
  if (written.length > dateCharsMax) return null;
  const text = written
    .replaceAll(/\s+/g, " ")
    .replace(appendix, "")
    .replace(withoutSeparators, "$1-$2-$3 $4:$5:$6.$<fraction>0");
  const found = timeOfDay.exec(text);
  if (found === null) return /\d/.test(text) ? { date: text, ms: 0, strangeZone: "" } : null;
  const {
    hour,
    minute,
    second = "0",
    fraction = "0",
    half,
    sign,
    hours,
    minutes = "0",
    zone = "",
  } = found.groups!;
  if (Number(hour) > (half === undefined ? 23 : 12)) return null;
  const hourOfDay = half === undefined ? Number(hour) : (Number(hour) % 12) + (/p/i.test(half) ? 12 : 0);
  const east =
    sign === undefined
      ? zones.get(zone.toUpperCase())
      : Number(`${sign}1`) * (Number(hours) + Number(minutes) / 60);
  const wholeMinutes = Math.round(60 * (hourOfDay - (east ?? 0))) + Number(minute);
  return {
    date: `${text.slice(0, found.index)} ${text.slice(found.index + found[0].length)}`,
    ms: 60_000 * wholeMinutes + Number(`${second}.${fraction}e3`),
    strangeZone: east === undefined ? zone : null,
  };
}

export const hasDate = ({ date }: WrittenTime): boolean => /[\p{L}\d]/u.test(date);

/** Null if there is no such day. `order` counts only for a date that does not show its order. */
export function dayOf(date: string, order: DateOrder): Day | null {
  const parts = (date.toLowerCase().match(/\p{L}+|\d+/gu) ?? []).filter((part) => !filler.test(part));
  const [year, month, day] =
    namedParts(parts) ?? numberedParts(parts, /\d\.\d/.test(date) ? "day" : order) ?? [];
  if (!/^\d\d?$/.test(month ?? "") || !/^\d\d?$/.test(day ?? "") || !/^(\d\d){0,2}$/.test(year ?? ""))
    return null;
  const found = {
    year: year === undefined ? null : fullYear(Number(year)),
    month: Number(month),
    day: Number(day),
  };
  const isInMonth =
    midnightOf(found, leapYear) < midnightOf({ ...found, month: found.month + 1, day: 1 }, leapYear);
  return found.month >= 1 && found.month <= 12 && found.day >= 1 && isInMonth ? found : null;
}

export const leapYear = 1972;

/** Milliseconds since 1970. `usualYear` is for a day that has no year. */
export const midnightOf = ({ year, month, day }: Day, usualYear: number): number =>
  // oxlint-disable-next-line no-restricted-globals -- Calendar arithmetic does not read a clock.
  Date.UTC(year ?? usualYear, month - 1, day);

const fullYear = (year: number) => (year >= 100 ? year : year + (year < 70 ? 2000 : 1900));

type Parts = readonly [year: string | undefined, month: string | undefined, day: string | undefined];

/** Jan 31, 31-Jan-25 or 2025 Jan 31. */
function namedParts(parts: readonly string[]): Parts | null {
  const name = parts.find((part) => /^\D{3}/.test(part));
  if (name === undefined || parts.length > 3) return null;
  const month = String(months.findIndex((each) => each.startsWith(name)) + 1);
  const [first, second] = parts.filter((part) => part !== name);
  return first?.length === 4 ? [first, month, second] : [second, month, first];
}

function numberedParts(parts: readonly string[], order: DateOrder): Parts | null {
  // Google's logging libraries write I0131: the level, the month and the day.
  const joined = /^(?:[iwef] |(\d{4}))?(\d\d)(\d\d)$/.exec(parts.join(" "));
  if (joined !== null) return [joined[1], joined[2], joined[3]];
  const [first, second, third] = parts;
  if (parts.length > 3) return null;
  if (first?.length === 4 || order === "year") return [first, second, third];
  return order === "month" ? [third, first, second] : [third, second, first];
}
