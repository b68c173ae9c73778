/** The beginnings of elections. A node becomes a candidate only after a pre-vote, so that is where the reason stands. */
import { withOtherEnds } from "../../../pictures/story/chosen.ts";
import { sendOf } from "../../../pictures/story/marks.ts";
import { stepOf } from "../../../pictures/story/steps.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import type { History } from "../../../trace/history.ts";
import { detailOf, fieldOf } from "../../../trace/typed.ts";

const beginsCampaign = (event: RecordedEvent): boolean =>
  detailOf(event, "raft-role").role === "pre-candidate";

/** The beginning of the pre-vote that led to a candidacy, and the question whose answer decided it. */
export function campaignOf(history: History, candidacy: RecordedEvent): RecordedEvent[] {
  if (detailOf(candidacy, "raft-role").role !== "candidate") return [];
  const causeOf = (event: RecordedEvent) => sendOf(history, stepOf(history, event)[0]!);
  const answer = causeOf(candidacy);
  const question = answer && causeOf(answer);
  if (question?.name !== "PRE_VOTE") return [];
  return [...stepOf(history, question).filter(beginsCampaign), ...withOtherEnds(history, question)];
}

/** A new group holds its first election without waiting for a timer. */
export function campaignLabel(events: readonly RecordedEvent[]): string | null {
  const began = events.find(beginsCampaign);
  if (began === undefined) return null;
  return fieldOf(began, "term") === 0 ? "first election" : "election timeout";
}
