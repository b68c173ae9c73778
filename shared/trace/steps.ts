/**
 * Finds the step of a node that an event belongs to. A node receives a message, stores a value and acknowledges it in
 * one step. The events of a step follow each other in their lane and have the same time.
 */
import { readerOf } from "../kinds/readers.ts";
import { labLane, type RecordedEvent } from "../events/event.ts";
import { type EventLog, lowerBound, programOrder } from "./event-log.ts";
import { isExtraEnd } from "./imported/imported.ts";
import { stepEventOf } from "./imported/traces.ts";

/** A repair may store a thousand keys in one step. Its events beyond this number are not looked at. */
const eventsMax = 2_000;

/** Whether the session is the log of another program. Nothing is known about its steps. */
export const isForeign = ({ lab, opening }: EventLog): boolean =>
  lab.length === 0 && opening?.lanes[labLane] === undefined;

/** An event of another program, with the further messages that it sends. */
function writtenStepOf(eventLog: EventLog, event: RecordedEvent): readonly RecordedEvent[] {
  if (isExtraEnd(event) && event.type === "receive") return [event];
  const [lane, first] = [eventLog.lane(event.node), stepEventOf(eventLog, event)];
  const start = lowerBound(lane, (other) => programOrder(other, first) < 0);
  let end = start + 1;
  while (lane[end]?.type === "send" && isExtraEnd(lane[end]!)) end += 1;
  return lane.slice(start, end);
}

/** The events of the step in program order. Losses are left out, because they happen in the network. */
export function stepOf(eventLog: EventLog, event: RecordedEvent): readonly RecordedEvent[] {
  if (isForeign(eventLog)) return writtenStepOf(eventLog, event);
  const lane = eventLog.lane(event.node);
  const reader = readerOf(eventLog);
  const place = lowerBound(lane, (other) => programOrder(other, event) < 0);
  const [before, after] = [[event], [event]];
  for (let index = place - 1; index >= 0 && before.length < eventsMax; index--) {
    if (lane[index]!.type === "lost") continue;
    if (reader.beginsStep(before.at(-1)!, lane[index]!)) break;
    before.push(lane[index]!);
  }
  for (let index = place + 1; index < lane.length && after.length < eventsMax; index++) {
    if (lane[index]!.type === "lost") continue;
    if (reader.beginsStep(lane[index]!, after.at(-1)!)) break;
    after.push(lane[index]!);
  }
  return [...before.toReversed(), ...after.slice(1)];
}
