/** Explains a row of the outline. */
import { explainerOf } from "../../kinds/questions.ts";
import type { OutlineRow, RowKind } from "../outline/types.ts";
import { type Explanation, type Inquiry, withGaps } from "./explanation.ts";
import type { Question } from "./question.ts";
import { questionsAbout } from "./questions.ts";
import { explainUnanswered } from "./unanswered.ts";

/** The questions that fit a row, where its event may have others too. */
const fitting: Partial<Record<RowKind, readonly Question["kind"][]>> = {
  fault: ["crash"],
  "stale read": ["stale read"],
  loss: [],
  load: [],
  demonstration: [],
  membership: [],
  repair: [],
};

/** Null if the row speaks for itself, or if the history lacks its events. */
export function explainRow(inquiry: Inquiry, row: OutlineRow): Explanation | null {
  const { history } = inquiry;
  const event = history.event(row.events[0] ?? -1);
  if (event === undefined) return null;
  const own = explainerOf(history).explainRow?.(inquiry, row);
  const question = own
    ? undefined
    : questionsAbout(inquiry, event).find(({ kind }) => fitting[row.kind]?.includes(kind) ?? true);
  if (question !== undefined) return question.explain();
  const draft = own ?? explainUnanswered(inquiry, row);
  return draft && withGaps(history, inquiry.checked(draft));
}
