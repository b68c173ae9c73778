/**
 * Finds the step of a node that an event belongs to. A node receives a message, stores a value and acknowledges it in
 * one step. The events of a step follow each other in their lane and have the same time.
 */
import { labLane, type RecordedEvent } from "../../trace/event.ts";
import { type History, lowerBound, programOrder } from "../../trace/history.ts";
import { isExtraEnd } from "../../trace/imported.ts";
import { stepEventOf } from "../../trace/traces.ts";
import { isEffect, runsAlgorithm } from "../../kinds/algorithm/trace/session.ts";
import { beginsProgramStep, runsProgram } from "../../kinds/program/trace/session.ts";
import { beginsSystemStep, runsSystem } from "../../kinds/system/trace/session.ts";

/** Events that no other event of the same step comes before. */
const beginners: ReadonlySet<string> = new Set([
  "request",
  "raft-request",
  "start",
  "event",
  "minted",
  "broadcast",
  "TELL",
  "snapshot-cut",
]);

/** A repair may store a thousand keys in one step. Its events beyond this number are not looked at. */
const eventsMax = 2_000;

/** Whether the session is the log of another program. Nothing is known about its steps. */
export const isForeign = ({ lab, opening }: History): boolean =>
  lab.length === 0 && opening?.lanes[labLane] === undefined;

const beginsUsually = (event: RecordedEvent, before: RecordedEvent): boolean =>
  event.type === "receive" ||
  beginners.has(event.name) ||
  event.at !== before.at ||
  event.life !== before.life;

const beginsInAlgorithm = (event: RecordedEvent): boolean => !isEffect(event);

/** An event of another program, with the further messages that it sends. */
function writtenStepOf(history: History, event: RecordedEvent): readonly RecordedEvent[] {
  if (isExtraEnd(event) && event.type === "receive") return [event];
  const [lane, first] = [history.lane(event.node), stepEventOf(history, event)];
  const start = lowerBound(lane, (other) => programOrder(other, first) < 0);
  let end = start + 1;
  while (lane[end]?.type === "send" && isExtraEnd(lane[end]!)) end += 1;
  return lane.slice(start, end);
}

/** The events of the step in program order. Losses are left out, because they happen in the network. */
export function stepOf(history: History, event: RecordedEvent): readonly RecordedEvent[] {
  if (isForeign(history)) return writtenStepOf(history, event);
  const lane = history.lane(event.node);
  const begins = runsAlgorithm(history)
    ? beginsInAlgorithm
    : runsProgram(history)
      ? beginsProgramStep
      : runsSystem(history)
        ? beginsSystemStep
        : beginsUsually;
  const place = lowerBound(lane, (other) => programOrder(other, event) < 0);
  const [before, after] = [[event], [event]];
  for (let index = place - 1; index >= 0 && before.length < eventsMax; index--) {
    if (lane[index]!.type === "lost") continue;
    if (begins(before.at(-1)!, lane[index]!)) break;
    before.push(lane[index]!);
  }
  for (let index = place + 1; index < lane.length && after.length < eventsMax; index++) {
    if (lane[index]!.type === "lost") continue;
    if (begins(lane[index]!, after.at(-1)!)) break;
    after.push(lane[index]!);
  }
  return [...before.toReversed(), ...after.slice(1)];
}
