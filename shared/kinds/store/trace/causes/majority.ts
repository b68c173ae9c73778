/**
 * The search for what blocked a strong request. It needs a way to a leader, and the leader needs a majority. Heartbeats
 * and votes name no request, so the search goes by the links between these nodes and not by the request's own messages.
 */
import type { NodeId } from "../../../../ids.ts";
import { inOrder, type Inquiry, is, say } from "../../../../explain/explanation.ts";
import { deadlineOf, delaysOn } from "../../../../explain/causes/delays.ts";
import type { Path } from "../../../../explain/waits/spans.ts";
import { lateVotes, lossesOn, unnamed } from "./raft-delays.ts";
import { raftResponsesTo } from "./raft-messages.ts";
import { pathOfRequest, strongWait } from "./request-paths.ts";
import {
  namesFault,
  obstacleOn,
  obstacleSentences,
  silenceOf,
  stallOf,
} from "../../../../explain/causes/undelivered.ts";
import { claiming, type Sentence } from "../../../../explain/claims/sentence.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, fieldOf } from "../../../../events/typed.ts";
import type { StrongFlow } from "../raft/flow.ts";
import { lastOutageOf, unreadinessOf } from "./absence.ts";
import { nodeOf } from "../raft/state.ts";
import { keptByHand } from "../../../../explain/causes/by-hand.ts";
import { handPeriod, passedMs } from "../../../../trace/hand.ts";
import { groupSends, mayServe } from "../raft/need.ts";

/** The events of a node in one Raft group up to an event, over all its lives. */
export const pastOf = ({ eventLog }: Inquiry, { node, at }: RecordedEvent, group: number): RecordedEvent[] =>
  eventLog
    .lane(node)
    .filter((each) => each.at <= at && each.op === "consensus" && fieldOf(each, "group") === group);

/** What kept a node from talking with another one at all between two events. */
export function separationOf(
  inquiry: Inquiry,
  node: string,
  other: string,
  from: RecordedEvent,
  to: RecordedEvent,
): Sentence[] {
  const stall = stallOf(inquiry, other, from, to);
  if (stall.length > 0) return stall;
  const between = (sender: string, receiver: string) =>
    obstacleOn(inquiry.eventLog, { sender, receiver, from, to, fate: "late" });
  return obstacleSentences(inquiry, between(node, other) ?? between(other, node));
}

export function strongObstaclesOf(
  inquiry: Inquiry,
  flow: StrongFlow,
  reply: RecordedEvent,
  lead: Path = [],
): Sentence[] {
  const [{ began, group }, { node }] = [flow, flow.began];
  const past = pastOf(inquiry, { ...reply, node }, group);
  const role = past.findLast(({ name, life }) => name === "raft-role" && life === began.life);
  const silences = silencesOf(inquiry, flow, reply, lead);
  const kept = silences.some(({ byHand }) => byHand) ? [] : keptInGroup(inquiry, group, began, reply);
  // Beside the hand, only a fault that was directly in the way is to blame.
  const isByHand = [...silences, ...kept].some(({ byHand }) => byHand);
  const blockers =
    blockersOf(inquiry, past, began, reply)
      .take(isByHand ? 1 : Infinity)
      .find((each) => each.length > 0) ?? [];
  const path = isByHand ? [] : pathOfRequest(inquiry, began, lead, reply.at).path;
  const delays = delaysOn(inquiry, path, deadlineOf(reply));
  const known = [...blockers, ...delays, ...silences, ...kept];
  const losses = lossesOn(inquiry, path, began, reply)
    .filter((each) => unnamed(inquiry, known, each).length > 0)
    .flat();
  // If its own messages were in time, those of an election that it waited for were not.
  const isExplained = blockers.length > 0 || namesFault(inquiry, [...known, ...losses]);
  const votes = isExplained ? [] : lateVotes(inquiry, past, began.at);
  const faults = [...blockers, ...delays, ...losses, ...votes];
  const snapshot = past.findLast(
    (each) => each.at === reply.at && detailOf(each, "raft-log").reason === "snapshot",
  );
  if (snapshot !== undefined) {
    const words = `${node} caught up by a snapshot, and cannot determine whether the snapshot contains the write.`;
    const told = say(
      claiming(words, is(snapshot, { node, has: { group, reason: "snapshot" } }), inOrder(began, snapshot)),
      snapshot,
    );
    return [...faults, { ...told, aftermath: { node, state: "catching up by a snapshot" } }];
  }
  return [...faults, ...silences, ...kept, ...(role === undefined ? [] : [inquiry.tell(role)])];
}

/** For each link, the latest message of the group that the hand dropped between two events, or still held at the end. */
export function keptInGroup(
  { eventLog }: Inquiry,
  group: number,
  from: RecordedEvent,
  to: RecordedEvent,
): Sentence[] {
  const period = handPeriod(eventLog, from, to);
  if (period === undefined) return [];
  const kept = groupSends(eventLog, group, Math.min(from.at, period.began.at), to.at)
    .filter(({ at, message }) => at < to.at && (eventLog.lost(message!) ?? to).at >= from.at)
    .filter((send) => mayServe(send, from))
    .flatMap((send) => keptByHand(eventLog, send, to));
  return [...new Map(kept.map((each) => [`${each.byHand!.from} ${each.byHand!.to}`, each])).values()];
}

/** What became of the request's own messages that had no answer. */
function silencesOf(inquiry: Inquiry, flow: StrongFlow, reply: RecordedEvent, lead: Path): Sentence[] {
  const [{ steps, decided }, wait] = [flow, strongWait(inquiry.eventLog, flow, lead)];
  if (decided !== undefined && decided.at <= reply.at) return [];
  const open = steps.filter(({ first, last }) => first.at < reply.at && (last?.at ?? Infinity) > reply.at);
  const lastToEach = new Map(open.map(({ first }) => [`${first.node} ${first.peer}`, first]));
  // Nobody holds a heartbeat back by hand. It waits for time, or behind another message.
  const isQueued = (send: RecordedEvent) =>
    send.name === "HEARTBEAT" &&
    handPeriod(inquiry.eventLog, reply) !== undefined &&
    inquiry.eventLog.lost(send.message!) === undefined;
  return [...lastToEach.values()]
    .filter((send) => !isQueued(send))
    .flatMap((send) => silenceOf(inquiry, send, reply, { name: raftResponsesTo(send) }, wait));
}

export const votersIn = (event: RecordedEvent | undefined): readonly string[] =>
  detailOf(event, "raft-log", "raft-append").members?.voters ?? [];

/** The last leader that a node knew before an event, and all later ones. */
function leadersSince(past: readonly RecordedEvent[], event: RecordedEvent): NodeId[] {
  const known = past.filter((each) => detailOf(each, "raft-role").leader != null);
  const first = known.findLastIndex(({ at }) => at < event.at);
  return known.slice(Math.max(0, first)).map((each) => nodeOf(detailOf(each, "raft-role").leader!));
}

/** Sets of faults that may have blocked the request, the most direct one first. */
function* blockersOf(
  inquiry: Inquiry,
  past: readonly RecordedEvent[],
  began: RecordedEvent,
  reply: RecordedEvent,
): Generator<Sentence[]> {
  const [{ eventLog }, { node }] = [inquiry, began];
  const leaders = leadersSince(past, began);
  const members = votersIn(past.findLast((each) => each.at <= began.at && votersIn(each).length > 0)).map(
    nodeOf,
  );
  const voters = members.length > 0 ? members : eventLog.lanes;
  const between = (one: string, others: readonly string[], from: RecordedEvent) =>
    [...new Set(others)]
      .map((other) => separationOf(inquiry, one, other, from, reply))
      .filter((each) => each.length > 0);
  const direct = (from: RecordedEvent) => {
    const leader = leaders.at(-1) ?? node;
    const toLeader = between(node, [node, ...leaders], from);
    const toVoters = between(between(node, [leader], from).length > 0 ? node : leader, voters, from);
    // Founding a group takes every node. Later, a missing minority blocks nothing.
    return [
      ...toLeader,
      ...(members.length === 0 || toVoters.length >= voters.length / 2 ? toVoters : []),
    ].flat();
  };
  yield direct(began);
  // An election, or catching up, outlasts the fault that made it necessary.
  const before = began.at - passedMs(eventLog, began.at, reply.at);
  // Most heartbeats name no group, so they are not in `past`.
  const calm = eventLog.lane(node).findLast(({ name, at }) => name === "HEARTBEAT_ACK" && at < before);
  const earlier = calm ?? eventLog.lane(node)[eventLog.span(node, before, began.at)[0]] ?? began;
  if (earlier.life !== began.life || earlier.name === "start") yield lastOutageOf(inquiry, node, began);
  yield direct(earlier);
  yield [...new Set([node, ...(members.length > 0 ? leaders : voters)])].flatMap((each) =>
    unreadinessOf(inquiry, each, began, reply),
  );
  yield voters.flatMap((one) => between(one, voters, earlier)).flat();
  yield eventLog.lanes.flatMap((each) => unreadinessOf(inquiry, each, began, reply));
}
