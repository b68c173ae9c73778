/** Explains a row of the outline. */
import { isLab } from "../../events/typed.ts";
import { explainerOf } from "../../kinds/questions.ts";
import { listed } from "../../text/listed.ts";
import { withCommas } from "../../text/phrases.ts";
import { eventLogAt } from "../../trace/demonstration/past.ts";
import { Causality } from "../../trace/order/causality.ts";
import type { OutlineRow, RowKind } from "../../trace/outline/types.ts";
import { type Explanation, Inquiry, withGaps } from "../explanation.ts";
import type { Question } from "./question.ts";
import { questionsAbout } from "./questions.ts";
import { explainUnanswered } from "./unanswered.ts";
import { explainZoneFault } from "./zone.ts";

/** The questions that fit a row, where its event may have others too. */
const fitting: Partial<Record<RowKind, readonly Question["kind"][]>> = {
  fault: ["crash", "outage", "recovery"],
  conflict: ["conflict", "discarded write"],
  "stale read": ["stale read"],
  loss: [],
  load: [],
  check: [],
  hand: [],
  demonstration: [],
  membership: [],
  repair: [],
};

/** Null if the row speaks for itself, or if the history lacks its events. */
export function explainRow(inquiry: Inquiry, row: OutlineRow): Explanation | null {
  if ((row.failed ?? 0) > 0) return explainFailures(row);
  const { eventLog } = inquiry;
  const event = eventLog.event(row.events[0] ?? -1);
  if (event === undefined) return null;
  if (isLab(event, "zone-fault"))
    return explainZoneFault(inquiry, event, eventLog.withIds(row.events.slice(1)));
  const own = explainerOf(eventLog).explainRow?.(inquiry, row);
  // In a scenario, a power cut is a setting of the disk and then a kill.
  const kills =
    row.kind === "fault" ? eventLog.withIds(row.events.slice(1)).filter((each) => isLab(each, "kill")) : [];
  const question = own
    ? undefined
    : [event, ...kills]
        .flatMap((each) => questionsAbout(inquiry, each))
        .find(({ kind }) => fitting[row.kind]?.includes(kind) ?? true);
  if (question !== undefined) return question.explain();
  const draft = own ?? explainUnanswered(inquiry, row);
  return draft && withGaps(eventLog, inquiry.checked(draft));
}

/** For a demonstration: it reads no event after the inquiry's moment. */
export function explainRowAtStep(inquiry: Inquiry, row: OutlineRow): Explanation | null {
  const past = eventLogAt(inquiry.eventLog, inquiry.until) ?? inquiry.eventLog;
  return explainRow(past === inquiry.eventLog ? inquiry : new Inquiry(past, new Causality(past)), row);
}

/** How the failures among many requests divide by outcome. */
function explainFailures({ rows = [], failed = 0 }: OutlineRow): Explanation {
  const known = rows.filter(({ status }) => status === "failed");
  const parts = [...Map.groupBy(known, ({ outcome }) => outcome)]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([outcome, { length }]) => `${withCommas(length)} with “${outcome}”`);
  if (failed > known.length) parts.push(`${withCommas(failed - known.length)} not listed`);
  return {
    question: "How did its requests fail?",
    answer: `${withCommas(failed)} failed: ${listed(parts)}. Choose one to see why.`,
    sentences: [],
  };
}
