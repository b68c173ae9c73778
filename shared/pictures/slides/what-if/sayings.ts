/**
 * What remains of a lesson's `say` in a what-if. The author's words for an event stay where it is the same in both
 * runs, with the same arrival or answer. Of any other, nobody knows that they still hold. Tones go, and so do notes
 * that take nothing from the run, because they tend to speak of what follows.
 */
import type { Said } from "../../../scenario/schema/pictures/diagram.ts";
import type { Both, Side } from "../../../trace/compare/comparison.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";
import { isReply, isRequest, requestOf } from "../../../trace/requests.ts";
import { detailOf, fieldOf } from "../../../trace/typed.ts";
import { withOtherEnds } from "../../story/chosen.ts";
import { stepOf } from "../../story/steps.ts";
import { filledInWords } from "../diagram/fill-in.ts";
import type { Script } from "../diagram/script.ts";
import { Run } from "../shot.ts";
import { broadcastOf } from "./rounds.ts";
import { lastSharedIn, type WhatIfRuns } from "./runs.ts";

/** What happens in the event's step, and what becomes of its message or request. Only a message's time counts. */
function courseOf(eventLog: EventLog, event: RecordedEvent): string {
  const step = event.node === labLane ? [event] : stepOf(eventLog, event);
  const requests = step.filter(isRequest).map(requestOf);
  const replies = eventLog.all.filter((each) => isReply(each) && requests.includes(requestOf(each)));
  return JSON.stringify([
    { ...event.detail, wall: null },
    step.map(({ node, type, name, peer }) => [node, type, name, peer]),
    replies.map((reply) => [fieldOf(reply, "ok"), fieldOf(reply, "error"), fieldOf(reply, "values")]),
    event.message && withOtherEnds(eventLog, event).map(({ at }) => at),
  ]);
}

/** The types of the messages that the event's step receives and sends. */
const messagesIn = (eventLog: EventLog, event: RecordedEvent): string =>
  stepOf(eventLog, event)
    .flatMap(({ message, name }) => (message === undefined ? [] : name))
    .join();

/** Words that quote the run, as "reports {value}" does, also hold when the node answers such a message again. */
function quotesLike(runs: WhatIfRuns, event: RecordedEvent, { text, note, on }: Said): [number, Said][] {
  const { eventLog } = runs.right;
  if (event.node === labLane || text?.includes("{") !== true) return [];
  const quoteOf = (later: RecordedEvent): Said => ({
    text: filledInWords(text, later, eventLog),
    on,
    ...(note?.includes("{") === true && { note: filledInWords(note, later, eventLog) }),
  });
  return eventLog
    .lane(event.node)
    .filter(({ type, name, id }) => type === event.type && name === event.name && id > lastSharedIn(runs))
    .filter((later) => later.type !== "send" || later.peer === event.peer)
    .filter((later) => (stepOf(eventLog, later)[0]!.peer ?? later.node) !== later.node)
    .filter((later) => messagesIn(eventLog, later) === messagesIn(runs.left.eventLog, event))
    .map((later): [number, Said] => [later.id, quoteOf(later)])
    .filter(([, said]) => !`${said.text}${said.note}`.includes("{"));
}

/** Words for one arrow of a broadcast rely on the labels beside it, which a what-if may draw otherwise. */
function isOneOfSeveral(
  { scenario, eventLog }: Run,
  { message }: RecordedEvent,
  { text, on }: Said,
): boolean {
  const send = message === undefined ? undefined : eventLog.send(message);
  if (send === undefined || on !== "message" || !text) return false;
  if (scenario.picture?.diagram?.words?.[send.name] === "") return false;
  return broadcastOf(eventLog, send).some(
    (other) => other !== send && detailOf(eventLog.lost(other.message!), "lost").reason !== "blocked",
  );
}

/** `authors`: the lesson's script for each run. */
export function sayingsOf(runs: WhatIfRuns, authors: Both<Script>): Both<Map<number, Said>> {
  const { scenario } = runs;
  const original = new Run(scenario, runs.left.eventLog);
  const changed = new Run(scenario, runs.right.eventLog);
  const kept = { left: new Map<number, Said>(), right: new Map<number, Said>() };
  for (const [label, written] of Object.entries(scenario.picture?.diagram?.say ?? {})) {
    const left = original.labelled(label);
    const right = changed.labelled(label);
    const keep = (side: Side, { id }: RecordedEvent) => {
      const { text, note, on } = authors[side].said!.get(id)!;
      if (text !== undefined) kept[side].set(id, { text, on, ...(note !== written.note && { note }) });
    };
    if (left === undefined || isOneOfSeveral(original, left, written)) continue;
    for (const [id, said] of quotesLike(runs, left, written))
      if (!kept.right.has(id)) kept.right.set(id, said);
    if (right !== undefined && courseOf(original.eventLog, left) !== courseOf(changed.eventLog, right))
      continue;
    keep("left", left);
    if (right !== undefined) keep("right", right);
  }
  return kept;
}
