/** The questions that only the outline can raise: about lost writes, and about requests that the lab saw go unanswered. */
import { explainerOf } from "../../kinds/questions.ts";
import { memoise } from "../../memoise.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { factsOf, outlineOf } from "../../trace/outline/outline.ts";
import type { OutlineRow } from "../../trace/outline/types.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { isReply, isRequest, isFailureNote, requestOf } from "../../trace/clients/requests.ts";
import { fieldOf } from "../../events/typed.ts";
import type { Draft, Inquiry } from "../explanation.ts";
import { damageBefore } from "./acts.ts";
import type { Question } from "./question.ts";
import { explainUnanswered } from "./unanswered.ts";
import { foldedIn, rowOf } from "../../trace/outline/rows.ts";
import { isOutcome } from "../../trace/impact/figures.ts";
import { sentTitle } from "../../trace/keys/requests.ts";

/** Each with the id of the event to blame. A row begins when its last copy goes, which may be long after the damage. */
export const lossesOf = memoise(({ eventLog }: Inquiry): { row: OutlineRow; cause: number }[] => {
  const rows = explainerOf(eventLog).explainRow
    ? outlineOf(eventLog).rows.filter(({ kind }) => kind === "loss")
    : [];
  return rows.map((row) => {
    const [end, asked] = row.events.map((id) => eventLog.event(id));
    return { row, cause: (end && asked && damageBefore(eventLog, asked, end))?.id ?? row.events[0]! };
  });
});

/** Whether the node's own events show the whole failure: it got the request at once, and did not answer, or timed out. */
function isToldByNode(eventLog: EventLog, { events: ids, at }: OutlineRow): boolean {
  const events = ids.flatMap((id) => eventLog.event(id) ?? []);
  const [began, reply] = [events.find(isRequest), events.find(isReply)];
  return (
    began !== undefined &&
    (reply === undefined || (began.at <= at && fieldOf(reply, "error") === "timed_out"))
  );
}

/** Of very many failed requests, the outline lists only some. */
function unlistedRows(eventLog: EventLog, listed: readonly OutlineRow[]): OutlineRow[] {
  const known = new Set(listed.flatMap(({ events }) => events));
  return factsOf(eventLog)
    .filter(isOutcome)
    .filter(({ isOk, events }) => !isOk && !known.has(events[0]!))
    .map(({ at, node, events }) => {
      const asked = eventLog.event(events[0]!)!;
      const row = rowOf("request", asked, `${sentTitle(asked)}, at ${node}`, {
        request: requestOf(asked) ?? null,
      });
      return { ...row, at, events, status: "failed" };
    });
}

/** Those that their node has not recorded, or has answered when nobody waited any more. */
const abandonedOf = memoise(({ eventLog }: Inquiry): OutlineRow[] => {
  const notes = new Set(eventLog.lab.filter(isFailureNote).map(({ id }) => id));
  if (notes.size === 0) return [];
  const listed = outlineOf(eventLog)
    .rows.flatMap((row) => foldedIn(row) ?? row)
    .filter(({ kind }) => kind === "request");
  return [...listed, ...unlistedRows(eventLog, listed)]
    .filter(({ events }) => events.some((id) => notes.has(id)))
    .filter((row) => !isToldByNode(eventLog, row));
});

export function rowQuestions(inquiry: Inquiry, asked: RecordedEvent): Question<Draft>[] {
  const { eventLog } = inquiry;
  const losses =
    asked.type === "local"
      ? lossesOf(inquiry).filter(({ row, cause }) => [cause, row.events[0]].includes(asked.id))
      : [];
  const abandoned = abandonedOf(inquiry).filter(
    ({ events, subject }) => events.includes(asked.id) || subject.request === requestOf(asked),
  );
  return [
    ...losses.map(({ row, cause }): Question<Draft> => ({
      kind: "lost write",
      event: eventLog.event(cause) ?? asked,
      explain: () => explainerOf(eventLog).explainRow!(inquiry, row)!,
    })),
    ...abandoned.flatMap((row) => {
      const [event, draft] = [eventLog.event(row.events[0]!), explainUnanswered(inquiry, row)];
      return event && draft ? { kind: "failed request" as const, event, explain: () => draft } : [];
    }),
  ];
}
