/** The questions that only the outline can raise: about lost writes, and about requests that the lab saw go unanswered. */
import { explainerOf } from "../../kinds/questions.ts";
import { memoise } from "../../memoise.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { outlineOf } from "../../trace/outline/outline.ts";
import type { OutlineRow } from "../../trace/outline/types.ts";
import type { EventLog } from "../../trace/event-log.ts";
import { isReply, isRequest } from "../../trace/clients/requests.ts";
import { fieldOf, isLab } from "../../events/typed.ts";
import type { Draft, Inquiry } from "../explanation.ts";
import type { Question } from "./question.ts";
import { explainUnanswered } from "./unanswered.ts";
import { foldedIn } from "../../trace/outline/rows.ts";

export const lossesOf = memoise(({ eventLog }: Inquiry): OutlineRow[] =>
  explainerOf(eventLog).explainRow ? outlineOf(eventLog).rows.filter(({ kind }) => kind === "loss") : [],
);

/** Whether the node's own events show the whole failure: it got the request at once, and did not answer, or timed out. */
function isToldByNode(eventLog: EventLog, { events: ids, at }: OutlineRow): boolean {
  const events = ids.flatMap((id) => eventLog.event(id) ?? []);
  const [began, reply] = [events.find(isRequest), events.find(isReply)];
  return (
    began !== undefined &&
    (reply === undefined || (began.at <= at && fieldOf(reply, "error") === "timed_out"))
  );
}

/** Those that their node has not recorded, or has answered when nobody waited any more. */
const abandonedOf = memoise(({ eventLog }: Inquiry): OutlineRow[] => {
  const notes = new Set(eventLog.lab.filter((each) => isLab(each, "request-failed")).map(({ id }) => id));
  if (notes.size === 0) return [];
  return outlineOf(eventLog)
    .rows.flatMap((row) => foldedIn(row) ?? row)
    .filter(({ events }) => events.some((id) => notes.has(id)))
    .filter((row) => !isToldByNode(eventLog, row));
});

export function rowQuestions(inquiry: Inquiry, asked: RecordedEvent): Question<Draft>[] {
  const { eventLog } = inquiry;
  const losses =
    asked.type === "local" ? lossesOf(inquiry).filter(({ events }) => events[0] === asked.id) : [];
  const abandoned = abandonedOf(inquiry).filter(
    ({ events, subject }) => events.includes(asked.id) || subject.request === asked.request,
  );
  return [
    ...losses.map((row): Question<Draft> => ({
      kind: "lost write",
      event: asked,
      explain: () => explainerOf(eventLog).explainRow!(inquiry, row)!,
    })),
    ...abandoned.flatMap((row) => {
      const [event, draft] = [eventLog.event(row.events[0]!), explainUnanswered(inquiry, row)];
      return event && draft ? { kind: "failed request" as const, event, explain: () => draft } : [];
    }),
  ];
}
