/** Whether the time of an event was measured. Sketches and logs without times only have an order. */
import { memoise } from "../../memoise.ts";
import { elapsed } from "../../text/time.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../event-log.ts";
import { isUntimed, isWritten } from "./imported.ts";
import { isSketched } from "./sketched.ts";

const oldStepMs = 10;
const examinedMax = 40;

/** Older imports of a log without times put each event 10 ms behind its latest cause, and did not note that. */
function hasOldSteps(eventLog: EventLog): boolean {
  const lanes = new Map<string, number>();
  return eventLog.all.slice(0, examinedMax).every(({ node, type, message, at }) => {
    const sent = type === "receive" ? eventLog.send(message!)?.at : undefined;
    const cause = Math.max(lanes.get(node) ?? -oldStepMs, sent ?? -oldStepMs);
    lanes.set(node, at);
    return at === cause + oldStepMs;
  });
}

const isOldUntimed = memoise((eventLog: EventLog) => ({ is: hasOldSteps(eventLog) }));

/** Whether any time of the session means something. */
export function hasTimes(eventLog: EventLog): boolean {
  if (isSketched(eventLog)) return false;
  const [first] = eventLog.all;
  if (first === undefined || eventLog.first !== 0 || !isWritten(first)) return true;
  return !isUntimed(first) && (first.clock === null || !isOldUntimed(eventLog).is);
}

export const isTimed = (eventLog: EventLog, ...events: readonly RecordedEvent[]): boolean =>
  hasTimes(eventLog) && !events.some(isUntimed);

/** The time since the session began; empty for an event that has none. */
export const describeTime = (eventLog: EventLog, event: RecordedEvent): string =>
  isTimed(eventLog, event) ? elapsed(event.at - eventLog.first, 1) : "";
