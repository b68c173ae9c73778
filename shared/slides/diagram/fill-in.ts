/** Puts the details of an event into the words that a lesson writes beside it, so that figures come from the run. */
import type { Said } from "../../scenario/schema/pictures/diagram.ts";
import type { RecordedEvent } from "../../trace/event.ts";

/** Details that are readings of a wall clock, in milliseconds. */
const wallClocks: ReadonlySet<string> = new Set(["wall", "stamp"]);

const timeOfDay = (ms: number): string =>
  [ms / 3_600_000, (ms / 60_000) % 60, (ms / 1_000) % 60]
    .map((part, index) => String(Math.floor(index === 0 ? part % 24 : part)).padStart(2, "0"))
    .join(":");

/** A name in braces that is not a detail of the event stays as it is written. */
export function filledIn(said: Said, { detail }: RecordedEvent): Said {
  const fill = (words: string) =>
    words.replaceAll(/\{(\w+)\}/g, (written, name: string) => {
      const value = detail !== undefined && Object.hasOwn(detail, name) ? detail[name] : undefined;
      if (value === undefined) return written;
      if (wallClocks.has(name) && typeof value === "number") return timeOfDay(value);
      return Array.isArray(value)
        ? value.join(", ")
        : typeof value === "object"
          ? JSON.stringify(value)
          : String(value);
    });
  return {
    ...said,
    ...(said.text !== undefined && { text: fill(said.text) }),
    ...(said.note !== undefined && { note: fill(said.note) }),
  };
}
