/** What-ifs: single faults that leave a simulated run exactly as it was up to their moment. */
import { z } from "zod";
import { duration } from "../../text/duration.ts";
import { nodeId } from "../../text/settings/terms.ts";
import { oneOf } from "./terms.ts";

const oneMessage = z.strictObject({
  message: z.string().min(1).max(100).describe("The kind of message, as on the timeline."),
  from: nodeId,
  to: nodeId,
  nth: z
    .number()
    .int()
    .min(1)
    .describe(
      "The number of the message among the matching messages since the nodes first started. The first is 1.",
    ),
});
export type OneMessage = z.infer<typeof oneMessage>;

export const whatIfSchemas = {
  drop: oneMessage.describe("The message is lost when it would arrive."),
  delay: oneMessage
    .extend({ by: duration })
    .describe("The message arrives later, and others may overtake it."),
  crash: z
    .strictObject({ node: nodeId, at: duration.describe("The time since the nodes first started.") })
    .describe("The node is killed, as soon as it has no flush in progress."),
};
export const whatIfSchema = oneOf(whatIfSchemas);
export type WhatIf = z.infer<typeof whatIfSchema>;

export const unstagedSchema = z.strictObject({
  holds: z.record(z.string(), duration).describe("The maximum duration of each rule, by the rule's name."),
  timersAt: duration.describe(
    "From this time on, once a what-if fault has taken effect, timers have their normal durations. The time is measured from the first start of the nodes.",
  ),
});
export type Unstaged = z.infer<typeof unstagedSchema>;

/** Null for a crash. */
export const messageIn = (whatIf: WhatIf): OneMessage | null =>
  "drop" in whatIf ? whatIf.drop : "delay" in whatIf ? whatIf.delay : null;
