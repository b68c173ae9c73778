/** Explains the store's rows of the outline that rest on several events: losses, stale reads, repairs, wipes and a resume. */
import { type Draft, type Inquiry, is } from "../../../../explain/explanation.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { isReply } from "../../../../trace/clients/requests.ts";
import { valueAsked } from "../../../../trace/keys/requests.ts";
import { eventsOfRequest } from "../../../../trace/search/subjects.ts";
import type { OutlineRow } from "../../../../trace/outline/types.ts";
import { explainFailedLeave } from "./failed-leave.ts";
import { keyStoryOf } from "./key-story.ts";
import { describeEarlierLoss, explainLostWrite } from "./lost-write.ts";
import { explainRepair } from "./repair.ts";
import { explainResume } from "./resume.ts";
import { explainStaleRead } from "./stale-read.ts";
import { missedStrongWrite } from "./strong.ts";
import { explainWipe } from "./wipe.ts";

export function explainStoreRow(inquiry: Inquiry, row: OutlineRow): Draft | null {
  const [first, second, third] = row.events.map((id) => inquiry.eventLog.event(id));
  if (row.kind === "repair") return explainRepair(inquiry, row.rows ?? [row]);
  if (row.kind === "fault" && first?.name === "wipe") return explainWipe(inquiry, first);
  if (row.kind === "membership" && first) return explainFailedLeave(inquiry, first);
  if (row.kind === "note" && first?.name === "cluster") return explainResume(inquiry, first);
  if (row.kind === "loss" && first && second) return explainLostWrite(inquiry, second, first);
  if (row.kind !== "stale read" || !first || !second || !third) return null;
  return row.subject.isStrong
    ? explainStrongMiss(inquiry, [second, first], third)
    : explainMiss(inquiry, first, third);
}

/** Only for a lost write. A forced recovery raises all indexes, so these do not show that the read has missed it. */
function explainStrongMiss(
  inquiry: Inquiry,
  [began, answer]: readonly [RecordedEvent, RecordedEvent],
  missed: RecordedEvent,
): Draft | null {
  if (missedStrongWrite(inquiry, answer.key!, began, answer) !== undefined) return null;
  const reply = eventsOfRequest(inquiry.eventLog, missed.request!).find(isReply);
  const lacking = is(answer, { name: "reply", lacks: [valueAsked(missed) ?? []].flat() });
  const reasons = reply && describeEarlierLoss(inquiry, [began, answer], reply, lacking);
  return reasons
    ? { question: `Why did the read of ${answer.key} at ${answer.node} miss a write?`, ...reasons }
    : null;
}

/** `missed`: the request of the write that the read did not see. */
function explainMiss(inquiry: Inquiry, answer: RecordedEvent, missed: RecordedEvent): Draft | null {
  if (answer.key === undefined) return null;
  const story = keyStoryOf(inquiry, answer.key);
  const read = story.readOf(answer);
  const write = story.acknowledged(missed.id);
  return read && write ? explainStaleRead(inquiry, read, write) : null;
}
