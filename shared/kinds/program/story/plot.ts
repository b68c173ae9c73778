/**
 * Chooses what the story of programs tells. Programs repeat themselves, and 25 of them send thousands of messages a
 * second. So a message that says nothing new is left out. Where that is not enough, the story tells one write and one
 * read of every few seconds, and only the messages that carried that write.
 */
import type { TimeMs } from "../../../ids.ts";
import { memoise } from "../../../memoise.ts";
import { isOperation, periodMs, roomFor, sampler } from "../../../pictures/story/black-box.ts";
import { type Plot, type Search, type Way, withOtherEnds } from "../../../pictures/story/chosen.ts";
import { operationOf } from "../../../trace/clients/clients.ts";
import { listOf } from "../../../trace/event-list.ts";
import { labLane, type RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isWarning } from "../../../trace/outside.ts";
import { detailOf, isLocal } from "../../../events/typed.ts";
import { wayOfRequest } from "../trace/way.ts";
import { isReply, isRequest } from "../../../trace/clients/requests.ts";
import { stepOf } from "../../../trace/steps.ts";
import { operationText } from "../trace/words.ts";

/** With more lanes, or more new messages for each request, nobody can follow all arrows. */
const crowded = { lanes: 8, messagesPerRequest: 8, messages: 200 };
/** So many items of a list are taken on either side of the moment. */
const most = { events: 200, samples: 12 };

/** Without the messages that set a node up. */
const isPlot = (event: RecordedEvent): boolean =>
  event.message !== undefined ||
  isWarning(event) ||
  (isLocal(event, "request", "reply") && event.op !== "internal");

const ids = /"(msg_id|in_reply_to)"\s*:\s*("[^"]*"|[^,}\s]*)/g;
const rememberedMax = 20_000;

/** Tells the messages that say something new. It reads the events in their order. */
class News {
  /** What has been said on each link since the latest fault or healing. */
  readonly #said = new Set<string>();
  /** The new messages that may get an answer. */
  readonly #questions = new Set<string>();
  /** By request, the node that works on it. What that node sends meanwhile counts as new. */
  readonly #open = new Map<string | undefined, string>();
  #last = 0;

  isNew(event: RecordedEvent): boolean {
    const { id, node, peer, name, type, request } = event;
    if (node === labLane || id < this.#last || this.#said.size > rememberedMax) this.#said.clear();
    if (this.#questions.size > rememberedMax) this.#questions.clear();
    this.#last = id;
    if (isOperation(event)) this.#open.set(request, node);
    if (isReply(event)) this.#open.delete(request);
    if (type !== "send") return false;
    const found: Record<string, string> = {};
    const body = (detailOf(event, "send").body ?? name).replace(ids, (_, field: string, value: string) => {
      found[field] = value;
      return "";
    });
    const isUnsaid = this.#said.size < this.#said.add(`${node} ${peer} ${body}`).size;
    const isAnswer = this.#questions.delete(`${peer} ${node} ${found["in_reply_to"]}`);
    const isNew = isUnsaid || isAnswer || this.#open.values().some((busy) => busy === node);
    if (isNew && "msg_id" in found) this.#questions.add(`${node} ${peer} ${found["msg_id"]}`);
    return isNew;
  }
}

const listsIn = memoise((eventLog: EventLog) => {
  const news = new News();
  return {
    all: listOf(eventLog, isPlot),
    operations: listOf(eventLog, isOperation),
    samples: listOf(eventLog, sampler()),
    news: listOf(eventLog, (event) => news.isNew(event)),
    ways: new WeakMap<RecordedEvent, Way & { readonly at: TimeMs }>(),
    notices: listOf(eventLog, isWarning),
    logs: listOf(eventLog, (event) => isLocal(event, "log")),
  };
});

/** While the session grows, only a way that is followed or young is searched again. */
function wayOf(eventLog: EventLog, request: RecordedEvent, isFollowed: boolean): Way {
  const { ways } = listsIn(eventLog);
  const known = ways.get(request);
  if (
    known !== undefined &&
    known.at >= Math.min(eventLog.last, isFollowed ? Infinity : request.at + periodMs)
  )
    return known;
  const way = { request, ...wayOfRequest(eventLog, request), at: eventLog.last };
  ways.set(request, way);
  return way;
}

/** Its way is that of the request that somebody has selected, or else of the latest write. */
export function programPlot(eventLog: EventLog, { take, moment, pointedAt, thinsRepeats }: Search): Plot {
  const { all, operations, samples, news, notices, logs } = listsIn(eventLog);
  if (thinsRepeats !== true) return { events: take(all()) };
  const isSampled =
    eventLog.lanes.length > crowded.lanes ||
    news().length > operations().length * crowded.messagesPerRequest + crowded.messages;
  const told = isSampled ? take(samples(), most.samples) : take(operations(), most.events);
  const writes = told.filter((event) => isRequest(event) && event.op !== "get");
  const asked = pointedAt.flatMap((event) => operationOf(eventLog, event).asked ?? []);
  const followed =
    asked.find(({ op }) => op !== "get") ?? asked[0] ?? writes.findLast(({ at }) => at <= moment);
  const ways = [...new Set([...(followed ? [followed] : []), ...(isSampled ? writes : [])])].map((request) =>
    wayOf(eventLog, request, request === followed),
  );
  const events = [
    ...[...told, ...asked].flatMap((event) => Object.values(operationOf(eventLog, event))),
    ...ways.flatMap(({ request, sends }) => [request, ...sends]),
    ...take(notices(), most.events),
    ...(isSampled ? [] : take(news(), most.events)),
    // Other lines stand at the steps that printed them.
    ...(isSampled ? [] : take(logs(), most.events * 10).filter((log) => isAlone(eventLog, log))),
  ];
  return {
    events: events.flatMap((event) => withOtherEnds(eventLog, event)),
    way: followed && ways[0],
    isSampled,
    barRoom: (reply) => roomFor(operationText(eventLog, reply)),
  };
}

function isAlone(eventLog: EventLog, log: RecordedEvent): boolean {
  const step = stepOf(eventLog, log);
  return step[0] === log && step.every(({ type }) => type !== "send");
}
