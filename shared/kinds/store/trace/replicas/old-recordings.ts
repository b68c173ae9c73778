/**
 * What recordings of 0.6.0 and earlier leave out of their reports, inferred from the events around them: the versions
 * after a handover, and the reason of a change.
 */
import type { RecordedEvent } from "../../../../events/event.ts";
import { type EventLog, lowerBound, programOrder, timeOrder } from "../../../../trace/event-log.ts";
import { detailOf } from "../../../../events/typed.ts";
import { type Holding, isSeen, partsOf } from "./contexts.ts";
import type { Reason } from "./reports.ts";

/** A node reports the effect of a message right after receiving it, so only this many events are examined. */
const lookedAtMax = 4;

const reasons: ReadonlyMap<string | undefined, Reason> = new Map([
  ["HINTS", "hinted handoff"],
  ["REPAIR", "anti-entropy"],
  ["REPAIRED", "anti-entropy"],
]);

/** A node stores a version in the step in which it receives it, so its last message tells what brought it. */
export function inferReason(event: RecordedEvent, received: RecordedEvent | undefined): Reason {
  const { request } = event;
  if (request === undefined) return reasons.get(received?.name) ?? "merge";
  return received?.request === request && received.op === "get" && !writesVersion(event)
    ? "read repair"
    : "merge";
}

/** A write that reads first also follows a read's reply. Its dot is the event itself. */
function writesVersion(event: RecordedEvent): boolean {
  const { dot } = detailOf(event, "stored");
  if (dot === undefined) return false;
  const [actor, counter] = partsOf(dot);
  return actor.startsWith(event.node) && counter === event.clock?.[event.node];
}

/** The oldest sessions give only the new version and the number of all. Then that many of the newest count. */
export function inferStored(event: RecordedEvent, before: readonly string[]): readonly string[] {
  const { dot, siblings = 1 } = detailOf(event, "stored");
  return dot === undefined
    ? before
    : [...before.filter((each) => each !== dot), dot].slice(-Math.max(1, siblings));
}

/**
 * The sender gave what it held when it sent the message. `known`: the events of the key. `ofSender`: what the sender has
 * held, oldest first. Null when that does not tell.
 */
export function inferHandover(
  { eventLog, known }: { readonly eventLog: EventLog; readonly known: readonly RecordedEvent[] },
  handover: RecordedEvent,
  own: Holding,
  ofSender: readonly (Holding & { readonly event: RecordedEvent })[],
): Holding | null {
  const sent = sendOf(eventLog, known, handover);
  const given = ofSender.findLast(({ dots, event }) =>
    sent === undefined ? dots.length > 0 : timeOrder(event, sent) < 0,
  );
  if (given === undefined) return null;
  const kept = own.dots.filter((dot) => given.dots.includes(dot) || !isSeen(dot, given.context));
  return {
    dots: [...kept, ...given.dots.filter((dot) => !isSeen(dot, own.context))],
    context: given.context,
  };
}

function sendOf(
  eventLog: EventLog,
  known: readonly RecordedEvent[],
  handover: RecordedEvent,
): RecordedEvent | undefined {
  const isReceived = (event: RecordedEvent) =>
    event.name === "HANDOVER" &&
    event.type === "receive" &&
    event.node === handover.node &&
    programOrder(event, handover) < 0;
  const lane = eventLog.lane(handover.node);
  const place = lowerBound(lane, (event) => programOrder(event, handover) < 0);
  // Both ends may be known without the events around them.
  const received =
    lane.slice(Math.max(0, place - lookedAtMax), place).findLast(isReceived) ?? known.findLast(isReceived);
  const message = received?.message;
  if (message === undefined) return undefined;
  return eventLog.send(message) ?? known.find((event) => event.type === "send" && event.message === message);
}
