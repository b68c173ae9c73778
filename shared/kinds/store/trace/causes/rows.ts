/** Explains the store's rows of the outline that rest on several events: losses, stale reads, repairs, wipes and a resume. */
import type { Draft, Inquiry } from "../../../../explain/explanation.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import type { OutlineRow } from "../../../../trace/outline/types.ts";
import { explainFailedLeave } from "./failed-leave.ts";
import { keyStoryOf } from "./key-story.ts";
import { explainLostWrite } from "./lost-write.ts";
import { explainRepair } from "./repair.ts";
import { explainResume } from "./resume.ts";
import { explainStaleRead } from "./stale-read.ts";
import { explainWipe } from "./wipe.ts";

export function explainStoreRow(inquiry: Inquiry, row: OutlineRow): Draft | null {
  const [first, second, third] = row.events.map((id) => inquiry.eventLog.event(id));
  if (row.kind === "repair") return explainRepair(inquiry, row.rows ?? [row]);
  if (row.kind === "fault" && first?.name === "wipe") return explainWipe(inquiry, first);
  if (row.kind === "membership" && first) return explainFailedLeave(inquiry, first);
  if (row.kind === "note" && first?.name === "cluster") return explainResume(inquiry, first);
  if (row.kind === "loss" && first && second) return explainLostWrite(inquiry, second, first);
  return row.kind === "stale read" && first && third ? explainMiss(inquiry, first, third) : null;
}

/** `missed`: the request of the write that the read did not see. */
function explainMiss(inquiry: Inquiry, answer: RecordedEvent, missed: RecordedEvent): Draft | null {
  if (answer.key === undefined) return null;
  const story = keyStoryOf(inquiry, answer.key);
  const read = story.readOf(answer);
  const write = story.acknowledged(missed.id);
  return read && write ? explainStaleRead(inquiry, read, write) : null;
}
