/** Explains the end of a process that a fault of its disk has caused. */
import { remark } from "../claims/sentence.ts";
import type { RecordedEvent } from "../../trace/event.ts";
import { detailOf } from "../../trace/typed.ts";
import { claimedCause } from "./cause.ts";
import type { Draft, Inquiry } from "../explanation.ts";
import { obstacleSentences, outageOf } from "./undelivered.ts";

export function explainCrash(inquiry: Inquiry, fault: RecordedEvent, exited: RecordedEvent): Draft {
  const { node = "a node", "power-cut": isPowerCut } = detailOf(fault, "disk");
  const sentences = obstacleSentences(inquiry, outageOf(inquiry.eventLog, node, exited, exited));
  const rule = isPowerCut
    ? "What it had not flushed to its disk may be lost."
    : "A node that cannot write to its disk must not acknowledge anything more.";
  return {
    question: `Why did ${node} crash?`,
    answer: [...claimedCause(inquiry.eventLog, sentences, exited), remark(rule)],
    sentences,
  };
}
