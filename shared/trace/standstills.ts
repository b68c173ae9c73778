/** The times in which the lab itself stood still, as when its machine slept, or only ran late. */
import { labLane, type RecordedEvent } from "../events/event.ts";
import { detailOf } from "../events/typed.ts";
import type { TimeMs } from "../ids.ts";
import { duration } from "../text/time.ts";
import type { TimeSpan } from "./search/subject.ts";

/** `from` and `to` are equal where the clock of the events stood still too. */
export interface Standstill {
  readonly from: TimeMs;
  readonly to: TimeMs;
  readonly ms: TimeMs;
}

export function standstillsIn(events: readonly RecordedEvent[]): Standstill[] {
  return events
    .filter(({ node, name }) => name === "stood-still" && node === labLane)
    .map((event) => {
      const { from = event.at, to = event.at, ms = 0 } = detailOf(event, "stood-still");
      return { from, to, ms };
    });
}

/** Empty for any event but "ran-late". */
export const lateSpansOf = (event: RecordedEvent): TimeSpan[] =>
  (detailOf(event, "ran-late").spans ?? []).map(({ from = event.at, to = event.at }) => ({ from, to }));

/** A clause: "the lab ran late for 3 s". */
export const describeLateness = (ms: number): string => `the lab ran late for ${duration(ms)}`;

/** A clause: "The lab stood still for 15 s". */
export function describeStandstills(standstills: readonly Pick<Standstill, "ms">[]): string {
  const length = duration(standstills.reduce((sum, { ms }) => sum + ms, 0));
  return standstills.length === 1
    ? `The lab stalled for ${length}`
    : `The lab stalled ${standstills.length} times, for ${length} in all`;
}

/** At most one. */
export function standstillWarnings(events: readonly RecordedEvent[]): string[] {
  const standstills = standstillsIn(events);
  if (standstills.length === 0) return [];
  return [
    `${describeStandstills(standstills)}, as when the machine sleeps. The run made up for that time, but its latencies include the stall.`,
  ];
}
