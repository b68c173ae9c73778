/** Explains how the peers of a node found out that its process had ended, and that it was back. */
import type { RecordedEvent } from "../../../../events/event.ts";
import type { MemberStatus } from "../../../../events/names.ts";
import { detailOf, isLab } from "../../../../events/typed.ts";
import { eventOf } from "../../../../explain/causes/acts.ts";
import { nodeList } from "../../../../explain/causes/cause.ts";
import type { Question } from "../../../../explain/causes/question.ts";
import { claiming, remark, type Sentence } from "../../../../explain/claims/sentence.ts";
import { type Draft, type DraftStage, type Inquiry, is, reporting } from "../../../../explain/explanation.ts";
import type { NodeId } from "../../../../ids.ts";
import { duration } from "../../../../text/time.ts";
import { isJoined } from "../../../../trace/cluster.ts";
import { type EventLog, timeOrder } from "../../../../trace/event-log.ts";
import { lifetimesOf } from "../../../../trace/faults/intervals.ts";
import { isUnexpectedExit } from "../../../../trace/faults/processes.ts";
import { isExcerpt, missingSince, type Restart } from "../../../../trace/faults/restarts.ts";
import { handPeriod, momentAfter } from "../../../../trace/hand.ts";
import { holderOf } from "../../../../trace/keys/holdings.ts";
import { type Detection, detectionOf, type Peer, type Rejoin } from "../recovery/membership.ts";

const namedMax = 4;
/** Peers that see a node alive so much later than the first peer get a sentence of their own. */
const lateMs = 1_000;

const names = (peers: readonly { readonly node: NodeId }[]): string =>
  peers.length > namedMax ? `${peers.length} peers` : nodeList(peers.map(({ node }) => node));

/** " 1.2 s after the kill". Empty by hand, where the times of events are not those of the nodes' timers. */
const after = (eventLog: EventLog, from: RecordedEvent, to: RecordedEvent, what: string, lead = ""): string =>
  handPeriod(eventLog, from, to) === undefined ? ` ${lead}${duration(to.at - from.at)} after ${what}` : "";

const believing = (
  words: string,
  about: NodeId,
  status: MemberStatus,
  beliefs: readonly RecordedEvent[],
): Sentence =>
  claiming(words, ...beliefs.map((belief) => is(belief, { name: "member", has: { about, status } })));

export const missingWords = {
  unloaded: "Later events are not loaded.",
  gap: "A gap in the recording may hide the rest.",
};

const pastBeliefs: Readonly<Record<MemberStatus, string>> = {
  dead: "had declared it dead",
  left: "knew that it had left",
  suspect: "suspected it",
  alive: "still believed it alive",
};

/** One sentence for each belief. `all`: the number of its peers. */
function describeBeliefs(about: NodeId, peers: readonly Peer[], all: number, when = ""): Sentence[] {
  return (["dead", "left", "suspect", "alive"] as const).flatMap((status) => {
    const same = peers.filter((peer) => peer.status === status);
    const who = same.length === all && all > 1 ? "Its peers" : names(same);
    const beliefs = same.map(({ belief }) => belief);
    return same.length === 0
      ? []
      : believing(`${who} ${pastBeliefs[status]}${when}.`, about, status, beliefs);
  });
}

/** Asked of a kill, a power cut or a crash. */
export function outageQuestions(inquiry: Inquiry, event: RecordedEvent): Question<Draft>[] {
  const { eventLog, until } = inquiry;
  const isKill = isLab(event, "kill");
  const isPowerCut = isKill
    ? lifetimesOf(eventLog).at(holderOf(event), event).tear !== undefined
    : detailOf(event, "disk")["power-cut"] === true;
  const what = isPowerCut ? "the power failure" : isKill ? "the kill" : isUnexpectedExit(event) && "its end";
  const detection = what && !isExcerpt(eventLog) && detectionOf(eventLog, holderOf(event), event, until);
  return detection
    ? [{ kind: "outage", event, explain: () => explainOutage(inquiry, event, what, detection) }]
    : [];
}

function explainOutage(inquiry: Inquiry, end: RecordedEvent, what: string, detection: Detection): Draft {
  const [{ eventLog }, node] = [inquiry, holderOf(end)];
  const { peers, suspicions, deaths, back } = detection;
  const describe = (
    [first, ...others]: readonly RecordedEvent[],
    status: MemberStatus,
    did: string,
  ): Sentence[] => {
    if (first === undefined) return [];
    const when = after(eventLog, end, first, what);
    const followed = others.length > 0 ? `, and then by ${names(others)}` : "";
    return [
      believing(`${did} by ${first.node}${when && ` (${when.trim()})`}${followed}.`, node, status, [
        first,
        ...others,
      ]),
    ];
  };
  const doubting = peers.filter(({ status }) => status !== "alive");
  const told = [end, suspicions[0], deaths[0], back].filter((event) => event !== undefined);
  return {
    question: `Who noticed that ${node} was down?`,
    answer: [
      ...describeBeliefs(node, doubting, peers.length, ` before ${what}`),
      ...describe(suspicions, "suspect", `${node} was suspected`),
      ...describe(deaths, "dead", "It was declared dead"),
      ...(deaths.length > 0 || doubting.some(({ status }) => status !== "suspect")
        ? []
        : describeUndeclared(inquiry, end, what, detection, suspicions.length + doubting.length > 0)),
    ],
    sentences: inquiry.inTime(told.map((event) => inquiry.tell(event))),
  };
}

function describeUndeclared(
  { eventLog, until }: Inquiry,
  end: RecordedEvent,
  what: string,
  { peers, back }: Detection,
  isSuspected: boolean,
): Sentence[] {
  const node = holderOf(end);
  if (back !== undefined) {
    const missing = isSuspected ? "declared it dead" : "suspected it";
    const lead = isSuspected ? "It was back" : `Nobody noticed: ${node} was back`;
    const when = after(eventLog, end, back, what);
    return [reporting(`${lead}${when && `${when},`} before any peer had ${missing}.`, back)];
  }
  if (eventLog.wholeTo !== null)
    return [remark("What its peers believed later is in events that are not loaded.")];
  if (peers.length === 0 && !isSuspected && eventLog.wholeFrom === null)
    return [reporting(`No peer was running to notice that ${node} was down.`, end)];
  const isByHand = handPeriod(eventLog, momentAfter(Math.min(until, eventLog.last))) !== undefined;
  const state = isSuspected
    ? "No peer has declared it dead so far."
    : `No peer has suspected ${node} so far.`;
  const rule = isSuspected
    ? "A peer declares a node dead when its suspicion times out"
    : "A peer finds out only when a probe gets no response";
  return [
    reporting(state, end),
    remark(`${rule}${isByHand ? ". During delivery by hand, time must pass first" : ""}.`),
  ];
}

/** A belief is recorded only when it changes, which may have been before the first event that is here. */
function describeNoBeliefs(eventLog: EventLog): string {
  if (eventLog.wholeFrom !== null)
    return "What its peers believed at its start is in events that are not loaded.";
  return isJoined(eventLog)
    ? "The recording does not show what its peers believed at its start."
    : "When the node started, no running peer knew of it.";
}

export function rejoinStage(
  { eventLog }: Inquiry,
  restart: Restart,
  { peers, contact }: Rejoin,
): DraftStage & { readonly events: readonly RecordedEvent[] } {
  const { node, start, isOver } = restart;
  const doubting = peers.filter(({ status }) => status !== "alive");
  const returns = doubting.flatMap(({ seen }) => seen ?? []).sort(timeOrder);
  const waiting = doubting.filter(({ seen, isGone }) => seen === undefined && !isGone);
  const blocked = peers.filter((peer) => peer.blocked !== undefined);
  const apart = blocked.filter((peer) => peer.blocked!.lasts && !peer.isGone);
  const faults = [...new Set(blocked.flatMap((peer) => eventOf(eventLog, peer.blocked!.event) ?? []))];
  const sentences = describeBeliefs(node, peers, peers.length);
  if (peers.length === 0) sentences.push(reporting(describeNoBeliefs(eventLog), start));
  const [first] = returns;
  if (first !== undefined) {
    const isTimed = handPeriod(eventLog, start, returns.at(-1)) === undefined;
    for (const same of Map.groupBy(returns, ({ at }) => isTimed && at - first.at > lateMs).values()) {
      const who = same.length === peers.length && same.length > 1 ? "They" : names(same);
      const when = after(eventLog, start, same.at(-1)!, "its start", same.length > 1 ? "at most " : "");
      sentences.push(believing(`${who} saw it alive${when || " again"}.`, node, "alive", same));
    }
  } else if (contact !== undefined)
    sentences.push(
      reporting(
        `It heard from ${contact.peer ?? "a peer"}${after(eventLog, start, contact, "its start")}.`,
        contact,
      ),
    );
  const isDone = contact !== undefined && waiting.length === 0;
  const awaited = contact === undefined ? [node] : waiting.map((peer) => peer.node);
  const missing = isDone ? null : missingSince(eventLog, restart, awaited);
  if (missing !== null) sentences.push(remark(missingWords[missing]));
  else if (contact === undefined)
    sentences.push(
      remark(
        isOver ? "It went down again before it heard from any peer." : "It has not heard from any peer yet.",
      ),
    );
  else if (waiting.length > 0)
    sentences.push(
      remark(
        isOver
          ? `It went down again before ${names(waiting)} saw it alive.`
          : `${names(waiting)} ${waiting.length === 1 ? "has" : "have"} not seen it alive yet.`,
      ),
    );
  const outages = (contact === undefined ? peers : doubting).flatMap(({ node: peer, seen, outage }) => {
    const event = outage && eventOf(eventLog, outage.event);
    if (!outage || !event) return [];
    return { node: peer, event, kind: outage.kind, isStill: outage.lasts && !seen && !isOver };
  });
  for (const same of Map.groupBy(outages, ({ kind, isStill }) => `${kind} ${isStill}`).values()) {
    const [{ event, kind, isStill }, isOne] = [same[0]!, same.length === 1];
    const state = isStill ? `${isOne ? "is" : "are"} ${kind}` : `${isOne ? "was" : "were"} ${kind} meanwhile`;
    sentences.push(reporting(`${names(same)} ${state}.`, event));
  }
  if (faults[0] !== undefined) {
    const isStill = apart.length > 0 && !isOver;
    const named = isStill ? apart : blocked;
    const oneWay = named.filter((peer) => peer.blocked!.isOneWay).length;
    const how = oneWay === 0 ? "" : `${oneWay < named.length ? ", at least" : ""} in one direction`;
    sentences.push(
      reporting(
        `${isStill ? "It is" : "At its start, it was"} cut off from ${names(named)}${how}.`,
        faults[0],
      ),
    );
  }
  const isPartial = isDone ? apart.some(({ seen }) => seen === undefined) : first !== undefined;
  return {
    title:
      missing !== null
        ? "Rejoin, as far as it is known"
        : isPartial
          ? "Rejoined a part of the cluster"
          : isDone
            ? "Rejoined the cluster"
            : isOver
              ? "Did not rejoin"
              : "Has not rejoined yet",
    isTrouble: isPartial || !isDone,
    sentences,
    events: [...faults, ...outages.slice(0, namedMax).map(({ event }) => event), ...(first ? [first] : [])],
  };
}
