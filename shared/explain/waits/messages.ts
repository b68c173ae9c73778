/**
 * Divides the time of one message, from its send to its arrival. The hosts' own figures come first. Without them, only
 * what the lab's settings prove counts: a link takes at least its minimum latency.
 */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, fieldOf } from "../../events/typed.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { bands } from "../../trace/faults/bands.ts";
import { restingMs } from "../../simulation/waits.ts";
import { leftAt } from "../../trace/clients/requests.ts";
import { isByHandAt } from "../../trace/hand.ts";
import { eventOf } from "../causes/acts.ts";
import { ruleActingOn } from "../causes/message-rules.ts";
import { conditionAt, latencyOf, linkFaultAt, linkFaultFor, settingsOf } from "./links.ts";
import { Cursor, type Hop, type Reason, type Span } from "./spans.ts";
import {
  diskWaitOf,
  diskWaitsBefore,
  handPeriodsAt,
  isSimulated,
  pausesOf,
  stallsAt,
  unrecorded,
} from "./stalls.ts";

/** From a send or a reply until it has left its node. */
export function leave(eventLog: EventLog, cursor: Cursor, event: RecordedEvent): void {
  const { node, at } = event;
  const to = leftAt(event);
  const stalls = stallsAt(eventLog, node, { from: at, to }, diskWaitOf(eventLog, event));
  cursor.fill(to, stalls, unrecorded(eventLog, { kind: "disk", node }));
}

/** The time from the end of a node's process, if that came after an event of it. */
export function endAfter(eventLog: EventLog, node: string, at: number, send?: RecordedEvent): Span[] {
  const band = bands(eventLog).find(
    (each) => each.kind === "down" && each.node === node && (each.to ?? Infinity) > at,
  );
  if (band === undefined) return [];
  return [
    { kind: "missing", node, send, fault: eventOf(eventLog, band.event), from: band.from, to: Infinity },
  ];
}

/** `horizon`: until when to follow a message that has not arrived. What is certain to come is laid out beyond that. */
export function hopOfMessage(
  eventLog: EventLog,
  send: RecordedEvent,
  horizon: number,
  receive?: RecordedEvent,
): Hop {
  const arrival = receive ?? eventLog.receives(send.message!)[0];
  const lost = arrival === undefined ? eventLog.lost(send.message!) : undefined;
  const [node, peer] = [send.node, arrival?.node ?? send.peer ?? "another node"];
  const way = { node, peer, send };
  const cursor = new Cursor(send.at, arrival?.at ?? Infinity);
  const hop = { node: peer, events: [send, ...[arrival ?? lost ?? []].flat()], spans: cursor.spans };
  const missing = (): Reason => ({ kind: "missing", ...way });
  leave(eventLog, cursor, send);
  if (lost !== undefined && lost.at <= horizon) {
    cursor.fill(horizon, [], missing);
    return hop;
  }
  hold(eventLog, cursor, way, arrival?.at ?? Math.max(horizon, eventLog.last));
  const isAtRest = travel(eventLog, cursor, way, arrival);
  if (isAtRest && isSimulated(eventLog) && !isByHandAt(eventLog, send.at))
    cursor.add(restingMs, { kind: "link", ...way });
  const end = arrival?.at ?? horizon;
  const time = { from: cursor.at, to: end };
  // A real message waits in its sender's process until it is due.
  const waitsInSender = !isSimulated(eventLog) || cursor.spans.some(({ kind }) => kind === "slow-motion");
  const known = [
    ...handPeriodsAt(eventLog, node, peer),
    ...stallsAt(eventLog, peer, time, arrival && diskWaitsBefore(eventLog, arrival, time.from)),
    ...(waitsInSender ? pausesOf(eventLog, node) : []),
    ...(arrival === undefined ? [node, peer].flatMap((each) => endAfter(eventLog, each, send.at, send)) : []),
  ];
  const ordinary: Reason = isAtRest ? { kind: "link", ...way } : { kind: "disk", node: peer };
  cursor.fill(end, known, lost ? missing : unrecorded(eventLog, ordinary, { kind: "other", ...way }));
  return hop;
}

interface Way {
  readonly node: string;
  readonly peer: string;
  readonly send: RecordedEvent;
}

function hold(eventLog: EventLog, cursor: Cursor, way: Way, limit: number): void {
  const holdUntil = (end: number, fault: RecordedEvent) =>
    cursor.add(Math.min(end, limit) - cursor.at, { kind: "held", ...way, fault, since: fault.at });
  const rule = ruleActingOn(eventLog, way.send, ["hold"]);
  if (rule !== undefined) holdUntil(rule.until, rule.event);
  for (let link = linkFaultAt(eventLog, way.send, cursor.at); settingsOf(link?.change)["clogged"] === true;) {
    holdUntil(link!.until, link!.change);
    link = link!.until < limit ? linkFaultAt(eventLog, way.send, link!.until + 0.001) : undefined;
  }
}

/** Returns whether nothing is known of the link's own latency. */
function travel(eventLog: EventLog, cursor: Cursor, way: Way, arrival: RecordedEvent | undefined): boolean {
  const [{ send }, at] = [way, cursor.at];
  const { zone, slowMotion, link } = fieldOf(send, "waited") ?? {};
  const least = latencyOf(settingsOf(linkFaultAt(eventLog, send, at)?.change)).least;
  const linkMs = fieldOf(arrival, "waited")?.link ?? link ?? least;
  const rule = ruleActingOn(eventLog, send, ["delay"])?.event;
  if (zone) cursor.add(zone, { kind: "zone", ...way, fault: conditionAt(eventLog, "zone", at) });
  if (slowMotion)
    cursor.add(slowMotion, { kind: "slow-motion", ...way, fault: conditionAt(eventLog, "slow-motion", at) });
  if (rule) cursor.add(detailOf(rule, "rule").by, { kind: "link", ...way, fault: rule });
  if (linkMs) cursor.add(linkMs, { kind: "link", ...way, fault: linkFaultFor(eventLog, send, at, linkMs) });
  return linkMs === 0;
}
