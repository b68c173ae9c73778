/** Why a message did not arrive in time: what became of it, and which fault was in its way. */
import { duration } from "../../text/time.ts";
import { type Band, bands, stopsLink } from "../../trace/faults/bands.ts";
import type { Claim } from "../claims/claim.ts";
import { claiming, remark, type Sentence } from "../claims/sentence.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { blindSpot } from "../../trace/gaps.ts";
import { type EventLog, timeOrder } from "../../trace/event-log.ts";
import { actBehind, eventOf } from "./acts.ts";
import { inOrder, type Inquiry, is, say } from "../explanation.ts";
import { detailOf } from "../../events/typed.ts";
import { keptByHand } from "./by-hand.ts";
import { clusterIn, isStore } from "../../trace/cluster.ts";
import { latencyOf, linkFaultAt, settingsOf } from "../waits/links.ts";
import { exchangeOf, pathOfExchange, type Wait } from "../waits/paths.ts";
import { deadlineOf, delaysOn, partsOfRace, shareSentences, stallDuring } from "./delays.ts";
import { ruleClaims, ruleFor } from "./message-rules.ts";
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
  /**
   * The reason for which a message was lost on it. Without one, any fault counts that lets nothing through. With "late",
   * a pause does not count either: like a slow link, it is weighed by its length (./delays.ts).
   */
  readonly fate?: string | undefined;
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
    const isStopped = closes(fault) && (fate === undefined || (fate === "late" && fault.kind !== "paused"));
    if (!isStopped && fate !== lossBy(fault)) continue;
    const event = closes(fault) ? eventOf(eventLog, fault.event) : lossyChange(eventLog, passage);
    if (event === undefined || timeOrder(event, to) > 0) continue;
    return {
      fault,
      event,
      claims: [...faultClaims(fault, event, passage), ...(event.id === to.id ? [] : [inOrder(event, to)])],
    };
  }
  return undefined;
}

/** The change by which a link lost messages at the end of a passage. Its band begins with the first of a series of changes. */
function lossyChange(eventLog: EventLog, { sender, receiver, to }: Passage): RecordedEvent | undefined {
  const change = [...eventLog.lasting, ...eventLog.lab].findLast((each) => {
    const link = detailOf(each, "link");
    return link.from === sender && link.to === receiver && timeOrder(each, to) < 0;
  });
  return settingsOf(change)["loss"] ? change : undefined;
}

/** The reason that is recorded when this fault loses a message. */
const lossBy = (fault: Band): string =>
  "node" in fault ? "unreachable" : closes(fault) ? "blocked" : "loss";

function faultClaims(fault: Band, event: RecordedEvent, { sender, receiver, from }: Passage): Claim[] {
  const at = (timeOrder(event, from) > 0 ? event : from).id;
  if (fault.kind === "down" || fault.kind === "paused") return [{ kind: fault.kind, node: receiver, at }];
  const link = { from: sender, to: receiver };
  if (fault.kind === "partition") return [{ kind: "cut", ...link, by: event.id, at }];
  const change = { node: labLane, name: "link", has: link };
  if (closes(fault)) return [is(event, change), { kind: "cut", ...link, at }];
  return [
    is(event, { ...change, has: { ...link, settings: { loss: settingsOf(event)["loss"]! } } }),
    { kind: "none", of: change, after: event.id, before: at },
  ];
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

/** What held a node up between two events: it was down, or a pause or a flush took most of that time. */
export function stallOf(inquiry: Inquiry, node: string, from: RecordedEvent, to: RecordedEvent): Sentence[] {
  const fate = from.at < to.at ? "late" : undefined;
  const outage = obstacleOn(inquiry.eventLog, { sender: node, receiver: node, from, to, fate });
  return outage === undefined
    ? stallDuring(inquiry, node, { from: from.at, to: to.at }, to)
    : obstacleSentences(inquiry, outage);
}

/** Whether one of the sentences is about an act of the lab or of the hand, or about a measured delay. */
export const namesFault = ({ eventLog }: Inquiry, sentences: readonly Sentence[]): boolean =>
  sentences.some(
    ({ events, byHand, delay }) =>
      (byHand ?? delay) !== undefined || eventOf(eventLog, events.at(-1) ?? 0)?.node === labLane,
  );

/**
 * Why a message had not arrived at the event `needed`, the fault first. Empty when it had arrived. `delays` are the
 * reasons if it was only late. By default, those are its own.
 */
export function explainUndelivered(
  inquiry: Inquiry,
  send: RecordedEvent,
  needed: RecordedEvent,
  delays = (): Sentence[] =>
    shareSentences(inquiry, [], partsOfRace(inquiry.eventLog, send, needed), needed.at),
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
  const passage = { sender: send.node, receiver: send.peer, from: send, to: lost ?? needed, fate };
  // A message that has waited by hand may have outlasted earlier faults.
  const atLoss = lost && handPeriod(eventLog, send, lost) && obstacleOn(eventLog, { ...passage, from: lost });
  const obstacle = atLoss ?? obstacleOn(eventLog, passage);
  const rule =
    obstacle === undefined && fate === "rule" ? ruleFor(eventLog, send, ["drop"])?.event : undefined;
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
            send.id === needed.id ? inOrder(send, arrival) : inOrder(send, needed, arrival),
            effect,
          ),
          send,
          arrival,
        );
  if (rule !== undefined) return [inquiry.tell(rule, ...ruleClaims(rule, send), effect), outcome];
  if (obstacle !== undefined || lost !== undefined)
    return [...obstacleSentences(inquiry, obstacle, effect), outcome];
  const late = delays();
  return [...(late.length > 0 ? late : randomDelayOf(inquiry, send)), outcome];
}

/** Only the store records the latency that a link has drawn. For other kinds, a link that draws one is all that is known. */
function randomDelayOf(inquiry: Inquiry, send: RecordedEvent): Sentence[] {
  const { change } = linkFaultAt(inquiry.eventLog, send, send.at) ?? {};
  const { least, most } = latencyOf(settingsOf(change));
  return least === most || isStore(clusterIn(inquiry.eventLog))
    ? []
    : [inquiry.tell(change!, inOrder(change!, send))];
}

/**
 * Why a question had no answer at the event `needed`: it did not arrive, was not answered, or the answer did not arrive.
 * `answers` says which messages count as one. `wait`: the whole wait, or null if it did not end by a timeout.
 */
export function silenceOf(
  inquiry: Inquiry,
  question: RecordedEvent,
  needed: RecordedEvent,
  answers: { readonly name?: readonly string[]; readonly request?: string | undefined },
  wait: Wait | null = { since: question },
): Sentence[] {
  const { eventLog } = inquiry;
  const exchange = exchangeOf(
    eventLog,
    question,
    ({ name, request }) => (answers.name?.includes(name) ?? true) && request === (answers.request ?? request),
  );
  const isEarlierPause = (claim: Claim): boolean =>
    claim.kind === "paused" && timeOrder(eventOf(eventLog, claim.at) ?? needed, needed) <= 0;
  const delays = () =>
    delaysOn(
      inquiry,
      pathOfExchange(inquiry, wait ?? { since: question }, exchange, needed.at),
      deadlineOf(needed),
    ).filter(({ claims }) => wait !== null || claims.some(isEarlierPause));
  const [{ arrival, response }, there] = [exchange, explainUndelivered(inquiry, question, needed, delays)];
  if (there.length > 0 || arrival === undefined || timeOrder(needed, arrival) <= 0) return there;
  const { node } = arrival;
  if (response !== undefined && timeOrder(response, needed) < 0)
    return explainUndelivered(inquiry, response, needed, delays);
  if (blindSpot(eventLog, node, arrival.at, needed.at) !== null)
    return [remark(`The recording does not show whether ${node} responded to ${question.name}.`)];
  const silence: Claim = {
    kind: "none",
    of: { ...answers, node, type: "send", peer: question.node },
    after: arrival.id,
    before: needed.id,
  };
  const words = `${node} received ${question.name} from ${question.node}, but did not respond in time.`;
  const down = obstacleOn(eventLog, {
    sender: node,
    receiver: node,
    from: arrival,
    to: needed,
    fate: "late",
  });
  return [
    say(claiming(words, { kind: "arrived", send: question.id, before: needed.id }, silence), arrival),
    ...(down === undefined ? delays() : obstacleSentences(inquiry, down)),
  ];
}
