/** What delivery by hand adds to a story: each message that waits or was chosen is drawn, however little it tells. */
import type { MessageId } from "../../ids.ts";
import { memoise } from "../../memoise.ts";
import { listOf } from "../../trace/event-list.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { subjectOfEvent } from "../../trace/clients/latest-request.ts";
import { detailOf } from "../../events/typed.ts";
import { type Search, withOtherEnds } from "./chosen.ts";

const choicesIn = memoise((eventLog: EventLog) => listOf(eventLog, ({ name }) => name === "hand-choice"));

/** The ends of these messages. Those of other keys are left out, and so is Raft in the story of an eventual key. */
export function handledEvents(
  eventLog: EventLog,
  { keys, isStrong, waiting = [], take }: Search,
): RecordedEvent[] {
  const chosen = take(choicesIn(eventLog)()).map((event) => detailOf(event, "hand-choice"));
  return [...chosen, ...waiting].flatMap(({ messageId, key: named }) => {
    const send = eventLog.send(messageId as MessageId);
    if (send === undefined) return [];
    const subject = subjectOfEvent(eventLog, send);
    const key = named ?? subject.key;
    const isOfKey = key === null || keys.some((each) => each === key);
    const isTold = keys.length === 0 || (isOfKey && isStrong !== !subject.isStrong);
    return isTold ? withOtherEnds(eventLog, send) : [];
  });
}
