/** Why a message did not arrive in time: what became of it, and which fault was in its way. */
import { duration } from "../../text/time.ts";
import { type Band, bands, stopsLink } from "../../trace/faults/bands.ts";
import type { Claim } from "../claims/claim.ts";
import { claiming, remark, type Sentence } from "../claims/sentence.ts";
import { type Detail, labLane, type RecordedEvent } from "../../events/event.ts";
import { intervalsAt } from "../../trace/faults/in-force.ts";
import { blindSpot } from "../../trace/gaps.ts";
import { type EventLog, timeOrder } from "../../trace/event-log.ts";
import { actBehind, diskFaultAt, eventOf } from "./acts.ts";
import { inOrder, type Inquiry, is, say } from "../explanation.ts";
import { detailOf } from "../../events/typed.ts";
import { keptByHand } from "./by-hand.ts";
import { isHarmless } from "./latency.ts";
import { handPeriod } from "../../trace/hand.ts";

/** The way from one node to another, during a span of time. */
interface Way {
  readonly sender: string;
  readonly receiver: string;
  readonly from: number;
  readonly to: number;
}

/** The fault that closed the way, or else one that disturbed it. */
export const faultOn = (eventLog: EventLog, way: Way): Band | undefined => faultsOn(eventLog, way)[0];

/** Those that closed the way come first. */
function faultsOn(eventLog: EventLog, { sender, receiver, from, to }: Way): Band[] {
  const link = `${sender}>${receiver}`;
  const found = bands(eventLog).filter((band) => {
    if (band.kind === "restart" || band.kind === "gap") return false;
    if (band.from > to || (band.to !== null && band.to <= from)) return false;
    if (band.kind === "partition") return stopsLink(band, link, from);
    return band.kind === "link" ? band.link === link : band.node === receiver;
  });
  return [...found.filter(closes), ...found.filter((band) => !closes(band))];
}

const closes = (band: Band): boolean => band.kind !== "link" || band.isBlocked;

/** The way from one node to another, between two events. */
interface Passage {
  readonly sender: string;
  readonly receiver: string;
  readonly from: RecordedEvent;
  readonly to: RecordedEvent;
  /** The reason for which a message was lost on it, or "late". Without it, any fault counts that loses or delays. */
  readonly fate?: string | undefined;
  /** How long a node waited before it gave up. A latency that is far shorter is no obstacle. */
  readonly waitMs?: number | undefined;
}

/** A fault, with the lab's event that made it, and the claims that it lay on a way. */
export interface Obstacle {
  readonly fault: Band;
  readonly event: RecordedEvent;
  readonly claims: readonly Claim[];
}

/** The first fault on the way that can have had this effect. */
export function obstacleOn(eventLog: EventLog, passage: Passage): Obstacle | undefined {
  const { from, to, fate } = passage;
  for (const fault of faultsOn(eventLog, { ...passage, from: from.at, to: to.at })) {
    if (fate !== undefined && fate !== "late" && fate !== lossBy(fault)) continue;
    const event = closes(fault) ? eventOf(eventLog, fault.event) : disturbanceOf(eventLog, passage);
    if (event === undefined || timeOrder(event, to) > 0) continue;
    return {
      fault,
      event,
      claims: [...faultClaims(fault, event, passage), ...(event.id === to.id ? [] : [inOrder(event, to)])],
    };
  }
  return undefined;
}

/** The change of a link that can have had this effect. Its band begins with the first of a series of changes. */
function disturbanceOf(
  eventLog: EventLog,
  { sender, receiver, from, to, fate, waitMs }: Passage,
): RecordedEvent | undefined {
  // A message gets its delay when it is sent, and is lost at the moment of its "lost".
  const [start, end] = [fate === "loss" ? to : from, fate === "late" ? from : to];
  const changes = [...eventLog.lasting, ...eventLog.lab].filter((each) => {
    const link = detailOf(each, "link");
    return link.from === sender && link.to === receiver && timeOrder(each, end) < 0;
  });
  const first = changes.findLastIndex((each) => timeOrder(each, start) < 0);
  return changes
    .slice(Math.max(0, first))
    .find((each) => Object.keys(effectiveIn(each, fate, waitMs)).length > 0);
}

/** The reason that is recorded when this fault loses a message. */
const lossBy = (fault: Band): string =>
  "node" in fault ? "unreachable" : closes(fault) ? "blocked" : "loss";

function faultClaims(
  fault: Band,
  event: RecordedEvent,
  { sender, receiver, from, fate, waitMs }: Passage,
): Claim[] {
  const at = (timeOrder(event, from) > 0 ? event : from).id;
  if (fault.kind === "down" || fault.kind === "paused") return [{ kind: fault.kind, node: receiver, at }];
  const link = { from: sender, to: receiver };
  if (fault.kind === "partition") return [{ kind: "cut", ...link, by: event.id, at }];
  const change = { node: labLane, name: "link", has: link };
  if (closes(fault)) return [is(event, change), { kind: "cut", ...link, at }];
  return [
    is(event, { ...change, has: { ...link, settings: effectiveIn(event, fate, waitMs) } }),
    { kind: "none", of: change, after: event.id, before: at },
  ];
}

const delaying = ["latency", "clogged", "reorder", "bandwidth"];

/** Those settings of a link that can bring a message to this fate. */
export function effectiveIn(change: RecordedEvent, fate: string | undefined, waitMs = 0): Detail {
  const names = fate === "loss" ? ["loss"] : fate === "late" ? delaying : ["loss", ...delaying];
  const { settings = {} } = detailOf(change, "link");
  const matters = (name: string) =>
    names.includes(name) && !(name === "latency" && isHarmless(settings, waitMs));
  return Object.fromEntries(
    Object.entries(settings).filter(([name, value]) => matters(name) && Boolean(value)),
  );
}

/** `more`: further claims, without which the fault is not to blame. */
export function obstacleSentences(
  inquiry: Inquiry,
  obstacle: Obstacle | undefined,
  ...more: Claim[]
): Sentence[] {
  if (obstacle === undefined) return [];
  const { event, claims } = obstacle;
  const act = actBehind(inquiry.eventLog, event);
  return [
    ...(act === undefined ? [] : [inquiry.tell(act, inOrder(act, event), ...more)]),
    inquiry.tell(event, ...claims, ...more),
  ];
}

/** The fault of a node's process between two events: it was down or paused. */
export const outageOf = (
  eventLog: EventLog,
  node: string,
  from: RecordedEvent,
  to: RecordedEvent,
): Obstacle | undefined => obstacleOn(eventLog, { sender: node, receiver: node, from, to });

/** What held a node up between two events: it was down or paused, or its disk was slow. */
export function stallOf(inquiry: Inquiry, node: string, from: RecordedEvent, to: RecordedEvent): Sentence[] {
  const { eventLog } = inquiry;
  const outage = outageOf(eventLog, node, from, to);
  if (outage !== undefined) return obstacleSentences(inquiry, outage);
  const slowed = diskFaultAt(eventLog, node, to, ["slow"]) ?? diskFaultAt(eventLog, node, from, ["slow"]);
  return slowed === undefined
    ? []
    : [inquiry.tell(slowed, is(slowed, { has: { node } }), inOrder(slowed, to))];
}

/** The fault that delayed a message until the event `to`. A message leaves only when its sender's disk has caught up. */
export function delayOf(
  inquiry: Inquiry,
  send: RecordedEvent,
  to: RecordedEvent,
  waitMs: number,
): Sentence[] {
  const passage = { sender: send.node, receiver: send.peer ?? "", from: send, to, fate: "late", waitMs };
  const obstacle = obstacleOn(inquiry.eventLog, passage);
  return obstacle === undefined
    ? stallOf(inquiry, send.node, send, send)
    : obstacleSentences(inquiry, obstacle);
}

/** Whether one of the sentences is about an act of the lab, or of the hand. */
export const namesFault = ({ eventLog }: Inquiry, sentences: readonly Sentence[]): boolean =>
  sentences.some(
    ({ events, byHand }) => byHand !== undefined || eventOf(eventLog, events.at(-1) ?? 0)?.node === labLane,
  );

/** The latest rule of a scenario that was in force and names this message. */
function ruleFor(
  eventLog: EventLog,
  send: RecordedEvent,
  acts: readonly string[],
): RecordedEvent | undefined {
  const found = intervalsAt(eventLog, { at: send.at, id: Infinity }).findLast((each) => {
    if (each.kind !== "rule" || !acts.includes(each.rule.do ?? "")) return false;
    const { message = send.name, from = send.node, to = send.peer, key = send.key } = each.rule;
    return message === send.name && from === send.node && to === send.peer && key === send.key;
  });
  return found && eventLog.event(found.event);
}

/** Whether a rule has delayed or held this message. */
export function isDelayedByRule(eventLog: EventLog, send: RecordedEvent, acts = ["delay", "hold"]): boolean {
  const rule = ruleFor(eventLog, send, acts);
  if (rule === undefined || timeOrder(send, rule) < 0) return false;
  const { message, to, key, nth, times = nth === undefined ? Infinity : 1 } = detailOf(rule, "rule");
  const place = eventLog
    .lane(send.node)
    .filter((event) => event.type === "send" && timeOrder(rule, event) < 0)
    .filter(({ name, peer }) => (message ?? name) === name && (to ?? peer) === peer)
    .filter((event) => (key ?? event.key) === event.key)
    .indexOf(send);
  const skipped = (nth ?? 1) - 1;
  return skipped <= place && place < skipped + times;
}

/** That the rule was in force, and acts on this message. */
function ruleClaims(rule: RecordedEvent, send: RecordedEvent): Claim[] {
  const { message: name, to: peer, key, from = send.node, name: label, nth, times } = detailOf(rule, "rule");
  const matching = { type: "send", node: from, name, peer, key } as const;
  const span = { after: rule.id, before: send.id };
  const least = (nth ?? 1) - 1;
  const most = least + (times ?? 1) - 1;
  return [
    is(send, matching),
    inOrder(rule, send),
    { kind: "none", of: { node: labLane, name: "heal", has: { rules: true } }, ...span },
    ...(label === undefined
      ? []
      : [{ kind: "none", of: { node: labLane, name: "end-rule", has: { name: label } }, ...span } as const]),
    ...((nth ?? times) === undefined ? [] : [{ kind: "count", of: matching, least, most, ...span } as const]),
  ];
}

/** Why a message had not arrived at the event `needed`, the fault first. Empty when it had arrived. */
export function explainUndelivered(
  inquiry: Inquiry,
  send: RecordedEvent,
  needed: RecordedEvent,
  waitMs = 0,
): Sentence[] {
  const { eventLog } = inquiry;
  if (send.message === undefined || send.peer === undefined || timeOrder(needed, send) < 0) return [];
  const [arrival] = eventLog.receives(send.message);
  if (arrival !== undefined && timeOrder(arrival, needed) <= 0) return [];
  const [kept] = keptByHand(eventLog, send, needed);
  if (kept !== undefined) {
    // Only a fault that was still in its way shares the blame for a waiting message.
    const last = obstacleOn(eventLog, { sender: send.node, receiver: send.peer, from: needed, to: needed });
    const isBlocked = kept.byHand?.fate === "held back" && last !== undefined && closes(last.fault);
    return [...(isBlocked ? obstacleSentences(inquiry, last) : []), kept];
  }
  const loss = arrival === undefined ? eventLog.lost(send.message) : undefined;
  // On a slow link a message can be lost after it was needed. Until then it was only late.
  const lost = loss !== undefined && timeOrder(loss, needed) <= 0 ? loss : undefined;
  const fate = lost === undefined ? "late" : (detailOf(lost, "lost").reason ?? "");
  const passage = { sender: send.node, receiver: send.peer, from: send, to: lost ?? needed, fate, waitMs };
  // A message that has waited by hand may have outlasted earlier faults.
  const atLoss = lost && handPeriod(eventLog, send, lost) && obstacleOn(eventLog, { ...passage, from: lost });
  const obstacle = atLoss ?? obstacleOn(eventLog, passage);
  const acts = fate === "rule" ? ["drop"] : lost === undefined ? ["delay", "hold"] : [];
  const rule = obstacle === undefined ? ruleFor(eventLog, send, acts) : undefined;
  const effect: Claim =
    lost === undefined
      ? { kind: "unarrived", send: send.id, before: needed.id }
      : { kind: "dropped", send: send.id, reason: obstacle === undefined ? fate : lossBy(obstacle.fault) };
  const missing = () =>
    loss === lost
      ? { ...inquiry.tell(lost ?? send), events: [send.id, ...(lost === undefined ? [] : [lost.id])] }
      : say(
          claiming(
            `${send.node} sent ${send.name} to ${send.peer}, and it had not arrived when it was needed.`,
            effect,
          ),
          send,
        );
  const outcome =
    arrival === undefined
      ? missing()
      : say(
          claiming(
            `${send.name} from ${send.node} to ${send.peer} took ${duration(arrival.at - send.at)}, and arrived ${arrival.at === needed.at ? "just" : duration(arrival.at - needed.at)} too late.`,
            { kind: "arrived", send: send.id },
            inOrder(send, needed, arrival),
            effect,
          ),
          send,
          arrival,
        );
  if (rule !== undefined) return [inquiry.tell(rule, ...ruleClaims(rule, send), effect), outcome];
  if (obstacle !== undefined || lost !== undefined)
    return [...obstacleSentences(inquiry, obstacle, effect), outcome];
  // A message that still waits in its sender ends with it.
  return [...stallOf(inquiry, send.node, send, arrival === undefined ? needed : send), outcome];
}

/**
 * Why a question had no answer at the event `needed`: it did not arrive, was not answered, or the answer did not arrive.
 * `answers` says which messages count as one. `waitMs`: the whole wait, if it began before the question.
 */
export function silenceOf(
  inquiry: Inquiry,
  question: RecordedEvent,
  needed: RecordedEvent,
  answers: { readonly name?: readonly string[]; readonly request?: string | undefined },
  waitMs = needed.at - question.at,
): Sentence[] {
  const { eventLog } = inquiry;
  const there = explainUndelivered(inquiry, question, needed, waitMs);
  const [arrival] = question.message === undefined ? [] : eventLog.receives(question.message);
  if (there.length > 0 || arrival === undefined || timeOrder(needed, arrival) <= 0) return there;
  const { node } = arrival;
  const isAnswer = ({ type, peer, name, request }: RecordedEvent) =>
    type === "send" &&
    peer === question.node &&
    (answers.name?.includes(name) ?? true) &&
    request === (answers.request ?? request);
  const answer = eventLog
    .lane(node)
    .slice(...eventLog.span(node, arrival.at, needed.at))
    .find((event) => isAnswer(event) && timeOrder(arrival, event) < 0 && timeOrder(event, needed) < 0);
  if (answer !== undefined) {
    const back = explainUndelivered(inquiry, answer, needed, waitMs);
    return back.length === 0 ? [] : [...delayOf(inquiry, question, arrival, waitMs), ...back];
  }
  if (blindSpot(eventLog, node, arrival.at, needed.at) !== null)
    return [remark(`The recording does not show whether ${node} responded to ${question.name}.`)];
  const silence: Claim = {
    kind: "none",
    of: { ...answers, node, type: "send", peer: question.node },
    after: arrival.id,
    before: needed.id,
  };
  const words = `${node} received ${question.name} from ${question.node}, but did not respond in time.`;
  return [
    say(claiming(words, { kind: "arrived", send: question.id, before: needed.id }, silence), arrival),
    ...delayOf(inquiry, question, arrival, waitMs),
    ...stallOf(inquiry, node, arrival, needed),
  ];
}
