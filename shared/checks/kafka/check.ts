/**
 * Checks logs by key, as in Maelstrom's workload kafka. An offset holds one message, and a message has one offset. No
 * acknowledged message is lost, no failed one appears, polls neither skip a message nor go back, and a committed offset
 * is one that somebody committed. A listed offset that is only old gets a note, because nodes may each keep their own
 * commits.
 *
 * Source: Kingsbury 2022, Jepsen's analysis of Redpanda 21.10.1, §2.
 */
import { plural } from "../../text/phrases.ts";
import { verdictsOf, withNotes } from "../describe.ts";
import { inTime } from "../in-time.ts";
import type { History, Limits, ModelOptions, Verdict } from "../types.ts";
import { judgeCommitted } from "./committed.ts";
import { logsOf, surplusIn, wrongAcknowledgementIn } from "./logs.ts";
import { lossesIn } from "./losses.ts";
import { refuseOtherShapes } from "./operations.ts";
import { disorderIn, unaskedIn } from "./order.ts";

export const kafkaFunctions = ["send", "poll", "assign", "commit_offsets", "crash"] as const;

export function checkKafka(
  history: History,
  limits: Limits,
  { maelstromRules = false, onGap }: ModelOptions,
): Verdict {
  const verdicts = verdictsOf("kafka", history.length);
  return inTime(verdicts, limits, (tick) => {
    for (const operation of history) {
      tick();
      refuseOtherShapes(operation);
    }
    const logs = (maelstromRules ? null : wrongAcknowledgementIn(history, tick)) ?? logsOf(history, tick);
    if ("why" in logs) return verdicts.refuted(logs);
    const surplus = surplusIn(logs, maelstromRules, tick);
    if (surplus !== null) return verdicts.refuted(surplus);
    const { lost, doubt } = lossesIn(history, logs, maelstromRules, tick);
    const found =
      lost ?? disorderIn(history, logs, tick) ?? (maelstromRules ? null : unaskedIn(history, logs, tick));
    if (found !== null) return verdicts.refuted(found);
    const { wrong, notes } = judgeCommitted(history, logs, tick);
    if (wrong !== null && !maelstromRules) return verdicts.refuted(wrong);
    const count = logs.values().reduce((sum, { ordered }) => sum + ordered.length, 0);
    const open =
      count === 0 ? "No message was acknowledged or polled, so there is nothing to compare." : doubt;
    const summary = `Checked ${plural(count, "message")} in ${plural(logs.size, "log")}: none was lost, duplicated, skipped or out of order.`;
    const verdict = open === null ? verdicts.valid(summary) : verdicts.withGap(open, onGap);
    return withNotes(verdict, wrong === null ? notes : [wrong.summary, ...notes]);
  });
}
