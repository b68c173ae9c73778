export { stepText } from "../../shared/trace/words/sentences.ts";
// `elapsed` writes a moment of a session exactly: 12.504 s, 13:07.791.
export { duration, elapsed } from "../../shared/text/time.ts";
export { bytesText } from "../../shared/text/size.ts";

const grouped = new Intl.NumberFormat("en", { useGrouping: true, maximumFractionDigits: 0 });
export const groupedCount = (count: number) => grouped.format(count);

export function plural(count: number, one: string, many = `${one}s`): string {
  return `${groupedCount(count)} ${count === 1 ? one : many}`;
}

let dateFormat: Intl.DateTimeFormat | undefined;

export function dateText(at: number): string {
  // Making the format loads the time zones, which would delay the first picture.
  dateFormat ??= new Intl.DateTimeFormat("en-GB", { dateStyle: "medium", timeStyle: "short" });
  return dateFormat.format(at);
}

/** "0.4 s", "12 s", "3 min": how long ago. */
export function agoText(ms: number): string {
  if (ms < 0) return "0 s";
  if (ms < 10_000) return `${(ms / 1000).toFixed(1)} s`;
  if (ms < 120_000) return `${Math.round(ms / 1000)} s`;
  if (ms < 7_200_000) return `${Math.round(ms / 60_000)} min`;
  return `${Math.round(ms / 3_600_000)} h`;
}

const two = (value: number) => String(value).padStart(2, "0");

/**
 * "3:49": a moment of a session to the second, for lists. With one digit, "3:49.2". It is truncated, so that both name the
 * same second. From three digits on it is rounded, like the time of the cursor and of an event.
 */
export function minutesText(ms: number, digits = 0): string {
  const scale = 10 ** digits;
  const units = Math.max(
    0,
    digits < 3 ? Math.floor((ms * scale) / 1000) : Math.round(Number((ms / 1000).toFixed(digits)) * scale),
  );
  const seconds = Math.floor(units / scale);
  const decimals = digits === 0 ? "" : `.${String(units % scale).padStart(digits, "0")}`;
  return `${Math.floor(seconds / 60)}:${two(seconds % 60)}${decimals}`;
}

/** The time of day at an event, to the millisecond. */
export function timeOfDay(at: number): string {
  const date = new Date(at);
  const ms = String(date.getMilliseconds()).padStart(3, "0");
  return `${two(date.getHours())}:${two(date.getMinutes())}:${two(date.getSeconds())}.${ms}`;
}
