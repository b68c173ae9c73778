/** Explains the requests of any kind of node by their messages, and by the order of the versions (versions.ts). */
import type { Key } from "../../ids.ts";
import { memoise } from "../../memoise.ts";
import { claiming } from "../claims/sentence.ts";
import { describeVersion } from "../../trace/keys/describe-version.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { timeOrder } from "../../trace/event-log.ts";
import { isReply, isRequest } from "../../trace/clients/requests.ts";
import { valuesFound } from "../../trace/words/sentences.ts";
import { eventsOfKey, eventsOfRequest } from "../../trace/search/subjects.ts";
import { orderedVersionsAt, versionOrder, type Write } from "../../trace/keys/versions.ts";
import { claimedCause } from "./cause.ts";
import { type Draft, inOrder, type Inquiry, is } from "../explanation.ts";
import { firstStored } from "./writes.ts";
import { silenceOf } from "./undelivered.ts";
import type { Question } from "./question.ts";
import { detailOf, fieldOf } from "../../events/typed.ts";
import { describeAwaited, keptByHand } from "./by-hand.ts";

export function valueQuestions(inquiry: Inquiry, asked: RecordedEvent): Question<Draft>[] {
  if (asked.request === undefined || !(isRequest(asked) || isReply(asked))) return [];
  const events = eventsOfRequest(inquiry.eventLog, asked.request);
  const [began, event] = [events.find(isRequest), events.find(isReply)];
  if (began?.key === undefined) return [];
  if (event === undefined) return waitingQuestions(inquiry, began);
  if (fieldOf(event, "ok") !== true)
    return [{ kind: "failed request", event, explain: () => explainFailed(inquiry, events, event) }];
  if (event.op !== "get") return [];
  const answers = answersOf(inquiry, began.key);
  // A value may have been written twice. The read counts as stale only if even the later write is too old.
  const read = answers.get(event)?.at(-1);
  if (read === undefined && valuesFound(event)?.length !== 0) return [];
  // Versions also order concurrent writes, so this finds stale reads that the outline cannot.
  const missed = [...answers].findLast(
    ([reply, [oldest]]) => timeOrder(reply, began) < 0 && versionOrder(oldest!.dot, read?.dot ?? "") > 0,
  );
  const stale = missed && (() => explainStale(inquiry, events, missed[0], missed[1][0]!));
  const source = certainSource(answers.get(event) ?? [], events, event);
  const origin = source && (() => explainOrigin(inquiry, source, event));
  return [
    ...(stale ? [{ kind: "stale read", event, explain: stale } as const] : []),
    ...(origin ? [{ kind: "origin", event, explain: origin } as const] : []),
  ];
}

function waitingQuestions(inquiry: Inquiry, began: RecordedEvent): Question<Draft>[] {
  const awaited = describeAwaited(inquiry.eventLog, began);
  if (awaited === null) return [];
  const answer = [...claimedCause(inquiry.eventLog, awaited.held, began), awaited.need];
  const question = `Why is the ${began.op} of ${began.key} at ${began.node} still waiting?`;
  const explain = () => ({ question, answer, sentences: [inquiry.tell(began), ...awaited.held] });
  return [{ kind: "waiting request", event: began, explain }];
}

/**
 * The write that a read has returned. Its value does not tell that if it was written twice, or if the read found nothing,
 * as it does before any write. Then only the version that the reader writes back tells it.
 */
function certainSource(
  candidates: readonly Write[],
  events: readonly RecordedEvent[],
  reply: RecordedEvent,
): Write | undefined {
  if (candidates.length === 1 && candidates[0]!.op !== "delete") return candidates[0];
  const sent = events.filter(({ type, node }) => type === "send" && node === reply.node);
  return candidates.find(({ dot }) => sent.some((send) => fieldOf(send, "version") === dot));
}

/** The successful replies about a key, each with the writes that it may have acknowledged or read, oldest first. */
type Answers = ReadonlyMap<RecordedEvent, readonly Write[]>;
const answersByKey = memoise((_inquiry: Inquiry) => new Map<Key, Answers>());

function answersOf(inquiry: Inquiry, key: Key): Answers {
  const [{ eventLog }, known] = [inquiry, answersByKey(inquiry)];
  if (known.has(key)) return known.get(key)!;
  const writes = [...orderedVersionsAt(eventLog, key, null).writes.values()];
  writes.sort((a, b) => versionOrder(a.dot, b.dot));
  const byValue = Map.groupBy(writes, ({ op, value }) => (op === "delete" ? undefined : value));
  const byRequest = Map.groupBy(writes, ({ request }) => eventLog.event(request ?? 0)?.request);
  const answers = new Map<RecordedEvent, readonly Write[]>();
  for (const reply of eventsOfKey(eventLog, key).filter((each) => isReply(each) && fieldOf(each, "ok"))) {
    const values = valuesFound(reply);
    const found = values === null ? byRequest.get(reply.request) : byValue.get(values[0]);
    const earlier = found?.filter(({ at }) => at <= reply.at) ?? [];
    if (earlier.length > 0) answers.set(reply, earlier);
  }
  known.set(key, answers);
  return answers;
}

function explainFailed(inquiry: Inquiry, events: readonly RecordedEvent[], reply: RecordedEvent): Draft {
  const sent = events.filter(
    ({ type, node, at }) => type === "send" && node === reply.node && at <= reply.at,
  );
  const obstacles = [...new Map(sent.map((send) => [send.peer, send])).values()].flatMap((send) =>
    silenceOf(inquiry, send, reply, { request: reply.request }),
  );
  const error = fieldOf(reply, "error")?.replaceAll("_", " ") ?? "unknown";
  return {
    question: `Why did the ${reply.op} of ${reply.key} at ${reply.node} fail?`,
    answer: [
      ...claimedCause(inquiry.eventLog, obstacles, reply),
      claiming(`The request failed with the error “${error}”.`, is(reply, { has: { ok: false } })),
    ],
    sentences: inquiry.inTime([inquiry.tell(events.find(isRequest)!), ...obstacles, inquiry.tell(reply)]),
  };
}

function explainStale(
  inquiry: Inquiry,
  events: readonly RecordedEvent[],
  earlier: RecordedEvent,
  missed: Write,
): Draft {
  const [began, reply] = [events.find(isRequest)!, events.find(isReply)!];
  const received = events.filter(
    (event) => event.type === "receive" && event.node === reply.node && timeOrder(event, reply) < 0,
  );
  const values = missed.value === null ? [] : [missed.value];
  // Each node that answered had read its copy when it sent its answer.
  const kept = [began, ...received.flatMap((each) => inquiry.sendOf(each) ?? [])].flatMap((read) =>
    eventsOfKey(inquiry.eventLog, reply.key!)
      .filter((each) => each.peer === read.node && detailOf(each, "send").version === missed.dot)
      .flatMap((send) => keptByHand(inquiry.eventLog, send, read)),
  );
  const did = earlier.op === "get" ? "given a client" : "acknowledged";
  return {
    question: `Why did the read of ${reply.key} at ${reply.node} miss ${describeVersion(missed)}?`,
    answer: [
      ...claimedCause(inquiry.eventLog, kept, reply),
      claiming(
        `${earlier.node} had ${did} ${describeVersion(missed)} before this read began, but the read ended with an older version.`,
        is(earlier, { name: "reply", key: reply.key, has: { ok: true } }),
        earlier.op === "get"
          ? is(earlier, { mentions: values })
          : is({ id: missed.request ?? 0 }, { request: earlier.request, mentions: values }),
        inOrder(earlier, began, reply),
        is(reply, { lacks: values }),
      ),
    ],
    sentences: inquiry.inTime([
      ...kept,
      ...[earlier, began, ...received, reply].map((event) => inquiry.tell(event)),
    ]),
  };
}

function explainOrigin(inquiry: Inquiry, write: Write, reply: RecordedEvent): Draft {
  const { eventLog } = inquiry;
  const copies = eventsOfKey(eventLog, reply.key!).filter(
    (each) => detailOf(each, "stored").version === write.dot && each.at <= reply.at,
  );
  const way = [eventLog.event(write.request ?? 0) ?? [], copies, reply].flat();
  return {
    question: `Where did the result of the read of ${reply.key} at ${reply.node} come from?`,
    answer: [
      claiming(firstStored(write, reply.key!), { kind: "reached", cause: write.stored, effect: reply.id }),
    ],
    sentences: way.map((event) => inquiry.tell(event)),
  };
}
