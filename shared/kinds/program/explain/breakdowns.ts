/** Explains a run that broke down: a process that ended or broke the protocol, and a storm of messages. */
import { withCommas } from "../../../text/phrases.ts";
import { inShort } from "../../../checks/value.ts";
import { duration } from "../../../text/time.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import { message } from "../../../explain/anomalies/clauses.ts";
import { type Evidence, least } from "../../../explain/anomalies/evidence.ts";
import {
  type Account,
  atLeast,
  is,
  none,
  note,
  type Passage,
  show,
  told,
} from "../../../explain/anomalies/told.ts";
import { counted, withArticle } from "../../../explain/anomalies/words.ts";
import { detailOf, fieldOf } from "../../../trace/typed.ts";
import { stormAdvice } from "../host/storm.ts";
import { bodyTextOf, isCut } from "../trace/atoms.ts";
import { bodyOf, contentOf } from "./bodies.ts";
import type { ProgramEvidence } from "./types.ts";

/** So many of the last recorded messages show what a storm consists of. */
const stormSampleMax = 20_000;
const shownMax = 6;

/** The first sentence of the judge is the headline. The others stay as they are, because they may quote stderr. */
function accountOf(summary: string, passage: Passage, nodes: readonly string[]) {
  const [headline = summary] = summary.split(/\.(?:\s|$)|\n/, 1);
  const rest = summary.slice(headline.length + 1).trim();
  return { headline, passages: [passage, rest === "" ? [] : [rest]], value: null, nodes };
}

const quoted = (event: RecordedEvent): string => {
  const body = bodyOf(event);
  return body === null ? "" : `: ${inShort(body, 100)}`;
};

/** A node that ends within this time after its first unasked reply may have ended because of it. */
const soonMs = 1_000;

const has = (event: RecordedEvent | undefined, field: RegExp) =>
  field.test((event && bodyTextOf(event)) ?? "");

/** Go's library ends a node that gets a reply to a message without `msg_id`, unless its type has a handler. */
function tellUnaskedReply(
  evidence: Evidence,
  before: readonly RecordedEvent[],
  crash: RecordedEvent,
): Passage {
  const got = before.find(
    (event) => event.type === "receive" && has(evidence.sendOf(event), /"in_reply_to":\s*(?:0|null)\b/),
  );
  const countsFromZero = () => before.some((event) => event.type === "send" && has(event, /"msg_id":\s*0\b/));
  if (got === undefined || !got.name.endsWith("_OK") || crash.at - got.at > soonMs || countsFromZero())
    return [];
  return [
    told`${got.peer!} had answered a message without msg_id, so its ${got.name} matches no call of ${got.node}.`.with(
      { kind: "arrived", send: evidence.sendOf(got)!.id, before: crash.id },
    ),
    "Such a reply needs a handler for its type.",
  ];
}

/** `event`: the lab's "exited", or a node's "misbehaved". */
export function explainCrash(evidence: Evidence, summary: string, event: RecordedEvent): Account {
  const node = event.node === labLane ? (fieldOf(event, "node") ?? "") : event.node;
  const before = evidence.during(node, -Infinity, event.at);
  const input = before.findLast(
    ({ type, name }) => type === "receive" || (type === "local" && name === "request"),
  );
  const [send, { kind }] = [evidence.sendOf(input), detailOf(event, "misbehaved")];
  const marks = [
    show(event, "wrong", kind ?? "ended"),
    show(
      before.findLast(({ type, name }) => type === "local" && name === "log"),
      "context",
      "stderr",
    ),
  ];
  const passage = [];
  if (input !== undefined && input.life === before.at(-1)!.life && evidence.isWhole(input.at, event.at)) {
    const type = detailOf(input, "request").type ?? "request";
    const last = send
      ? told`${message(send, send.node, node)} from ${send.node}`
      : `${withArticle(type)} from a client`;
    const mark = show(send ?? input, send ? "hop" : "write", send?.name ?? type);
    // The judge's sentence already names a request of the set-up.
    if (send === undefined && input.op === "internal") marks.push(mark);
    else
      passage.push(
        told`The last message that ${node} got was ${last}, ${duration(event.at - input.at)} before that${quoted(send ?? input)}.`.with(
          none({ node, type: "receive" }, input, event),
          none({ node, type: "local", name: "request" }, input, event),
          mark,
        ),
      );
    if (kind === "ended") passage.push(...tellUnaskedReply(evidence, before, event));
  }
  const account = accountOf(summary, passage, [node]);
  return { ...account, headline: told`${account.headline}`.with(...marks) };
}

const largest = <Key>(groups: Map<Key, RecordedEvent[]>): RecordedEvent[] =>
  least(groups.values(), ({ length }) => -length) ?? [];

/** The copies by which a message came back to a node that had sent it. Null when no node passes on each copy. */
function circleOf(evidence: ProgramEvidence, copies: readonly RecordedEvent[]): RecordedEvent[] | null {
  const chain = [copies[0]!];
  const arrivals = Map.groupBy(copies, ({ peer }) => peer);
  const sends = Map.groupBy(copies, ({ node }) => node);
  if (![...sends.keys()].some((node) => (arrivals.get(node)?.length ?? 0) > shownMax)) return null;
  while (chain.length < shownMax) {
    const arrival = evidence.arrivalOf(chain.at(-1)!);
    const onward =
      arrival &&
      sends
        .get(arrival.node)
        ?.filter(({ seq }) => seq > arrival.seq)
        .slice(0, evidence.run.nodes.length);
    const next = onward?.find(({ peer }) => chain.some(({ node }) => node === peer)) ?? onward?.[0];
    if (next === undefined) return null;
    chain.push(next);
  }
  return chain;
}

/** The host's advice on forwarded requests and on services is exact, and stays. Its general advice gives way to ours. */
function withAdvice(summary: string, advice: string): string {
  if (summary.endsWith(stormAdvice.forwarded) || summary.endsWith(stormAdvice.service)) return summary;
  return `${summary.replace(` ${stormAdvice.node}`, "")} ${advice}`;
}

/**
 * Two nodes that repeat a message to each other on timers look like a circle too. It certainly is one when the copies
 * multiply, so that many still wait, or when they are a client's request.
 */
function mayBeTimers(evidence: Evidence, copies: readonly RecordedEvent[], send: RecordedEvent): boolean {
  const waiting = copies.filter((copy) => !evidence.arrivalOf(copy) && !evidence.isDropped(copy));
  return (
    waiting.length * 3 < copies.length &&
    detailOf(send, "send").src === undefined &&
    copies.some(({ node, peer }) => node === send.peer && peer === send.node)
  );
}

const hops = (sends: readonly RecordedEvent[]) => sends.map((send) => show(send, "hop", send.name));

/** Tells how the copies of one message came about. */
function tellCopies(evidence: ProgramEvidence, summary: string, copies: readonly RecordedEvent[]) {
  const repeats = largest(Map.groupBy(copies, ({ node, peer }) => `${node}>${peer}`));
  const [first, last] = [repeats[0]!, repeats.at(-1)!];
  const { node, peer = "", name } = first;
  const circle = circleOf(evidence, copies);
  if (circle !== null && !mayBeTimers(evidence, copies, first)) {
    const way = [circle[0]!.node, ...circle.map((send) => send.peer)].join(" → ");
    const passage = [
      told`The same ${name} was sent at least ${counted(copies.length, "time")}${quoted(circle[0]!)}.`.with(
        atLeast(copies.length, { type: "send", name }),
      ),
      told`It goes round: ${way}, and so on.`.with(
        ...circle
          .slice(1)
          .flatMap((send, index) => [
            is(send, { name, node: circle[index]!.peer }),
            { kind: "arrived", send: circle[index]!.id, before: send.id } as const,
          ]),
        ...hops(circle),
        note(circle.at(-1), "passed on for ever"),
      ),
    ];
    const advised = withAdvice(summary, "A node must not pass on what it has seen before.");
    return accountOf(
      advised,
      passage,
      circle.map((send) => send.node),
    );
  }
  const some = repeats.slice(0, shownMax);
  const pace = duration((last.at - first.at) / Math.max(1, repeats.length - 1));
  const repeated =
    told`${node} sent ${peer} the same ${name} ${counted(repeats.length, "time")}, once every ${pace}${quoted(first)}.`.with(
      atLeast(repeats.length, { type: "send", node, peer, name }),
      ...hops(some),
      note(some.at(-1), `sent ${counted(repeats.length, "time")}`),
    );
  const back = told`${peer} sent it to ${node} too.`.with(
    atLeast(1, { type: "send", node: peer, peer: node, name }),
  );
  const advice =
    circle === null
      ? "Wait longer before you send a message again, and stop when it is acknowledged."
      : "If a timer sends it, wait longer, and stop when it is acknowledged. Otherwise, pass on only what is new.";
  return accountOf(withAdvice(summary, advice), circle === null ? [repeated] : [repeated, back], [node]);
}

export function explainStorm(evidence: ProgramEvidence, summary: string): Account {
  const all = evidence.events.filter(({ type }) => type === "send");
  const sample = all.slice(-stormSampleMax);
  // Acknowledgements are as frequent as what they answer, and say less.
  const asked = sample.filter((send) => !bodyTextOf(send)?.includes('"in_reply_to"'));
  // Bodies that were cut may differ in what is not recorded.
  const whole = (asked.length * 10 > sample.length ? asked : sample).filter((send) => !isCut(send));
  const [example] = largest(Map.groupBy(whole, contentOf));
  const content = example && contentOf(example);
  const copies = all.filter((send) => send.name === example?.name && contentOf(send) === content);
  if (copies.length > shownMax) return tellCopies(evidence, summary, copies);
  const ofType = largest(Map.groupBy(all, ({ name }) => name));
  if (ofType.length === 0) return accountOf(summary, [], []);
  const { name, node } = ofType[0]!;
  const share =
    told`Of ${counted(all.length, "recorded message")}, ${withCommas(ofType.length)} are of the type ${name}${ofType.some(isCut) ? "" : ", with ever new bodies"}.`.with(
      atLeast(ofType.length, { type: "send", name }),
      ...hops(example ? copies : ofType.slice(0, shownMax)),
    );
  return accountOf(summary, [share], [example?.node ?? node]);
}

/** More messages than this, for each operation and in each second of each node, may have kept the nodes from their work. */
const busyFrom = 500;

/** Adds sentences to the account of another failure, if the nodes were close to a storm. The picture stays. */
export function withOverload(evidence: ProgramEvidence, account: Account): Account {
  const { events, run } = evidence;
  const sends = events.filter(({ type }) => type === "send");
  const seconds = ((sends.at(-1)?.at ?? 0) - (sends[0]?.at ?? 0)) / 1_000;
  if (sends.length <= busyFrom * Math.max(run.history.length, seconds * run.nodes.length)) return account;
  const count = `${counted(sends.length, "message")} for ${counted(run.history.length, "operation")}`;
  const summary = `The nodes sent at least ${count}, so they may have been too busy to keep up.`;
  const storm = explainStorm(evidence, summary).passages.flat();
  const passage = [
    told`${summary}`.with(atLeast(sends.length, { type: "send" })),
    ...storm.map((each) => (typeof each === "string" ? each : told`${each.text}`.with(...each.claims))),
  ];
  return { ...account, passages: [...account.passages, passage] };
}
