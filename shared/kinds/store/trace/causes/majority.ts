/**
 * The search for what blocked a strong request. It needs a way to a leader, and the leader needs a majority. Heartbeats
 * and votes name no request, so the search goes by the links between these nodes and not by the request's own messages.
 */
import type { NodeId } from "../../../../ids.ts";
import { inOrder, type Inquiry, is, say } from "../../../../explain/explanation.ts";
import { obstacleOn, obstacleSentences, silenceOf, stallOf } from "../../../../explain/causes/undelivered.ts";
import { claiming, type Sentence } from "../../../../explain/claims/sentence.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import { detailOf, fieldOf } from "../../../../trace/typed.ts";
import type { StrongFlow } from "../raft/flow.ts";
import { lastOutageOf, unreadinessOf } from "./absence.ts";
import { nodeOf } from "../raft/state.ts";

/** The events of a node in one Raft group up to an event, over all its lives. */
export const pastOf = ({ eventLog }: Inquiry, { node, at }: RecordedEvent, group: number): RecordedEvent[] =>
  eventLog
    .lane(node)
    .filter((each) => each.at <= at && each.op === "consensus" && fieldOf(each, "group") === group);

/** What kept a node from talking with another one between two events. */
export function separationOf(
  inquiry: Inquiry,
  node: string,
  other: string,
  from: RecordedEvent,
  to: RecordedEvent,
): Sentence[] {
  const stall = stallOf(inquiry, other, from, to);
  if (stall.length > 0) return stall;
  const obstacle =
    obstacleOn(inquiry.eventLog, { sender: node, receiver: other, from, to }) ??
    obstacleOn(inquiry.eventLog, { sender: other, receiver: node, from, to });
  return obstacleSentences(inquiry, obstacle);
}

export function strongObstaclesOf(inquiry: Inquiry, flow: StrongFlow, reply: RecordedEvent): Sentence[] {
  const [{ began, group }, { node }] = [flow, reply];
  const past = pastOf(inquiry, reply, group);
  const role = past.findLast(({ name, life }) => name === "raft-role" && life === reply.life);
  const faults = blockersOf(inquiry, past, began, reply).find((each) => each.length > 0) ?? [];
  const snapshot = past.findLast(
    (each) => each.at === reply.at && detailOf(each, "raft-log").reason === "snapshot",
  );
  if (snapshot !== undefined) {
    const words = `${node} caught up by a snapshot, which does not say whether it contains the write.`;
    const told = say(
      claiming(words, is(snapshot, { node, has: { group, reason: "snapshot" } }), inOrder(began, snapshot)),
      snapshot,
    );
    return [...faults, { ...told, aftermath: { node, state: "catching up by a snapshot" } }];
  }
  return [
    ...faults,
    ...silencesOf(inquiry, flow, reply),
    ...(role === undefined ? [] : [inquiry.tell(role)]),
  ];
}

/** What became of the request's own messages that had no answer. */
function silencesOf(inquiry: Inquiry, { steps, decided }: StrongFlow, reply: RecordedEvent): Sentence[] {
  if (decided !== undefined && decided.at <= reply.at) return [];
  const open = steps.filter(({ first, last }) => first.at < reply.at && (last?.at ?? Infinity) > reply.at);
  const lastToEach = new Map(open.map(({ first }) => [`${first.node} ${first.peer}`, first]));
  return [...lastToEach.values()].flatMap((send) =>
    silenceOf(inquiry, send, reply, { name: ["ACK", "REJECT", "REPLY"].map((end) => `${send.name}_${end}`) }),
  );
}

const votersIn = (event: RecordedEvent | undefined): readonly string[] =>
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
  const [{ eventLog }, { node }] = [inquiry, reply];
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
  const calm = past.findLast(
    ({ name, at }) => name === "HEARTBEAT_ACK" && at < began.at - (reply.at - began.at),
  );
  const earlier =
    calm ?? eventLog.lane(node)[eventLog.span(node, began.at - (reply.at - began.at), began.at)[0]] ?? began;
  if (earlier.life !== began.life || earlier.name === "start") yield lastOutageOf(inquiry, node, began);
  yield direct(earlier);
  yield [...new Set([node, ...(members.length > 0 ? leaders : voters)])].flatMap((each) =>
    unreadinessOf(inquiry, each, began, reply),
  );
  yield voters.flatMap((one) => between(one, voters, earlier)).flat();
  yield eventLog.lanes.flatMap((each) => unreadinessOf(inquiry, each, began, reply));
}
