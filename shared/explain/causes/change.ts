/**
 * Explains what the one fault of a what-if has to do with a result: whether it comes too late, whether the result waits
 * for it or does without it, and which other way leads there. All of that is the order of recorded events, and the chains
 * of messages between them. It knows no protocol, so it never says why a node has decided something.
 */
import type { NodeId } from "../../ids.ts";
import { listed } from "../../text/listed.ts";
import { timeOrder } from "../../trace/event-log.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { isRequest } from "../../trace/clients/requests.ts";
import { detailOf, isLocal } from "../../events/typed.ts";
import type { Claim } from "../claims/claim.ts";
import { claiming, type Sentence } from "../claims/sentence.ts";
import { inOrder, type Inquiry, is, say } from "../explanation.ts";
import { lifetimesOf } from "../../trace/faults/intervals.ts";

export interface Change {
  /** The send that is lost or late, or the lab's kill. */
  readonly hit: RecordedEvent;
  /** What comes before this event only sets the scene. */
  readonly start: RecordedEvent;
  /** Whether a message is a part of what the lesson shows. */
  readonly isTold: (end: RecordedEvent) => boolean;
  /** The name of a message, in quotes. */
  readonly nameOf: (send: RecordedEvent) => string;
}

export interface ChangedResult {
  /** A sentence without its full stop: "B commits k". */
  readonly words: string;
  /** In order. Empty for something that does not happen. */
  readonly events: readonly RecordedEvent[];
  /** The timeouts and arrivals that lead to these events, in order. */
  readonly way: readonly RecordedEvent[];
  /** Those among them that are new: timers that send nothing without the change, and messages that do not lead there. */
  readonly detour: readonly RecordedEvent[];
  /** Whether a message like this one leads to the result without the change. */
  readonly isUsual: (send: RecordedEvent) => boolean;
  /** The nodes whose answers have brought it about. Empty for a failure. */
  readonly quorum: readonly string[];
  readonly differs: boolean;
}

/** The claim that a chain of messages leads from an event to one of some others. */
export function leadsTo(
  { causality }: Inquiry,
  cause: RecordedEvent,
  effects: readonly RecordedEvent[],
): Claim {
  const effect = effects.find(
    ({ id }) => causality.relation(cause.id, id) !== "concurrent" && id >= cause.id,
  );
  return { kind: "reached", cause: cause.id, effect: (effect ?? effects.at(-1)!).id };
}

/** The most important first. Their claims have not been checked. */
export function explainChange(inquiry: Inquiry, change: Change, result: ChangedResult): Sentence[] {
  const { hit } = change;
  const crashed = detailOf(hit, "kill").node;
  const last = result.events.at(-1);
  if (last !== undefined && timeOrder(last, hit) < 0 && !result.differs) {
    const moment = crashed === undefined ? "this message is sent" : `${crashed} crashes`;
    return [say(claiming(`${result.words} before ${moment}.`, inOrder(last, hit)), last, hit)];
  }
  return crashed === undefined
    ? aboutMessage(inquiry, change, result)
    : aboutCrash(inquiry, change, result, crashed as NodeId);
}

/** ": A and C are enough", for a quorum that has brought the result about without one of these nodes. */
function enoughWithout(nodes: readonly string[], { events, way, quorum }: ChangedResult): string {
  const actors: readonly (string | undefined)[] = [
    ...events.map(({ node }) => node),
    ...way.map(({ peer }) => peer),
  ];
  const isEnough =
    quorum.includes(events.at(-1)!.node) &&
    quorum.every((node) => actors.includes(node)) &&
    nodes.some((node) => !quorum.includes(node));
  return isEnough ? `: ${listed(quorum)} ${quorum.length === 1 ? "is" : "are"} enough` : "";
}

function aboutMessage(inquiry: Inquiry, change: Change, result: ChangedResult): Sentence[] {
  const { hit } = change;
  const { words, way } = result;
  const events = result.events.filter((event) => !isRequest(event));
  const last = events.at(-1);
  if (last === undefined || timeOrder(last, hit) < 0) return [];
  const [arrival] = inquiry.eventLog.receives(hit.message!);
  const detour = detourOf(inquiry, change, result);
  if (arrival === undefined || timeOrder(last, arrival) < 0) {
    const unarrived: Claim = { kind: "unarrived", send: hit.id, before: last.id };
    const { error, answered = [] } = detailOf(last, "reply");
    if (error !== undefined && answered.length > 0 && hit.request === last.request) {
      const text = `This message does not arrive in time, and only ${listed(answered.toSorted())} ${answered.length === 1 ? "has" : "have"} responded when the request fails.`;
      return [say(claiming(text, unarrived, is(last, { has: { error, answered } })), hit, last)];
    }
    const fate = arrival === undefined ? "without this message" : "before the late message arrives";
    const isOwn = (hit.request ?? last.request) === (last.request ?? hit.request);
    const text = `${words} ${fate}${isOwn ? enoughWithout([hit.node, hit.peer!], result) : ""}.`;
    return [say(claiming(text, unarrived), hit, last), ...detour];
  }
  if (timeOrder(events[0]!, arrival) < 0) return detour;
  if (way.includes(arrival)) {
    const text = `${words} only once the late message has arrived.`;
    return [say(claiming(text, leadsTo(inquiry, arrival, events)), arrival, last), ...detour];
  }
  const isBefore = events[0] === arrival ? [] : [inOrder(arrival, events[0]!)];
  const inTime = claiming(
    `${words} after the late message has arrived.`,
    { kind: "arrived", send: hit.id },
    ...isBefore,
  );
  return result.differs ? detour : [say(inTime, arrival, last), ...detour];
}

function aboutCrash(inquiry: Inquiry, change: Change, result: ChangedResult, node: NodeId): Sentence[] {
  const { hit } = change;
  const { words, events, way } = result;
  const last = events.at(-1);
  if (detailOf(last, "request-failed").node === node)
    return [
      say(
        claiming(`${node} is still down when this request is made.`, { kind: "down", node, at: last!.id }),
        hit,
        last,
      ),
    ];
  const sentences = placeOfCrash(inquiry, change, result, node);
  if (last === undefined || timeOrder(last, hit) < 0) return sentences;
  const outlives = (arrival: RecordedEvent) =>
    arrival.peer === node && timeOrder(inquiry.sendOf(arrival)!, hit) < 0 && timeOrder(hit, arrival) < 0;
  const survivor = way.find(outlives);
  const enough = enoughWithout([node], result);
  const silence: Claim = { kind: "none", of: { node, type: "send" }, after: hit.id, before: last.id };
  if (survivor !== undefined) {
    const claim = inOrder(inquiry.sendOf(survivor)!, hit, survivor);
    sentences.push(
      say(claiming(`Messages that ${node} has already sent still arrive.`, claim), hit, survivor),
    );
  } else if (enough !== "")
    sentences.push(say(claiming(`${words} without ${node}${enough}.`, inOrder(hit, last)), hit, last));
  else if (!result.differs && inquiry.checker.refute(silence) === null)
    sentences.push(say(claiming(`${words} without a further message from ${node}.`, silence), hit, last));
  return [...sentences, ...detourOf(inquiry, change, result)];
}

/** Between the last message that the node has sent, and the first that finds it down and could be to blame. */
function placeOfCrash(
  { eventLog }: Inquiry,
  { hit, start, isTold, nameOf }: Change,
  { differs, isUsual }: ChangedResult,
  node: NodeId,
): Sentence[] {
  const restart = lifetimesOf(eventLog)
    .of(node)
    .find(({ start }) => start !== undefined && start.id > hit.id)?.start;
  const sent = eventLog
    .lane(node)
    .filter((event) => event.type === "send" && event.peer !== node && isTold(event))
    .findLast((send) => send.id > start.id && timeOrder(send, hit) < 0);
  const loss = eventLog.all
    .filter((event) => event.peer === node && detailOf(event, "lost").reason === "unreachable")
    .filter((event) => !differs || isUsual(eventLog.send(event.message!)!))
    .find((event) => event.id > hit.id && event.id < (restart?.id ?? Infinity) && isTold(event));
  const missed = loss && eventLog.send(loss.message!);
  const clauses = [
    ...(sent ? [claiming(`after it has sent ${nameOf(sent)}`, is(sent, { node }), inOrder(sent, hit))] : []),
    ...(missed
      ? [
          claiming(
            `before ${nameOf(missed)} from ${missed.node} reaches it`,
            { kind: "dropped", send: missed.id, reason: "unreachable" },
            inOrder(hit, loss),
          ),
        ]
      : []),
  ];
  if (clauses.length === 0) return [];
  const words = `${node} crashes ${clauses.map((clause) => clause.words).join(", and ")}.`;
  return [say(claiming(words, ...clauses.flatMap(({ claims }) => claims)), sent, missed, hit)];
}

/** The first new timeout, and the first new message to the node that has missed one. Messages to other members of a quorum are left out. */
function detourOf(
  inquiry: Inquiry,
  { hit, nameOf }: Change,
  { events, detour, quorum }: ChangedResult,
): Sentence[] {
  const later = detour.filter((event) => timeOrder(hit, event) < 0 && event.message !== hit.message);
  const timeout = detour.find((event) => isLocal(event, "timer") && timeOrder(hit, event) < 0);
  const arrival = later.find(
    (event) =>
      event.type === "receive" && event.node === hit.peer && (event.peer === hit.node || quorum.length === 0),
  );
  const steps = [timeout, arrival].filter((event) => event !== undefined).sort(timeOrder);
  if (steps.length === 0) return [];
  const names = steps.map((step) => {
    const send = inquiry.sendOf(step);
    if (send === undefined) return `a timeout at ${step.node}`;
    const isLike = nameOf(send) === nameOf(hit) && send.node === hit.node;
    return `${isLike ? "another " : ""}${nameOf(send)} from ${send.node} to ${step.node}`;
  });
  const claims = steps.map((step) => leadsTo(inquiry, step, events));
  const words = `Unlike in the lesson, this result follows from ${listed(names)}.`;
  return [say(claiming(words, ...claims), ...steps)];
}
