/** Whether the time of an event was measured. Sketches and logs without times only have an order. */
import { memoise } from "../memoise.ts";
import { elapsed } from "../text/time.ts";
import type { RecordedEvent } from "./event.ts";
import type { History } from "./history.ts";
import { isUntimed, isWritten } from "./imported.ts";
import { isSketched } from "./sketched.ts";

const oldStepMs = 10;
const examinedMax = 40;

/** Older imports of a log without times put each event 10 ms behind its latest cause, and did not note that. */
function hasOldSteps(history: History): boolean {
  const lanes = new Map<string, number>();
  return history.all.slice(0, examinedMax).every(({ node, type, message, at }) => {
    const sent = type === "receive" ? history.send(message!)?.at : undefined;
    const cause = Math.max(lanes.get(node) ?? -oldStepMs, sent ?? -oldStepMs);
    lanes.set(node, at);
    return at === cause + oldStepMs;
  });
}

const isOldUntimed = memoise((history: History) => ({ is: hasOldSteps(history) }));

/** Whether any time of the session means something. */
export function hasTimes(history: History): boolean {
  if (isSketched(history)) return false;
  const [first] = history.all;
  if (first === undefined || history.first !== 0 || !isWritten(first)) return true;
  return !isUntimed(first) && (first.clock === null || !isOldUntimed(history).is);
}

export const isTimed = (history: History, ...events: readonly RecordedEvent[]): boolean =>
  hasTimes(history) && !events.some(isUntimed);

/** The time since the session began; empty for an event that has none. */
export const describeTime = (history: History, event: RecordedEvent): string =>
  isTimed(history, event) ? elapsed(event.at - history.first, 1) : "";
