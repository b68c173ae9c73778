/**
 * The critical path of a store's request. With a reply in time, it leads back from that reply. Otherwise it leads to the
 * response that would have completed the quorum, which came too late or never.
 */
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, fieldOf } from "../../../../events/typed.ts";
import type { TracedPath } from "../../../../explain/causes/question.ts";
import type { Inquiry } from "../../../../explain/explanation.ts";
import { replyTo } from "../../../../explain/waits/client.ts";
import { hopOfMessage, leave } from "../../../../explain/waits/messages.ts";
import {
  contiguous,
  type Exchange,
  exchangeOf,
  hopAt,
  pathOfExchange,
  pathTo,
  type Wait,
} from "../../../../explain/waits/paths.ts";
import { Cursor, type Hop, type Path, type Reason, spansOf } from "../../../../explain/waits/spans.ts";
import { isSimulated } from "../../../../explain/waits/stalls.ts";
import { beginsStrong, requestOf } from "../../../../trace/clients/requests.ts";
import { firstOfLab, isJoined } from "../../../../trace/cluster.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import { eventsOfRequest } from "../../../../trace/search/subjects.ts";
import { flowOf, type Leg, type RequestFlow, storesWrite } from "../flow.ts";
import { type StrongFlow, strongFlowOf } from "../raft/flow.ts";
import { pathAfterLoss } from "./catching-up.ts";
import { isOfRaft, raftResponsesTo } from "./raft-messages.ts";
import { roundTripsOf } from "./round-trips.ts";

export const responseNames = ["REPLICATE_ACK", "READ_REPLY", "FORWARD_REPLY", "STALE"];

export function eventualWait(eventLog: EventLog, flow: RequestFlow, lead?: Path): Wait {
  const { began, request, legs } = flow;
  return {
    since: began,
    lead,
    events: eventsOfRequest(eventLog, request),
    isPart: (receive) => receive.request === request,
    awaitedAt({ node, at }) {
      const leg = legs.findLast(
        ({ from, sentAt, answeredAt }) => from === node && sentAt < at && (answeredAt ?? Infinity) >= at,
      );
      return leg && exchangeOfLeg(eventLog, flow, leg);
    },
    reasonFor: (_, { node }) => (isSimulated(eventLog) ? { kind: "timer", node } : undefined),
  };
}

const exchangeOfLeg = (eventLog: EventLog, flow: RequestFlow, { sent }: Leg): Exchange =>
  exchangeOf(
    eventLog,
    eventLog.event(sent)!,
    ({ name, request }) => request === flow.request && responseNames.includes(name),
  );

function lostBefore(
  eventLog: EventLog,
  events: readonly RecordedEvent[],
  end: RecordedEvent,
): RecordedEvent | undefined {
  const lost = events.findLast(({ type, at }) => type === "lost" && at <= end.at);
  return lost?.message && eventLog.send(lost.message);
}

export function strongWait(eventLog: EventLog, { began, steps, group }: StrongFlow, lead?: Path): Wait {
  const own = eventsOfRequest(eventLog, requestOf(began)!);
  const events = [...new Set([...own, ...steps.flatMap(({ first, last }) => [first, last ?? first])])].sort(
    timeOrder,
  );
  const reasonFor = (from: RecordedEvent, end: RecordedEvent): Reason | undefined => {
    if (lacksLeader(eventLog, end.node, group, from.at, end.at)) return { kind: "leader", node: end.node };
    const send = lostBefore(eventLog, events, end);
    if (send !== undefined && send.at >= from.at)
      return { kind: "missing", node: send.node, peer: send.peer, send };
    return isSimulated(eventLog) || end.name === "HEARTBEAT" ? { kind: "timer", node: end.node } : undefined;
  };
  return {
    since: began,
    lead,
    events,
    isPart: isOfRaft,
    reasonFor,
  };
}

/** Whether the node knew no leader at the first time, or has lost it until the second. */
function lacksLeader(
  eventLog: EventLog,
  node: RecordedEvent["node"],
  group: number,
  from: number,
  to: number,
): boolean {
  const roles = eventLog
    .lane(node)
    .filter((each) => each.at <= to && detailOf(each, "raft-role").group === group);
  const first = roles.findLastIndex(({ at }) => at <= from);
  if (first === -1 && !eventLog.isPart) return true;
  return roles
    .slice(Math.max(0, first))
    .some((each) => (detailOf(each, "raft-role").leader ?? null) === null);
}

function leaving(eventLog: EventLog, reply: RecordedEvent): Hop {
  const cursor = new Cursor(reply.at, Infinity);
  leave(eventLog, cursor, reply);
  return { node: reply.node, events: [reply], spans: cursor.spans };
}

/** `until`: when the client stopped waiting. */
export function pathOfRequest(inquiry: Inquiry, began: RecordedEvent, lead: Path, until: number): TracedPath {
  const [{ eventLog }, request] = [inquiry, requestOf(began)!];
  const reply = replyTo(eventLog, began);
  if (isJoined(eventLog)) return { path: [...lead, ...roundTripsOf(inquiry, began, reply, until)] };
  const flow = beginsStrong(began) ? strongFlowOf(eventLog, request) : flowOf(eventLog, request);
  if (flow === null) return { path: [...lead, hopAt(eventLog, began, reply ?? until)] };
  const wait = "steps" in flow ? strongWait(eventLog, flow, lead) : eventualWait(eventLog, flow, lead);
  const isStored =
    began.op !== "get" && wait.events!.some((each) => storesWrite(each) || each.name === "raft-commit");
  const done = `${isStored ? "stored" : "responded"}, but too late`;
  const isGivenUp =
    reply === undefined ||
    isTimeout(inquiry, reply, wait) ||
    (fieldOf(reply, "ok") !== true && reply.at > until);
  const end = Math.min(until, reply?.at ?? until);
  const stalled = "steps" in flow ? pathAfterLoss(inquiry, flow, wait, isGivenUp ? end : reply) : undefined;
  if (!isGivenUp)
    return {
      path: [...(stalled?.path ?? pathTo(inquiry, wait, reply)), leaving(eventLog, reply)],
      note: fieldOf(reply, "ok") ? done : undefined,
    };
  const { path, isComplete } =
    stalled ??
    ("steps" in flow
      ? missingOfStrong(inquiry, flow, wait, end)
      : missingOf(inquiry, flow, wait, began, end));
  return { path, note: isComplete ? done : undefined };
}

/** Raft reports a write that cannot have had an effect as "quorum_not_met", also when its time has run out. */
function isTimeout(inquiry: Inquiry, reply: RecordedEvent, { since }: Wait): boolean {
  const { error } = detailOf(reply, "reply", "raft-reply");
  return (
    error === "timed_out" ||
    (error === "quorum_not_met" && beginsStrong(since) && inquiry.triggerOf(reply) === undefined)
  );
}

interface Candidate {
  readonly path: Path;
  /** Its last response has arrived. */
  readonly isComplete: boolean;
}

const endOf = ({ path, isComplete }: Candidate): number =>
  isComplete ? (spansOf(path).at(-1)?.to ?? 0) : Number.MAX_VALUE;

/** The one that would have completed a quorum which lacked so many responses. */
const completing = (candidates: readonly Candidate[], lacking: number): Candidate | undefined =>
  candidates
    .toSorted((a, b) => endOf(a) - endOf(b))
    .slice(0, lacking)
    .at(-1);

function followed(inquiry: Inquiry, wait: Wait, exchange: Exchange, end: number): Candidate {
  return { path: pathOfExchange(inquiry, wait, exchange, end), isComplete: exchange.end !== undefined };
}

/** Whether a node that the request was forwarded to has sent this reply because its quorum was complete. */
export function hasQuorum(inquiry: Inquiry, response: RecordedEvent | undefined): boolean {
  // A write that has read first may be refused right after a read's reply.
  if (response !== undefined && fieldOf(response, "error") === "quorum_not_met") return false;
  const trigger = response && inquiry.triggerOf(response);
  return (
    trigger?.request === response?.request && ["REPLICATE_ACK", "READ_REPLY"].includes(trigger?.name ?? "")
  );
}

/** The questions of the node that got the request at `from` which had no response at `end`. Of repeated ones, the first counts. */
export function openLegsOf({ legs }: RequestFlow, from: RecordedEvent, end: number): Leg[] {
  const own = legs.filter(
    (leg) => leg.from === from.node && leg.kind !== "repair" && leg.sent > from.id && leg.sentAt < end,
  );
  return [...Map.groupBy(own, ({ to }) => to).values()].flatMap((tries) => {
    const open = tries.filter(({ answeredAt }) => (answeredAt ?? Infinity) >= end);
    return open.includes(tries.at(-1)!) ? (open.find(({ answered }) => answered !== null) ?? open[0]!) : [];
  });
}

/** How many of the `open` questions had to be answered to complete the quorum. */
export function lackingOf(
  eventLog: EventLog,
  { op, began, owners }: RequestFlow,
  open: readonly Leg[],
): number {
  const letter = op === "get" ? "r" : "w";
  const wanted =
    detailOf(began, "request").options?.[letter] ?? detailOf(firstOfLab(eventLog), "cluster")[letter];
  const owed = open.filter(({ kind }) => kind === "copy" || kind === "read").length;
  return typeof wanted === "number" && owed > 0 ? Math.max(1, wanted - (owners.length - owed)) : 1;
}

/** `decidedAt`: when the node that got the request at `from` gave up. */
function missingOf(
  inquiry: Inquiry,
  flow: RequestFlow,
  wait: Wait,
  from: RecordedEvent,
  end: number,
  decidedAt = end,
): Candidate {
  const { eventLog } = inquiry;
  const open = openLegsOf(flow, from, decidedAt);
  const candidates = open.map((leg) => {
    const exchange = exchangeOfLeg(eventLog, flow, leg);
    const { arrival, response } = exchange;
    const respondedAt = Math.min(end, response?.at ?? end);
    const waitsToo =
      leg.kind === "forward" &&
      arrival &&
      !hasQuorum(inquiry, response) &&
      openLegsOf(flow, arrival, respondedAt).length > 0;
    if (!waitsToo) return followed(inquiry, wait, exchange, end);
    const inner = missingOf(inquiry, flow, wait, arrival, end, respondedAt);
    if (response === undefined || endOf(inner) >= end) return inner;
    // The coordinator had given up, and its error was still on its way.
    return { ...inner, path: contiguous([...inner.path, hopOfMessage(eventLog, response, end)], -Infinity) };
  });
  const lacking = lackingOf(eventLog, flow, open);
  const last =
    eventsOfRequest(eventLog, flow.request).findLast((each) => each.node === from.node && each.at <= end) ??
    from;
  return completing(candidates, lacking) ?? waitingFrom(inquiry, wait, last, end);
}

function waitingFrom(inquiry: Inquiry, wait: Wait, last: RecordedEvent, end: number): Candidate {
  const reason = wait.reasonFor?.(last, { ...last, at: end });
  return {
    path: [...pathTo(inquiry, wait, last), hopAt(inquiry.eventLog, last, end, reason)],
    isComplete: false,
  };
}

function missingOfStrong(inquiry: Inquiry, { began, steps }: StrongFlow, wait: Wait, end: number): Candidate {
  const { eventLog } = inquiry;
  const commit = wait.events!.find(({ name, node }) => name === "raft-commit" && node === began.node);
  if (commit !== undefined) return { path: pathTo(inquiry, wait, commit), isComplete: true };
  const late = steps.filter(({ first, last }) => first.type === "send" && (last?.at ?? Infinity) >= end);
  // The request is followed as far as it came, also after its timeout.
  const rounds = late.filter(({ first }) => first.name === "APPEND" || first.name === "HEARTBEAT");
  const open = rounds.length > 0 ? rounds : late;
  const candidates = open.map(({ first }) => {
    const exchange = exchangeOf(eventLog, first, ({ name }) => raftResponsesTo(first).includes(name));
    return followed(inquiry, wait, exchange, end);
  });
  const last = wait.events!.findLast(({ at, type }) => at < end && type !== "lost") ?? began;
  return { ...(completing(candidates, 1) ?? waitingFrom(inquiry, wait, last, end)), isComplete: false };
}
