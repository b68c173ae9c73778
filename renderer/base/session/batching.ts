/** Decides how long new events wait for more. Each update of the views has a fixed cost, whatever it adds. */
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { changesFaults } from "../../../shared/trace/faults/intervals.ts";
import { type LabStore, showsMembership } from "../store.ts";

/** Probes never stop. If they are not shown, they wait this long for other events, so that an idle window rests. */
const probesWaitMs = 500;
/** Up to this rate, every frame shows the newest events. Beyond it, nobody can follow them. */
const followableRate = 1_500;
const busyIntervalMs = 250;

const isProbe = ({ op, type }: RecordedEvent): boolean =>
  op === "membership" && (type === "send" || type === "receive");

export const isFlooded = ({ rates }: LabStore): boolean => rates.eventsPerSecond > followableRate;

/** `sinceMs`: the time since the last update. A fault never waits, because the user is waiting for it. */
export function waitMsOf(events: readonly RecordedEvent[], state: LabStore, sinceMs: number): number {
  if (!showsMembership(state) && events.every(isProbe)) return probesWaitMs;
  if (!isFlooded(state) || events.some(changesFaults)) return 0;
  return Math.max(0, busyIntervalMs - sinceMs);
}
