/** Reads the times in logs of other programs. */

const isoDate =
  /^(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d):(\d\d):(\d\d(?:[.,]\d+)?) ?(?:Z|([+-]\d\d):?(\d\d))?$/;

/** Moves the decimal point before the digits are read, because a double cannot hold nanoseconds since 1970. */
export const shifted = (digits: string, places: number): number => Number(`${digits}e${places}`);

/**
 * Milliseconds of a date with the year first, or of a number; NaN for anything else. A number that can be a time since
 * 1970 has the unit that its size suggests. Smaller ones count as milliseconds.
 */
export function timeOf(text: string): number {
  if (/^\d{1,19}(\.\d+)?$/.test(text)) {
    const value = Number(text);
    if (value >= 1e14) return shifted(text, value >= 1e17 ? -6 : -3);
    return value >= 1e9 && value < 1e10 ? shifted(text, 3) : value;
  }
  const [, year, month, day, hour, minute, second, zoneHours = "0", zoneMinutes = "0"] =
    isoDate.exec(text) ?? [];
  if (second === undefined) return Number.NaN;
  const zone = 60 * Number(zoneHours) + (zoneHours.startsWith("-") ? -1 : 1) * Number(zoneMinutes);
  // oxlint-disable-next-line no-restricted-globals -- Calendar arithmetic does not read a clock.
  const start = Date.UTC(Number(year), Number(month) - 1, Number(day), Number(hour), Number(minute) - zone);
  return start + 1_000 * Number(second.replace(",", "."));
}
