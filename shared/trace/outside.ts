/**
 * What the lab knows of nodes that it sees only from outside, and where it has missed their traffic. A chain of delivered
 * bytes may carry nothing, but without such a chain nothing can have passed, unless the lab was blind.
 */
import type { TimeMs } from "../ids.ts";
import { memoise } from "../memoise.ts";
import { bands } from "./faults/bands.ts";
import { listOf } from "./event-list.ts";
import type { RecordedEvent, TraceEvent } from "../events/event.ts";
import { type EventLog, timeOrder } from "./event-log.ts";
import { detailOf, fieldOf, isLocal } from "../events/typed.ts";

export const isHeartbeat = ({ op, message }: RecordedEvent): boolean =>
  op === "membership" && message !== undefined;

/** Whether a cut or a pause kept the bytes of this send waiting. */
export const isHeld = (event: TraceEvent): boolean =>
  event.type === "send" && fieldOf(event, "held") === true && fieldOf(event, "bytes") !== undefined;

export const bytesOf = (event: RecordedEvent): number => fieldOf(event, "bytes") ?? 0;

/** A line of a server's log that the system file has not chosen. It is listed, but not drawn. */
export const isPlainLine = (event: Partial<Pick<RecordedEvent, "name" | "detail">>): boolean =>
  event.name === "log" && fieldOf(event, "process") !== undefined && fieldOf(event, "note") === undefined;

/** Log lines and samples of a role reach the lab late, so they are never causes. */
export const isObservation = (event: RecordedEvent): boolean => isLocal(event, "log", "role");

export const isWarning = (event: TraceEvent): boolean => isLocal(event, "misbehaved", "limited");

/** Returns the events of one kind in the order of time, with those from before the part that is held. */
export function lastingList(
  isWanted: (event: RecordedEvent) => boolean,
): (eventLog: EventLog) => readonly RecordedEvent[] {
  const listIn = memoise((eventLog: EventLog) => listOf(eventLog, isWanted));
  return (eventLog) => {
    const earlier = eventLog.lasting.filter((event) => isWanted(event) && !eventLog.event(event.id));
    const own = listIn(eventLog)();
    return earlier.length === 0 ? own : [...earlier, ...own].sort(timeOrder);
  };
}

const blindReasons: ReadonlyMap<string | undefined, string> = new Map([
  ["bypass", "some traffic bypasses the lab"],
  ["unknown-sender", "the sender of some bytes is unknown"],
  ["messages", "the recording lacks some messages"],
  ["excerpt", "this page has only a part of the run"],
]);

const reasonOf = (event: TraceEvent) =>
  blindReasons.get(detailOf(event, "misbehaved").kind ?? detailOf(event, "limited").what);

/** Whether the event says that the lab has missed traffic between nodes. */
export const isBlindSpot = (event: TraceEvent): boolean => isWarning(event) && reasonOf(event) !== undefined;

/** The lab may search so long for a sender before it warns. */
const lookUpMs = 1_000;

const blindSpotsIn = lastingList(isBlindSpot);

/** The lab stops the bytes of an unknown sender while any link into their target is cut. */
const stopsUnknown = (eventLog: EventLog, from: TimeMs, to: TimeMs): boolean =>
  bands(eventLog).some(
    (band) =>
      band.kind === "partition" &&
      band.from <= from &&
      to <= (band.to ?? Infinity) &&
      eventLog.lanes.every((node) => band.cut.some((link) => link.endsWith(`>${node}`))),
  );

/**
 * Why the recorded bytes between two moments may not be all, as a clause; null when they are. A bypass counts for the
 * whole session, because the lab finds it late and reports it once. An unknown sender counts from its first bytes on.
 */
export function blindnessOf(eventLog: EventLog, from = -Infinity, to = Infinity): string | null {
  const all = blindSpotsIn(eventLog);
  const found = all.find((event, index) => {
    if (detailOf(event, "misbehaved").kind === "bypass") return true;
    if (event.name === "misbehaved") return event.at <= to + lookUpMs && !stopsUnknown(eventLog, from, to);
    const { what } = detailOf(event, "limited");
    const end = all.slice(index).find((each) => fieldOf(each, "isOver") && fieldOf(each, "what") === what);
    return event !== end && event.at <= to && (end?.at ?? Infinity) >= from;
  });
  return found === undefined ? null : reasonOf(found)!;
}

/** Whether a page has left out operations before this moment. A recording has them all. */
export const lacksOperations = (eventLog: EventLog, until: TimeMs): boolean =>
  blindSpotsIn(eventLog).some((each) => each.at <= until && detailOf(each, "limited").what === "excerpt");

/** How to read a cone of real servers. It is said wherever one is shown. */
export function coneCaveat(eventLog: EventLog): string {
  const blindness = blindnessOf(eventLog);
  const limit =
    blindness === null
      ? "Information that clients carry from node to node is not counted."
      : `A node may know more than that, because ${blindness}.`;
  return `The lab sees only bytes between nodes. A chain of them means “could have known”, not “knew”. ${limit}`;
}
