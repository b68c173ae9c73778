/** Explains a row of the outline. */
import type { OutlineRow } from "../outline/types.ts";
import type { Explanation, Inquiry } from "./explanation.ts";
import { questionsAbout } from "./questions.ts";

/** Null if the row speaks for itself, or if the history lacks its event. */
export function explainRow(inquiry: Inquiry, row: OutlineRow): Explanation | null {
  const event = inquiry.history.event(row.events[0] ?? -1);
  return (event && questionsAbout(inquiry, event)[0]?.explain()) ?? null;
}
