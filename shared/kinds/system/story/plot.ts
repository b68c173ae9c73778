/**
 * Chooses what the story of real servers tells: operations, roles, notes, warnings, lost answers, and a few messages. Those are
 * the first ones of each write, and those that are news (news.ts). Of a live lab's load it tells a part (load.ts).
 */
import type { TimeMs } from "../../../ids.ts";
import { memoise } from "../../../memoise.ts";
import { roomFor, sampler } from "../../../pictures/story/black-box.ts";
import { type Chosen, type Plot, type Search, withOtherEnds } from "../../../pictures/story/chosen.ts";
import { operationOf } from "../../../trace/clients/clients.ts";
import { listOf } from "../../../trace/event-list.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { type EventLog, lowerBound } from "../../../trace/event-log.ts";
import { isRequest } from "../../../trace/clients/requests.ts";
import { detailOf } from "../../../events/typed.ts";
import { lostAnswersTo } from "../trace/lost-answers.ts";
import { leadersAt, samplesIn } from "../trace/roles.ts";
import { isOfLoad, leadersIn, serverOf } from "../trace/session.ts";
import { operationText } from "../trace/words.ts";
import { calmReader, firstOutcomes } from "./load.ts";
import { isPlainSend, lostAnswerReader, newsReader, noteReader } from "./news.ts";
import { isHeartbeat, isHeld, isWarning } from "../../../trace/outside.ts";

/** Nobody can follow so many operations in this time. */
const crowded = { operations: 40, ms: 8_000 };
/** So many items of a list are taken on either side of the moment. */
const most = { operations: 60, samples: 12, others: 100 };
/** The messages of a write may leave so long after its reply. So many events of a lane are searched for them. */
const following = { ms: 50, events: 200, messages: 4 };

const listsIn = memoise((eventLog: EventLog) => {
  const isSample = sampler();
  const [isCalm, isCalmToo] = [calmReader(eventLog), calmReader(eventLog)];
  return {
    operations: listOf(eventLog, (event) => isCalm(event) && isRequest(event)),
    samples: listOf(eventLog, (event) => isCalmToo(event) && isSample(event)),
    outcomes: firstOutcomes(eventLog),
    news: listOf(eventLog, newsReader(eventLog)),
    notes: listOf(eventLog, noteReader()),
    lostAnswers: listOf(eventLog, lostAnswerReader()),
    warnings: listOf(eventLog, isWarning),
    heartbeats: listOf(eventLog, (event) => event.type === "send" && isHeartbeat(event)),
  };
});

/** What the story leaves out, in a few words. */
export function aboutPlot(eventLog: EventLog, { until, isSampled }: Chosen): string[] {
  const { heartbeats, outcomes } = listsIn(eventLog);
  const count = lowerBound(heartbeats(), ({ at }) => at <= (until ?? Infinity));
  const grouped = count.toLocaleString("en");
  const hasLoad = outcomes().length > 0;
  return [
    ...(count === 0 ? [] : [`${grouped} ${count === 1 ? "heartbeat" : "heartbeats"} folded`]),
    isSampled === true
      ? "only a few operations are drawn"
      : `repeated ${hasLoad ? "requests" : "messages"} are left out`,
  ];
}

/**
 * The first bytes that the node of a write sent to each other node meanwhile, and the first that came back in time. If
 * a write of the load has failed or got nowhere, it has only the first bytes of a leader that a fault held.
 */
function messagesOf(eventLog: EventLog, asked: RecordedEvent): RecordedEvent[] {
  const [node, { reply }] = [serverOf(eventLog, asked), operationOf(eventLog, asked)];
  const [start, end] = eventLog.span(node, asked.at, (reply?.at ?? eventLog.last) + following.ms);
  // The answer to an earlier statement would look like the one that was lost.
  const isUnanswered = lostAnswersTo(eventLog, [node], asked.at, reply?.at).length > 0;
  const firsts = new Map<string, RecordedEvent>();
  const events = eventLog.lane(node).slice(start, Math.min(end, start + following.events));
  for (const event of events) {
    const send = event.message === undefined ? undefined : eventLog.send(event.message);
    if (send === undefined || !isPlainSend(send) || isHeld(send) || send.at < asked.at) continue;
    const isAnswer =
      !isUnanswered && firsts.has(`${node}>${send.node}`) && event.at <= (reply?.at ?? Infinity);
    const link = `${send.node}>${send.peer}`;
    if ((send.node === node || isAnswer) && !firsts.has(link)) firsts.set(link, send);
  }
  const isStuck = isOfLoad(asked) && (firsts.size === 0 || detailOf(reply, "reply").ok === false);
  if (!isStuck) return [...firsts.values()].slice(0, following.messages);
  const held = events.find((send) => isPlainSend(send) && isHeld(send));
  const leads = leadersAt(eventLog, asked.at).some((leader) => leader.node === node);
  return held !== undefined && (leads || leadersIn(eventLog, node).length === 0) ? [held] : [];
}

function isCrowded(operations: readonly RecordedEvent[], moment: TimeMs): boolean {
  const middle = lowerBound(operations, ({ at }) => at <= moment);
  return [middle - 1 - crowded.operations, middle - crowded.operations / 2, middle].some(
    (first) =>
      (operations[first + crowded.operations]?.at ?? NaN) - (operations[first]?.at ?? NaN) < crowded.ms,
  );
}

export function systemPlot(eventLog: EventLog, { take, moment, pointedAt }: Search): Plot {
  const { operations, samples, outcomes, news, notes, lostAnswers, warnings } = listsIn(eventLog);
  const isSampled = isCrowded(operations(), moment);
  const told = [
    ...(isSampled ? take(samples(), most.samples) : take(operations(), most.operations)),
    ...take(outcomes(), most.operations),
  ];
  const ends = [...told, ...pointedAt.filter(({ request }) => request !== undefined)].flatMap((event) =>
    Object.values(operationOf(eventLog, event)),
  );
  const events = [
    ...ends,
    ...ends.flatMap((event) => (isRequest(event) && event.op !== "get" ? messagesOf(eventLog, event) : [])),
    ...[samplesIn(eventLog), news(), notes(), lostAnswers(), warnings()].flatMap((list) =>
      take(list, most.others),
    ),
  ];
  return {
    events: events.flatMap((event) => withOtherEnds(eventLog, event)),
    isSampled,
    barRoom: (reply) => roomFor(operationText(eventLog, reply)),
  };
}
