/** Explains an acknowledged eventual write: who stored it, who missed it and why, and who kept a hint. */
import { claimedCause, nodeList } from "../../../../explain/causes/cause.ts";
import { type Draft, inOrder, type Inquiry, is } from "../../../../explain/explanation.ts";
import { explainUndelivered, namesFault } from "../../../../explain/causes/undelivered.ts";
import type { Claim } from "../../../../explain/claims/claim.ts";
import { claiming, type Sentence } from "../../../../explain/claims/sentence.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { timeOrder } from "../../../../trace/event-log.ts";
import { eventsOfRequest } from "../../../../trace/search/subjects.ts";
import { detailOf } from "../../../../events/typed.ts";
import { type RequestFlow, storesWrite } from "../flow.ts";
import { avoidanceOf } from "./absence.ts";
import { flushedAt } from "../../../../explain/waits/stalls.ts";
import { overwriteComparison } from "./comparisons.ts";

export const nounOf = ({ op }: RecordedEvent): string =>
  op === "get" ? "read" : op === "delete" ? "deletion" : "write";

/** Those events of a request at which a node stored its version. A write that reads first may also store older ones. */
export function storesOf(events: readonly RecordedEvent[]): RecordedEvent[] {
  const stores = events.filter(storesWrite);
  const copy = events.findLast(
    ({ name, type, op }) => name === "REPLICATE" && type === "send" && op !== "get",
  );
  const own = stores.findLast(
    (each) => copy === undefined || (each.node === copy.node && each.at <= copy.at),
  );
  return stores.filter(
    (each) => own !== undefined && detailOf(each, "stored").dot === detailOf(own, "stored").dot,
  );
}

/** The owners that a fault had kept the write from until an event, in one sentence that names the fault first. */
export function describeMisses(
  inquiry: Inquiry,
  flow: RequestFlow,
  owners: readonly string[],
  until: RecordedEvent,
): { answer: Sentence[]; sentences: Sentence[] } {
  const { eventLog } = inquiry;
  const [stored] = storesOf(eventsOfRequest(eventLog, flow.request));
  if (stored === undefined) return { answer: [], sentences: [] };
  const misses = owners
    .map((owner) => {
      const copy = eventLog.event(
        flow.legs.findLast(({ kind, to, sentAt }) => kind === "copy" && to === owner && sentAt < until.at)
          ?.sent ?? -1,
      );
      return {
        owner,
        reasons: copy
          ? explainUndelivered(inquiry, copy, until)
          : avoidanceOf(inquiry, owner, stored, stored),
      };
    })
    // A write that is only on its way to another zone, or in slow motion, has not been missed.
    .filter(({ reasons }) =>
      namesFault(
        inquiry,
        reasons.filter(({ delay }) => delay === undefined || delay.kind === "link"),
      ),
    );
  const [node, sentences] = [misses.map(({ owner }) => owner), misses.flatMap(({ reasons }) => reasons)];
  const unstored: Claim = {
    kind: "none",
    of: { node, name: "stored", request: flow.request },
    after: stored.id,
    before: until.id,
  };
  const mayStillArrive = sentences.some(({ byHand }) => byHand?.fate === "held back");
  const answer = claimedCause(eventLog, sentences, stored, flow.began.at).map((each, index, all) =>
    index < all.length - 1 || mayStillArrive
      ? each
      : claiming(
          `${each.words.slice(0, -1)}, so ${subjectAfter(each.words, node)} missed the ${nounOf(flow.began)}.`,
          ...each.claims,
          unstored,
        ),
  );
  return { answer, sentences };
}

/** "B was killed, so it missed the write." */
function subjectAfter(cause: string, nodes: readonly string[]): string {
  const names = nodeList(nodes);
  const isSubject = cause.startsWith(names) && /^ (was|were) \w+( off)?\.$/.test(cause.slice(names.length));
  return !isSubject ? names : nodes.length === 1 ? "it" : "they";
}

export function explainWrite(inquiry: Inquiry, flow: RequestFlow, reply: RecordedEvent): Draft {
  const { request, began } = flow;
  const events = eventsOfRequest(inquiry.eventLog, request);
  const [stores, hints] = [storesOf(events), events.filter(({ name }) => name === "hint-kept")];
  const others = flow.owners.filter((owner) => !stores.some(({ node }) => node === owner));
  const misses = describeMisses(inquiry, flow, others, events.at(-1)!);
  const targets = hints.map((hint) => detailOf(hint, "hint-kept").target ?? "an owner");
  const hinted = claiming(
    `${nodesOf(hints)} kept it as a hint for ${nodeList(targets)}.`,
    ...hints.map((hint) => is(hint, { name: "hint-kept", request })),
  );
  return {
    question: `Who stored the ${nounOf(began)} of ${flow.key}?`,
    answer: [
      ...describeStores(inquiry, events, stores, reply),
      ...misses.answer,
      ...(hints.length > 0 ? [hinted] : []),
    ],
    comparison: overwriteComparison(inquiry.eventLog, stores),
    sentences: inquiry.inTime([
      ...[began, ...stores, ...hints, reply].map((each) => inquiry.tell(each)),
      ...misses.sentences,
    ]),
  };
}

export const nodesOf = (events: readonly RecordedEvent[]): string => nodeList(events.map(({ node }) => node));

function describeStores(
  { eventLog }: Inquiry,
  events: readonly RecordedEvent[],
  stores: readonly RecordedEvent[],
  reply: RecordedEvent,
): Sentence[] {
  const repeated = events.find(({ name }) => name === "repeated");
  if (repeated !== undefined)
    return [
      claiming(
        "It had been executed before with the same idempotency token, so nothing was written.",
        is(repeated, { name: "repeated" }),
      ),
    ];
  const { early = [], late = [] } = Object.groupBy(stores, (each) =>
    timeOrder(each, reply) < 0 && flushedAt(eventLog, each) <= flushedAt(eventLog, reply) ? "early" : "late",
  );
  if (early.length === 0) return [];
  return [
    claiming(
      `${nodesOf(early)} stored the ${nounOf(reply)}${late.length > 0 ? ` before the response to the client, and ${nodesOf(late)} afterwards` : ""}.`,
      ...stores.map((each) => is(each, { name: "stored", request: reply.request })),
      ...late.filter((each) => flushedAt(eventLog, each) === each.at).map((each) => inOrder(reply, each)),
    ),
  ];
}
