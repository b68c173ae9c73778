/** Why a message did not arrive in time: what became of it, and which fault was in its way. */
import { duration } from "../../text/time.ts";
import { type Band, bands } from "../bands.ts";
import type { RecordedEvent } from "../event.ts";
import { faultsOfNode } from "../faults.ts";
import { blindSpot } from "../gaps.ts";
import type { History } from "../history.ts";
import { type Inquiry, say, type Sentence } from "./explanation.ts";
import { detailOf, typed } from "../typed.ts";

/** The way from one node to another, during a span of time. */
interface Way {
  readonly sender: string;
  readonly receiver: string;
  readonly from: number;
  readonly to: number;
}

/** The fault that closed the way, or else one that disturbed it. */
export function faultOn(history: History, { sender, receiver, from, to }: Way): Band | undefined {
  const link = `${sender}>${receiver}`;
  const found = bands(history).filter((band) => {
    if (band.kind === "restart" || band.kind === "gap") return false;
    if (band.from > to || (band.to !== null && band.to <= from)) return false;
    if (band.kind === "partition") return band.cut.includes(link) && (band.opened[link] ?? Infinity) > from;
    return band.kind === "link" ? band.link === link : band.node === receiver;
  });
  return found.find((band) => band.kind !== "link" || band.isBlocked) ?? found[0];
}

/** The sentence about an event. The beginning of a fault may lie before the events that are held. */
export function sentenceAt(inquiry: Inquiry, id: number): Sentence[] {
  const event = inquiry.history.event(id) ?? inquiry.history.lasting.find((each) => each.id === id);
  return event === undefined ? [] : [inquiry.tell(event)];
}

export const faultSentences = (inquiry: Inquiry, fault: Band | undefined): Sentence[] =>
  fault === undefined ? [] : sentenceAt(inquiry, fault.event);

/** The sentence about the fault that the disk of a node had at an event. */
export function diskSentences(inquiry: Inquiry, node: string, event: RecordedEvent): Sentence[] {
  const { history } = inquiry;
  if (!faultsOfNode(history, node, event).some(({ part }) => part === "disk")) return [];
  const broken = [...history.lasting, ...history.lab].findLast(
    (each) => each.at <= event.at && detailOf(each, "disk").node === node && !detailOf(each, "disk").heal,
  );
  return broken === undefined ? [] : [inquiry.tell(broken)];
}

/** The latest rule of a scenario that was in force and names this message. */
function ruleFor(history: History, send: RecordedEvent, acts: readonly string[]): RecordedEvent | undefined {
  const ended = new Set<string | undefined>();
  for (const event of history.lab.toReversed()) {
    if (event.at > send.at) continue;
    const { name, detail } = typed(event);
    if (name === "heal" && detail.rules === true) break;
    if (name === "end-rule") ended.add(detail.name);
    if (name !== "rule" || ended.has(detail.name) || !acts.includes(detail.do ?? "")) continue;
    const { message = send.name, from = send.node, to = send.peer, key = send.key } = detail;
    if (message === send.name && from === send.node && to === send.peer && key === send.key) return event;
  }
  return undefined;
}

/** Why a message had not arrived at the event `needed`, the fault first. Empty when it had arrived. */
export function hindranceOf(inquiry: Inquiry, send: RecordedEvent, needed: RecordedEvent): Sentence[] {
  const { history } = inquiry;
  if (send.message === undefined || send.peer === undefined) return [];
  const [arrival] = history.receives(send.message);
  if (arrival !== undefined && arrival.at <= needed.at) return [];
  const lost = arrival === undefined ? history.lost(send.message) : undefined;
  const isDropped = detailOf(lost, "lost").reason === "rule";
  const way = { sender: send.node, receiver: send.peer, from: send.at, to: (lost ?? needed).at };
  const fault = isDropped ? undefined : faultOn(history, way);
  const acts = isDropped ? ["drop"] : lost === undefined ? ["delay", "hold"] : [];
  const rule = fault === undefined ? ruleFor(history, send, acts) : undefined;
  const fate =
    arrival === undefined
      ? say(inquiry.tell(lost ?? send).words, send, lost)
      : say(
          `${send.name} from ${send.node} to ${send.peer} took ${duration(arrival.at - send.at)}, and arrived ${duration(arrival.at - needed.at)} too late.`,
          send,
          arrival,
        );
  return [...(rule === undefined ? faultSentences(inquiry, fault) : [inquiry.tell(rule)]), fate];
}

/** Why a question had no answer at the event `needed`: it did not arrive, was not answered, or the answer did not arrive. */
export function silenceOf(
  inquiry: Inquiry,
  question: RecordedEvent,
  needed: RecordedEvent,
  isAnswer: (send: RecordedEvent) => boolean,
): Sentence[] {
  const { history } = inquiry;
  const there = hindranceOf(inquiry, question, needed);
  const [arrival] = question.message === undefined ? [] : history.receives(question.message);
  if (there.length > 0 || arrival === undefined) return there;
  const answer = history
    .lane(arrival.node)
    .slice(...history.span(arrival.node, arrival.at, needed.at))
    .find((event) => event.type === "send" && event.peer === question.node && isAnswer(event));
  if (answer !== undefined) return hindranceOf(inquiry, answer, needed);
  if (blindSpot(history, arrival.node, arrival.at, needed.at) !== null)
    return [
      { words: `The recording does not show whether ${arrival.node} answered ${question.name}.`, events: [] },
    ];
  const fault = faultOn(history, {
    sender: arrival.node,
    receiver: arrival.node,
    from: arrival.at,
    to: needed.at,
  });
  return [
    say(
      `${arrival.node} received ${question.name} from ${question.node}, but did not answer in time.`,
      arrival,
    ),
    ...(fault === undefined ? diskSentences(inquiry, arrival.node, needed) : faultSentences(inquiry, fault)),
  ];
}

/** Why a node sent nothing to another one at this event, as far as its beliefs tell. */
export function avoidanceOf(inquiry: Inquiry, event: RecordedEvent, avoided: string): Sentence[] {
  const belief = inquiry.before(event).find((each) => detailOf(each, "member").about === avoided);
  const status = detailOf(belief, "member").status ?? "alive";
  if (belief === undefined || status === "alive") return [];
  if (blindSpot(inquiry.history, event.node, belief.at, event.at) !== null) return [];
  const way = { sender: event.node, receiver: avoided, from: belief.at, to: belief.at };
  const believed = status === "left" ? "had left" : `was ${status}`;
  return [
    ...faultSentences(inquiry, faultOn(inquiry.history, way)),
    say(`${event.node} believed that ${avoided} ${believed}, and did not ask it.`, belief),
  ];
}
