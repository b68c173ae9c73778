/** The stamps by which last-write-wins orders versions, as a lab's nodes have recorded them. */
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../event-log.ts";
import { eventsOfKey, eventsOfRequest } from "../search/subjects.ts";
import { type DetailOf, detailOf } from "../../events/typed.ts";

const dayMs = 86_400_000;
const digits = (part: number, count: number) => String(Math.floor(part)).padStart(count, "0");

/** A time of day in UTC, with the count of the hybrid clock: "14:03:07.250", "14:03:07.250+1". */
export function stampText({ at = NaN, tick = 0 }: DetailOf<"stored">["stamp"] = {}): string | null {
  if (!Number.isFinite(at)) return null;
  const ms = ((at % dayMs) + dayMs) % dayMs;
  const parts = [ms / 3_600_000, (ms / 60_000) % 60, (ms / 1_000) % 60].map((part) => digits(part, 2));
  return `${parts.join(":")}.${digits(ms % 1_000, 3)}${tick === 0 ? "" : `+${tick}`}`;
}

export const stampStored = (stored: RecordedEvent | undefined): string | null =>
  stampText(detailOf(stored, "stored").stamp);

/** The event in which a put or delete became a version. */
export const firstStored = (eventLog: EventLog, { op, request }: RecordedEvent): RecordedEvent | undefined =>
  op === "get" || request === undefined
    ? undefined
    : eventsOfRequest(eventLog, request).find(
        (event) => event.name === "stored" && detailOf(event, "stored").reason === undefined,
      );

/** For a "discarded" event, the winner first: " (14:03:07.250 against 14:02:09.113)". Empty unless both are recorded. */
export function stampsCompared(eventLog: EventLog, discarded: RecordedEvent): string {
  const { by, dot } = detailOf(discarded, "discarded");
  const events = discarded.key === undefined ? [] : eventsOfKey(eventLog, discarded.key);
  const stamps = [by, dot].map((each) =>
    stampStored(events.find((event) => detailOf(event, "stored").dot === each)),
  );
  if (stamps.includes(null)) return "";
  if (stamps[0] === stamps[1]) return ` (both have ${stamps[0]}, so the names of their writers decide)`;
  return ` (${stamps.join(" against ")})`;
}
