/** The options of a slide that shows how a rumour spreads, round by round. */
import { z } from "zod";
import { nodeId } from "../../../../../scenario/schema/terms.ts";

export const spreadSchema = z
  .strictObject({
    about: nodeId.describe("The node that the news is about. By default, the last one that was added."),
    rounds: z
      .number()
      .int()
      .min(1)
      .max(30)
      .describe(
        "The axis has at least this many rounds, so that two runs have the same scale. By default 4.",
      ),
    repeats: z.boolean().describe("Whether messages to nodes that know already are drawn too."),
  })
  .partial();
export type SpreadOptions = z.infer<typeof spreadSchema>;
