/**
 * Explains the time in which a strong request waited for a leader. Its own path shows that time as one part. Here the
 * path goes on through the messages that name no request: those that formed the group, elected the leader, and made it
 * known to the request's node.
 *
 * To form the group, the request's node sends a hello to the first node by name. That node needs a response from every
 * other one, and then announces the charter (../../strong/bootstrap.ts).
 */
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, fieldOf } from "../../../../events/typed.ts";
import { deadlineOf, delaysOn } from "../../../../explain/causes/delays.ts";
import { silenceOf } from "../../../../explain/causes/undelivered.ts";
import type { Sentence } from "../../../../explain/claims/sentence.ts";
import type { Inquiry } from "../../../../explain/explanation.ts";
import { hopOfMessage } from "../../../../explain/waits/messages.ts";
import { contiguous, type Exchange, exchangeOf, pathTo, type Wait } from "../../../../explain/waits/paths.ts";
import {
  clippedPath,
  type Hop,
  msOf,
  type Path,
  type Span,
  spansOf,
} from "../../../../explain/waits/spans.ts";
import { asNodeId } from "../../../../ids.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import type { StrongFlow } from "../raft/flow.ts";
import { blames, lossesOn } from "./raft-delays.ts";
import { isOfRaft } from "./raft-messages.ts";

const hello = "RAFT_HELLO";

/** The faults that kept the request's node without a leader for too long. `own`: the request's path. */
export function lateLeader(inquiry: Inquiry, flow: StrongFlow, own: Path, end: RecordedEvent): Sentence[] {
  const [{ eventLog }, { began }] = [inquiry, flow];
  const first = awaitedFounder(eventLog, began, end);
  if (first === undefined) {
    const hasWaited = spansOf(own).some(({ kind }) => kind === "leader");
    const hops = hasWaited ? own.flatMap((hop) => throughElection(inquiry, flow, hop)) : [];
    return faultsOn(inquiry, began, contiguous(hops, -Infinity), end);
  }
  const wait = leaderWait(inquiry, flow, end.at);
  const announced = hellosOf(eventLog, first, end).find(
    (each) => each.peer === began.node && each.at >= began.at && fieldOf(each, "charter") !== null,
  );
  if (announced !== undefined)
    return faultsOn(
      inquiry,
      began,
      [...pathTo(inquiry, wait, announced), hopOfMessage(eventLog, announced, end.at)],
      end,
    );
  return openHellos(inquiry, began, first, end)
    .map((question) => silenceOf(inquiry, question, end, { name: [hello] }, wait))
    .filter((reasons) => blames(inquiry, reasons))
    .flat();
}

/** Empty if the path would have been too late without any fault. */
function faultsOn(inquiry: Inquiry, began: RecordedEvent, whole: Path, end: RecordedEvent): Sentence[] {
  const isDueToFault = ({ kind, fault }: Span): boolean =>
    fault === undefined ? kind === "missing" : kind !== "slow-motion" && fault.at <= end.at;
  // A timer's time is never named as a cause.
  const path = whole.map((hop) => ({
    ...hop,
    spans: hop.spans.map((span): Span => (isDueToFault(span) ? span : { ...span, kind: "timer" })),
  }));
  const [spans, deadline] = [spansOf(path), deadlineOf(end)];
  if ((spans[0]?.from ?? deadline) + msOf(spans.filter(({ kind }) => kind === "timer")) >= deadline)
    return [];
  return [...lossesOn(inquiry, path, began, end).flat(), ...delaysOn(inquiry, path, deadline)];
}

const knowsLeader = (role: RecordedEvent): boolean => detailOf(role, "raft-role").leader != null;

/** Replaces a wait for a leader by the path to the event at which its node came to know one. */
function throughElection(inquiry: Inquiry, flow: StrongFlow, hop: Hop): Path {
  const { eventLog } = inquiry;
  const wait = hop.spans.find(({ kind }) => kind === "leader");
  if (wait === undefined) return [hop];
  const [from, to] = [hop.spans[0]!.from, hop.spans.at(-1)!.to];
  const roles = eventLog
    .lane(asNodeId(wait.node))
    .filter((each) => detailOf(each, "raft-role").group === flow.group);
  const lacking = roles.findLastIndex((each) => each.at <= to && !knowsLeader(each));
  const known = roles.slice(lacking + 1).find(knowsLeader);
  if (known === undefined || known.at <= from) return [hop];
  const way = pathTo(inquiry, leaderWait(inquiry, flow, known.at), known);
  return [...clippedPath(way, from), ...clippedPath([hop], known.at)];
}

/** A step that a timer caused follows from the latest of these events at its node. */
const isMilestone = (event: RecordedEvent, group: number): boolean =>
  event.name === hello
    ? event.type === "receive" && fieldOf(event, "charter") === null
    : event.name === "raft-charter" || detailOf(event, "raft-role").group === group;

function leaderWait(inquiry: Inquiry, { began, group }: StrongFlow, until: number): Wait {
  const { eventLog } = inquiry;
  const events = eventLog.lanes
    .flatMap((node) => eventLog.lane(node).slice(...eventLog.span(node, began.at, until)))
    .filter((each) => isMilestone(each, group))
    .sort(timeOrder);
  // A hello is repeated until it has a response.
  const awaitedAt = (end: RecordedEvent): Exchange | undefined => {
    if (end.name !== hello || fieldOf(end, "charter") !== null) return undefined;
    const earlier = questionsOf(inquiry, end.node, began, end).findLast(({ peer }) => peer === end.peer);
    return earlier && isOpenAt(eventLog, earlier, end) ? exchangeOfHello(eventLog, earlier) : undefined;
  };
  return {
    since: began,
    events,
    isPart: isOfRaft,
    awaitedAt,
    reasonFor: (_, { node }) => ({ kind: "timer", node }),
  };
}

/** The hellos that a node has sent before an event. */
const hellosOf = (eventLog: EventLog, node: string, end: RecordedEvent): RecordedEvent[] =>
  eventLog
    .lane(asNodeId(node))
    .filter(({ type, name, at }) => type === "send" && name === hello && at < end.at);

/** The hellos between two events that are not responses. */
const questionsOf = (
  inquiry: Inquiry,
  node: string,
  from: RecordedEvent,
  to: RecordedEvent,
): RecordedEvent[] =>
  hellosOf(inquiry.eventLog, node, to).filter(
    (send) => send.at >= from.at && inquiry.triggerOf(send)?.peer !== send.peer,
  );

const isOpenAt = (eventLog: EventLog, question: RecordedEvent, { at }: RecordedEvent): boolean =>
  (exchangeOfHello(eventLog, question).end?.at ?? Infinity) >= at;

const exchangeOfHello = (eventLog: EventLog, question: RecordedEvent): Exchange =>
  exchangeOf(eventLog, question, ({ name }) => name === hello);

/** The node that had to form the group, if the request's node still had no charter at `end`. */
function awaitedFounder(eventLog: EventLog, began: RecordedEvent, end: RecordedEvent): string | undefined {
  const own = hellosOf(eventLog, began.node, end).filter(({ life }) => life === began.life);
  const isFormed = eventLog
    .lane(began.node)
    .some(({ name, life, at }) => name === "raft-charter" && life === began.life && at <= end.at);
  if (isFormed || fieldOf(own.at(-1), "charter") !== null) return undefined;
  return [began.node, ...own.map(({ peer }) => peer!)].sort()[0];
}

/** For each node whose response the formation still needed at `end`, the first hello to it since the request began. */
function openHellos(
  inquiry: Inquiry,
  began: RecordedEvent,
  first: string,
  end: RecordedEvent,
): RecordedEvent[] {
  const poll = questionsOf(inquiry, first, began, end);
  // Each round asks only the nodes that have not responded.
  const silent = poll.filter(({ at }) => at === poll.at(-1)!.at);
  const byPeer =
    poll.length === 0
      ? [questionsOf(inquiry, began.node, began, end).filter(({ peer }) => peer === first)]
      : silent.map((last) => poll.filter(({ peer }) => peer === last.peer));
  return byPeer
    .filter((tries) => tries.every((send) => isOpenAt(inquiry.eventLog, send, end)))
    .flatMap((tries) => tries.slice(0, 1));
}
