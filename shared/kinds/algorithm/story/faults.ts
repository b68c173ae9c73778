/** The faults that only an algorithm has: traitors, crashes between two sends, and mistakes in handlers. */
import { memoise } from "../../../memoise.ts";
import type { Chosen } from "../../../pictures/story/chosen.ts";
import { detailOf, isLocal } from "../../../events/typed.ts";
import { localText } from "../trace/words.ts";
import { listOf } from "../../../trace/event-list.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { type EventLog, lowerBound, timeOrder } from "../../../trace/event-log.ts";
import type { TimedFault } from "../../../pictures/story/timed.ts";

const betrayalsIn = memoise((eventLog: EventLog) => listOf(eventLog, (event) => isLocal(event, "traitor")));

export const withAlgorithmFaults = (
  eventLog: EventLog,
  chosen: Chosen,
  faults: readonly TimedFault[],
): TimedFault[] => [
  ...faults.filter((each) => !isUsualNetwork(eventLog, each)).map((each) => withCause(eventLog, each)),
  ...traitors(eventLog, chosen),
];

/** The delays that a scenario gives to the links before its nodes start are no fault. */
function isUsualNetwork(eventLog: EventLog, { fault }: TimedFault): boolean {
  const { settings } = detailOf(eventLog.event(fault.event), "link");
  if (fault.kind !== "link" || settings === undefined || eventLog.wholeFrom !== null) return false;
  const isBeforeStart = eventLog.lanes.every(
    (node) => (eventLog.lane(node)[0]?.id ?? Infinity) > fault.event,
  );
  return isBeforeStart && Object.keys(settings).every((name) => name === "latency" || name === "reorder");
}

/** The last event of a node that has ended itself says why. */
function withCause(eventLog: EventLog, timed: TimedFault): TimedFault {
  const { fault, begin } = timed;
  if (fault.kind !== "down") return timed;
  const lane = eventLog.lane(fault.node);
  const end = lowerBound(lane, (event) => timeOrder(event, begin) <= 0);
  const last = lane.findLast((event, index) => index < end && event.type !== "lost");
  if (last === undefined || !isLocal(last, "crash", "error")) return timed;
  const text = last.name === "crash" ? localText(last)! : "crashed";
  return { ...timed, fault: { ...fault, text, cause: last.id } };
}

/** A node stays a traitor until its disk is wiped. */
function traitors(eventLog: EventLog, { from, to }: Chosen): TimedFault[] {
  const all = [...eventLog.lasting.filter((event) => isLocal(event, "traitor")), ...betrayalsIn(eventLog)()];
  const wipeAfter = (event: RecordedEvent) =>
    eventLog.lab.find((act) => detailOf(act, "wipe").node === event.node && timeOrder(event, act) < 0);
  const distinct = Map.groupBy(all, (event) => `${event.node} ${wipeAfter(event)?.id}`);
  return [...distinct.values()].flatMap(([first]) => {
    const [begin, wipe] = [first!, wipeAfter(first!)];
    if (begin.at > to || (wipe?.at ?? Infinity) < from) return [];
    const fault = {
      kind: "traitor",
      node: begin.node,
      event: begin.id,
      cause: begin.id,
      text: "traitor",
    } as const;
    return [{ fault, begin, end: wipe === undefined || wipe.at > to ? null : wipe }];
  });
}
