/**
 * The shortest causal path between two events, or the proof that there is none.
 *
 * Shortest means: with the fewest messages. Steps along a lane cost nothing, so after k messages it is enough to know
 * the earliest event reached in each lane. Each round reads only the part of a lane that the round before has added.
 *
 * That there is no path from a to b is proved by the edge of b's past in a's lane: it lies before a.
 */
import { lacksMessages } from "../../trace/imported/highlights.ts";
import type { NodeId } from "../../ids.ts";
import { plural } from "../../text/phrases.ts";
import { duration } from "../../text/time.ts";
import type { Causality } from "../../trace/order/causality.ts";
import type { Claim } from "../claims/claim.ts";
import { claiming, remark, type Sentence } from "../claims/sentence.ts";
import { isJoined } from "../../trace/cluster.ts";
import { carriesDataIn } from "../../trace/order/data-messages.ts";
import { labLane, type RecordedEvent } from "../../events/event.ts";
import { describeGaps, gapsBetween, gapSentence } from "../../trace/gaps.ts";
import { type EventLog, programOrder } from "../../trace/event-log.ts";
import { guessedMessage, isWritten, traceOf } from "../../trace/imported/imported.ts";
import { blindnessOf, coneCaveat } from "../../trace/outside.ts";
import { laneName, writtenName } from "../../trace/imported/sketched.ts";
import { isTimed } from "../../trace/imported/times.ts";
import { writtenText } from "../../trace/imported/written.ts";
import { type Draft, type Explanation, type Inquiry, is, placeOf, say } from "../explanation.ts";
import { guessesAmong, surestWay } from "./guesses.ts";
import { readerOf } from "../../kinds/readers.ts";

interface Hop {
  readonly send: RecordedEvent;
  readonly receive: RecordedEvent;
}

interface Reached {
  readonly event: RecordedEvent;
  readonly hops: readonly Hop[];
}

/** The messages of a shortest path; null when there is no path. `order` must count the same messages as `isCause`. */
export function shortestPath(
  eventLog: EventLog,
  order: Causality,
  [from, to]: readonly [RecordedEvent, RecordedEvent],
  isCause: (receive: RecordedEvent) => boolean = () => true,
): readonly Hop[] | null {
  if (order.relation(from.id, to.id) !== "before") return null;
  /** In each lane, the end of the part that is in the past of `to` and has not been read. */
  const ends = new Map<NodeId, number>();
  for (const [node, { lastPast }] of order.cone(to.id))
    if (lastPast !== null) ends.set(node, placeOf(eventLog, lastPast) + 1);
  let front = new Map<NodeId, Reached>([[from.node, { event: from, hops: [] }]]);
  while (front.size > 0 && !front.has(to.node)) {
    const next = new Map<NodeId, Reached>();
    for (const [node, { event, hops }] of front) {
      const start = placeOf(eventLog, event);
      const unread = eventLog.lane(node).slice(start, ends.get(node));
      ends.set(node, Math.min(start, ends.get(node) ?? 0));
      for (const send of unread) {
        if (send.type !== "send" || send.message === undefined) continue;
        for (const receive of eventLog.receives(send.message)) {
          const best = next.get(receive.node);
          if (!isCause(receive) || (best !== undefined && programOrder(best.event, receive) < 0)) continue;
          if (placeOf(eventLog, receive) < (ends.get(receive.node) ?? 0))
            next.set(receive.node, { event: receive, hops: [...hops, { send, receive }] });
        }
      }
    }
    front = next;
  }
  return front.get(to.node)?.hops ?? null;
}

/** With `dataOrder`, the order by messages that carry data, only those messages count. */
export function explainPath(
  inquiry: Inquiry,
  one: RecordedEvent,
  other: RecordedEvent,
  dataOrder: Causality | null = null,
): Explanation {
  return inquiry.checked(draftPath(inquiry, one, other, dataOrder));
}

function draftPath(
  inquiry: Inquiry,
  one: RecordedEvent,
  other: RecordedEvent,
  dataOrder: Causality | null,
): Draft {
  const order = dataOrder ?? inquiry.causality;
  const { eventLog } = inquiry;
  const question = `Is there a causal path between ${nounOf(eventLog, one)} and ${nounOf(eventLog, other)}?`;
  if (one.id === other.id)
    return { question, answer: [remark("They are the same event.")], sentences: [inquiry.tell(one)] };
  const [from, to] = order.relation(one.id, other.id) === "after" ? [other, one] : [one, other];
  const shortest = shortestPath(
    eventLog,
    order,
    [from, to],
    dataOrder === null ? undefined : carriesDataIn(eventLog),
  );
  if (shortest === null) return { question, ...noPath(inquiry, order, from, to) };
  const links = surestWay(eventLog, order, from, to);
  const hops =
    links
      ?.filter(({ isMessage }) => isMessage)
      .map(({ cause, effect }) => ({ send: cause, receive: effect })) ?? shortest;
  const guesses = guessesAmong(eventLog, links ?? []);
  const lanes = [from, ...hops.map(({ receive }) => receive)].map(({ node }) => laneName(eventLog, node));
  const path =
    links === null
      ? "The shortest path"
      : guesses.length === 0
        ? "A path without guesses"
        : "The path with the fewest guesses";
  const way =
    hops.length === 0
      ? `Both are in the lane of ${lanes[0]}, so the path needs no message.`
      : `${path} takes ${plural(hops.length, "message")}${dataOrder === null || links !== null ? "" : " with data"}: ${lanes.join(" → ")}.`;
  const [first, last] = [nounOf(eventLog, from), nounOf(eventLog, to)];
  const { seesInside } = readerOf(eventLog);
  const verdict = !seesInside
    ? `Yes: ${last} could have known of ${first}.`
    : guesses.length === 0
      ? `Yes: ${first} happened before ${last}.`
      : `Only if the import has guessed right: the file does not prove that ${first} happened before ${last}.`;
  return {
    question,
    answer: [
      claiming(verdict, ...leadsTo(inquiry, from, to)),
      claiming(
        `${way}${seesInside ? "" : ` ${coneCaveat(eventLog)}`}`,
        ...hopClaims(inquiry, from, hops, to),
      ),
    ],
    sentences: [
      ...(hops[0]?.send.id === from.id ? [] : [inquiry.tell(from)]),
      ...hops.map((hop) => hopSentence(eventLog, hop)),
      ...(hops.at(-1)?.receive.id === to.id ? [] : [inquiry.tell(to)]),
      ...guesses,
    ],
    ...(guesses.length > 0 && { guesses }),
  };
}

/** A loss follows its send, and is not a part of the lane in which it is recorded. */
const inLane = (inquiry: Inquiry, event: RecordedEvent): RecordedEvent =>
  (event.type === "lost" ? inquiry.sendOf(event) : undefined) ?? event;

const leadsTo = (inquiry: Inquiry, cause: RecordedEvent, effect: RecordedEvent): Claim[] => [
  { kind: "reached", cause: cause.id, effect: inLane(inquiry, effect).id },
];

/** Each message leaves the node at which the one before it has arrived, and after that. */
function hopClaims(inquiry: Inquiry, from: RecordedEvent, hops: readonly Hop[], to: RecordedEvent): Claim[] {
  const [arrivals, departures] = [
    [from, ...hops.map(({ receive }) => receive)],
    [...hops.map(({ send }) => send), to],
  ];
  return arrivals.flatMap((arrival, index) => [
    is(departures[index]!, { node: arrival.node }),
    ...leadsTo(inquiry, arrival, departures[index]!),
  ]);
}

const nouns: ReadonlyMap<string, string> = new Map([
  ["send", "sending"],
  ["receive", "arrival"],
  ["lost", "loss"],
]);

/** An event as the subject of a sentence: "the put of cart at node-1". */
function nounOf(eventLog: EventLog, event: RecordedEvent): string {
  const { type, op, key } = event;
  if (event.node === labLane) return "the lab's action";
  const [name, node] = [nameOf(eventLog, event), laneName(eventLog, event.node)];
  if (isWritten(event)) return `${name} at ${node}`;
  if (type !== "local") return `the ${nouns.get(type)} of ${name} at ${node}`;
  const { seesInside, words } = readerOf(eventLog);
  if (!seesInside) return `“${words?.(eventLog, event, Infinity) ?? name}” at ${node}`;
  if (name === "request" && key !== undefined) return `the ${op} of ${key} at ${node}`;
  if (name === "stored" && key !== undefined) return `the storing of ${key} at ${node}`;
  return `the ${name === "reply" ? "response" : "event"} at ${node}`;
}

/** Inside a sentence of the lab, the words of others are quoted. */
function nameOf(eventLog: EventLog, event: RecordedEvent): string {
  if (isWritten(event)) return `“${writtenText(event)}”`;
  const sketched = event.type === "local" ? null : writtenName(eventLog, event);
  return sketched === null ? event.name : sketched === "" ? "a message" : `“${sketched}”`;
}

function hopSentence(eventLog: EventLog, { send, receive }: Hop): Sentence {
  const [from, to] = [laneName(eventLog, send.node), laneName(eventLog, receive.node)];
  const delay = isTimed(eventLog, send, receive) ? ` ${duration(receive.at - send.at)} later` : "";
  const text =
    isWritten(send) && send.name !== receive.name
      ? `From ${nounOf(eventLog, send)}, ${guessedMessage(receive) === null ? "a" : "a guessed"} message led to ${nounOf(eventLog, receive)}${delay}.`
      : `${from} sent ${nameOf(eventLog, send)}${send.key === undefined ? "" : ` for key ${send.key}`}, and ${readerOf(eventLog).seesInside ? `${to} received it` : `the lab delivered it to ${to}`}${delay}.`;
  const claims = [is(send, { type: "send" }), is(receive, { type: "receive" })];
  return say(claiming(text, ...claims, { kind: "arrived", send: send.id }), send, receive);
}

function noPath(
  inquiry: Inquiry,
  order: Causality,
  a: RecordedEvent,
  b: RecordedEvent,
): Omit<Draft, "question"> {
  const { eventLog } = inquiry;
  const both = [inquiry.tell(a), inquiry.tell(b)];
  if (a.node === labLane || b.node === labLane)
    return {
      answer: [remark("No: the lab acts from outside the cluster, so no message connects it with a node.")],
      sentences: both,
    };
  const gaps = gapsBetween(eventLog, a, b);
  if (gaps.length > 0)
    return {
      answer: [
        remark(
          `Not known: no recorded path leads from one to the other, but ${describeGaps(gaps)} may hide one.`,
        ),
      ],
      sentences: [...both, ...gaps.map((gap) => ({ ...remark(gapSentence(gap)), events: [gap.event] }))],
    };
  if (lacksMessages(eventLog))
    return {
      answer: [remark("Not known: no request leads from one to the other, but the log has no messages.")],
      sentences: both,
    };
  const { seesInside } = readerOf(eventLog);
  const blindness = blindnessOf(eventLog, Math.min(a.at, b.at), Math.max(a.at, b.at));
  if (blindness !== null && !seesInside)
    return {
      answer: [remark(`Not known: no recorded bytes lead from one to the other, but ${blindness}.`)],
      sentences: both,
    };
  const relation = inquiry.causality.relation(a.id, b.id);
  const unheard = (cause: RecordedEvent, effect: RecordedEvent): Claim[] =>
    cause.type === "lost" ? [] : [{ kind: "unreached", cause: cause.id, effect: inLane(inquiry, effect).id }];
  const claims =
    relation === "concurrent"
      ? [...unheard(a, b), ...unheard(b, a)]
      : relation === "before"
        ? leadsTo(inquiry, a, b)
        : leadsTo(inquiry, b, a);
  const answer =
    relation === "concurrent"
      ? `No: they are concurrent. ${traceOf(a) === null ? "Neither could have known of the other." : "No traced message leads from one to the other."}`
      : "Not by messages that carry data. Other messages, such as gossip, do connect them.";
  const news = order === inquiry.causality ? "news" : "data";
  const unknownTo = (event: RecordedEvent, observer: RecordedEvent): Sentence => {
    if (event.type === "lost") return remark("No node can see the loss of a message.");
    const edge = order.cone(observer.id).get(event.node)?.lastPast ?? null;
    const since = eventLog.wholeFrom === null && !isJoined(eventLog) ? "" : " in this part of the recording";
    const [who, whose] = [laneName(eventLog, observer.node), laneName(eventLog, event.node)];
    // The checker knows only the order by all messages.
    const first = eventLog.lane(event.node)[edge === null ? 0 : placeOf(eventLog, edge) + 1]!;
    const nothingLater = order === inquiry.causality && !eventLog.isPart ? unheard(first, observer) : [];
    if (edge === null)
      return say(
        claiming(
          `By then, ${who} had no ${news} from ${whose}${since}, not even through others.`,
          ...nothingLater,
        ),
      );
    if (gapsBetween(eventLog, edge, observer).length > 0)
      return remark(`A gap may hide the latest ${news} that ${who} had from ${whose}.`);
    const gap = isTimed(eventLog, event, edge) ? `${duration(event.at - edge.at)} ` : "";
    return say(
      claiming(
        `By then, the latest ${news} that ${who} had from ${whose} was its ${nameOf(eventLog, edge)}, sent ${gap}before ${nounOf(eventLog, event)}.`,
        is(edge, { type: "send" }),
        ...leadsTo(inquiry, edge, observer),
        ...nothingLater,
      ),
      edge,
    );
  };
  return {
    answer: [claiming(seesInside ? answer : `${answer} ${coneCaveat(eventLog)}`, ...claims)],
    sentences: [...both, unknownTo(a, b), unknownTo(b, a)],
  };
}
