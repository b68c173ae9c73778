/** The point of no return in the recording of a shortest story. A note of the lab stands before its step. */
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { detailOf, isLab, isLocal } from "../../../trace/typed.ts";

/** How that note begins. One before the last step has other words, because the broken property marks that step. */
export const noReturn = "Point of no return: after the next step";

const isStep = (event: RecordedEvent): boolean =>
  event.node === labLane
    ? isLab(event, "kill")
    : event.type === "receive" ||
      event.type === "lost" ||
      isLocal(event, "start", "action", "timer", "traitor");

/** `cause` begins a step of a node. */
export function isPointOfNoReturn(eventLog: EventLog, cause: RecordedEvent): boolean {
  const note = eventLog.lab.findLast((event) => event.id < cause.id && isLab(event, "note"));
  if (note === undefined || detailOf(note, "note").text?.startsWith(noReturn) !== true) return false;
  return eventLog.all.find((event) => event.id > note.id && isStep(event)) === cause;
}
