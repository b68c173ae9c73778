/** The options of the figure that shows the Raft logs of all nodes. */
import { z } from "zod";
import { key } from "../../../../../scenario/schema/terms.ts";
import { diagramSchema } from "../../../../../scenario/schema/pictures/diagram.ts";

export const logsSchema = z
  .strictObject({
    keys: z
      .array(key)
      .describe("The entries that write these keys are drawn. By default, the first key that is asked for."),
    indexes: z.array(z.int().min(1)).min(1).max(8).describe("These indexes are drawn instead."),
    terms: z
      .boolean()
      .describe("Whether cells have their terms. By default, if two terms meet at one index."),
    votes: z.boolean().describe("Whether each follower says for whom it voted in the newest term."),
    say: diagramSchema.shape.say,
  })
  .partial();
export type LogsOptions = z.infer<typeof logsSchema>;
