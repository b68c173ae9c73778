/**
 * Durations as people write them in scenarios, cluster files and flags: `250ms`, `5 s`, `0.5s`, `1h30m`, or a number of
 * milliseconds.
 */

const unitNames = {
  us: ["us", "µs", "μs", "microsecond", "microseconds"],
  ms: ["ms", "msec", "millisecond", "milliseconds"],
  s: ["s", "sec", "secs", "second", "seconds"],
  m: ["m", "min", "mins", "minute", "minutes"],
  h: ["h", "hr", "hrs", "hour", "hours"],
  d: ["d", "day", "days"],
  w: ["w", "week", "weeks"],
} as const;
export const unitMs = {
  us: 0.001,
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 604_800_000,
} as const;

const msOf: ReadonlyMap<string, number> = new Map(
  Object.entries(unitNames).flatMap(([unit, names]) =>
    names.map((name) => [name, unitMs[unit as keyof typeof unitMs]]),
  ),
);

const number = /^(?:\d+(?:\.\d+)?|\.\d+)$/;
const part = /(\d+(?:\.\d+)?|\.\d+)\s*([a-zµμ]+)\s*/y;

/**
 * Returns milliseconds, or null when the text is not a duration. If it has several parts, each must have a smaller unit
 * than the one before.
 */
export function parseDuration(text: string): number | null {
  const written = text.trim().toLowerCase();
  if (number.test(written)) return Number(written);
  let [total, unitBefore] = [0, Infinity];
  part.lastIndex = 0;
  while (part.lastIndex < written.length) {
    const [, amount, unitName = ""] = part.exec(written) ?? [];
    const unit = msOf.get(unitName);
    if (unit === undefined || unit >= unitBefore) return null;
    total += Number(amount) * unit;
    unitBefore = unit;
  }
  return unitBefore === Infinity ? null : total;
}
