/**
 * Finds the causes of a failed strong request that lie beyond its own path, which ends where the request stopped. It
 * would still have needed a leader, and a response from that leader. Heartbeats and votes show what delayed those.
 * If no fault is found that way, the search goes on in the time before the request could leave its node.
 */
import type { RecordedEvent } from "../../../../events/event.ts";
import { deadlineOf, delaysOn } from "../../../../explain/causes/delays.ts";
import { namesFault, stallOf } from "../../../../explain/causes/undelivered.ts";
import { claiming, type Sentence } from "../../../../explain/claims/sentence.ts";
import { type Inquiry, is, say } from "../../../../explain/explanation.ts";
import { hopOfMessage } from "../../../../explain/waits/messages.ts";
import { Cursor, type Path, spansOf } from "../../../../explain/waits/spans.ts";
import type { NodeId } from "../../../../ids.ts";
import { timeOrder } from "../../../../trace/event-log.ts";
import { handPeriod } from "../../../../trace/hand.ts";
import type { StrongFlow } from "../raft/flow.ts";
import { roleIn } from "../raft/state.ts";
import { lostEntries } from "./catching-up.ts";
import { causeOf, lateResponses } from "./election-trigger.ts";
import { lateLeader } from "./leaderless.ts";
import { pastOf } from "./majority.ts";
import { abandonedRound, blames, explainLoss, unnamed } from "./raft-delays.ts";
import { pathOfRequest } from "./request-paths.ts";

/** A request, with the sentences about it so far. `end`: where its wait ended. */
interface Failure {
  readonly inquiry: Inquiry;
  readonly began: RecordedEvent;
  readonly end: RecordedEvent;
  readonly known: readonly Sentence[];
}

/** Returns the sentences `known`, and those about further faults. */
export function withLaterObstacles(
  inquiry: Inquiry,
  flow: StrongFlow,
  end: RecordedEvent,
  known: readonly Sentence[],
  lead: Path = [],
): Sentence[] {
  const { began, group, decided } = flow;
  if (handPeriod(inquiry.eventLog, began, end) !== undefined) return [...known];
  const { path } = pathOfRequest(inquiry, began, lead, end.at);
  const isDecided = decided !== undefined && decided.at <= deadlineOf(end);
  const all = isDecided ? [...known] : withUndecided({ inquiry, began, end, known }, group, path);
  if (blames(inquiry, all)) return all;
  const late = lateLeader(inquiry, flow, path, end);
  const lost = late.length > 0 ? undefined : lostEntries(inquiry.eventLog, flow, end);
  return [...all, ...(lost === undefined ? late : explainLoss(inquiry, lost, began, end))];
}

/** The same for a request that no leader had committed or confirmed in time. */
function withUndecided({ inquiry, began, end, known }: Failure, group: number, path: Path): Sentence[] {
  const [{ eventLog }, last, all] = [inquiry, { ...end, at: deadlineOf(end) }, [...known]];
  const failure = { inquiry, began, end, known: all };
  const pasts = new Map(eventLog.lanes.map((node) => [node, pastOf(inquiry, { ...last, node }, group)]));
  const elected = [...pasts.values()]
    .flatMap((past) => past.findLast((each) => roleIn(each) === "leader") ?? [])
    .sort(timeOrder)
    .at(-1);
  if (elected === undefined) return all;
  const ofLeader = pasts.get(elected.node)!;
  all.push(...wayBack(failure, elected.node, path));
  const retreat = ofLeader.find((each) => timeOrder(elected, each) < 0 && causeOf(each) === "no-quorum");
  // A fault that deposed the leader before the request began may be over.
  if (retreat !== undefined && retreat.at >= began.at)
    all.push(...lostQuorum(failure, retreat, lateResponses(inquiry, ofLeader, elected, retreat)));
  // Members that hear their leader refuse to vote, however fast their links are.
  if (retreat !== undefined || stallOf(inquiry, elected.node, began, last).length > 0)
    all.push(...failedElection(failure, pasts.get(began.node) ?? []));
  return all;
}

/** Whether a node lacks a majority without the `missing` ones among the `others`. */
const blocksMajority = (missing: readonly unknown[], others: readonly unknown[]): boolean =>
  2 * missing.length > others.length;

/** The leader's response would have travelled as long as its heartbeat did. */
function wayBack({ inquiry, began, end, known }: Failure, leader: NodeId, path: Path): Sentence[] {
  const { eventLog } = inquiry;
  const spans = spansOf(path);
  const goes = (from: string, to: string): boolean =>
    spans.some(({ node, peer }) => node === from && peer === to);
  if (!goes(began.node, leader) || goes(leader, began.node)) return [];
  const heartbeat = eventLog
    .lane(leader)
    .slice(...eventLog.span(leader, began.at, end.at))
    .find(({ type, name, peer }) => type === "send" && name === "HEARTBEAT" && peer === began.node);
  if (heartbeat === undefined) return [];
  const back = new Cursor(spans.at(-1)!.to, Infinity);
  for (const span of hopOfMessage(eventLog, heartbeat, end.at).spans)
    if (span.kind === "link" || span.kind === "zone") back.add(span.to - span.from, span);
  const whole = [...path, { node: began.node, events: [], spans: back.spans }];
  return unnamed(inquiry, known, delaysOn(inquiry, whole, deadlineOf(end)));
}

/** Empty unless the leader would have lost its majority without the named faults too. */
function lostQuorum(
  { inquiry, known }: Failure,
  retreat: RecordedEvent,
  byVoter: readonly Sentence[][],
): Sentence[] {
  const late = byVoter.map((faults) => unnamed(inquiry, known, faults)).filter((faults) => faults.length > 0);
  if (!blocksMajority(late, byVoter)) return [];
  const { node } = retreat;
  const words = `The leader ${node} no longer heard from a majority, and stepped down.`;
  const told = say(claiming(words, is(retreat, { node, has: { decided: { cause: "no-quorum" } } })), retreat);
  const state = "no longer the leader, because no majority had responded in time";
  return [...late.flat(), { ...told, aftermath: { node, state } }];
}

/** Empty unless the request's node could have been elected in spite of the named faults. */
function failedElection({ inquiry, began, known }: Failure, past: readonly RecordedEvent[]): Sentence[] {
  const round = abandonedRound(inquiry, past, began.at);
  if (round === undefined) return [];
  const { again, byVoter } = round;
  const late = byVoter
    .map((all) => all.filter((each) => namesFault(inquiry, [each])))
    .filter((faults) => faults.length > 0);
  const explained = late.filter((faults) => unnamed(inquiry, known, faults).length < faults.length);
  if (!blocksMajority(late, byVoter) || blocksMajority(explained, byVoter)) return [];
  const { node } = again;
  const told = say(
    claiming(`${node} began its election again.`, is(again, { node, name: "PRE_VOTE" })),
    again,
  );
  const state = "not elected, because too few votes arrived in time";
  return [
    ...late.filter((faults) => !explained.includes(faults)).flat(),
    { ...told, aftermath: { node, state } },
  ];
}
