/** An operation that a load on real processes has made, with all that is needed to make it again. */
import { z } from "zod";
import { duration } from "../../text/duration.ts";

const id = z.number().int().min(1);

export const replayedSchema = z.strictObject({
  id: id.describe("The number of the operation in the original load."),
  at: duration.describe("It begins at this time, or as soon as its client is free."),
  client: id.describe("The number of its client. Each client stays with one node."),
  f: z.string().min(1).describe("The name of the operation."),
  key: z.union([z.string(), z.number()]).optional(),
  value: z.json().optional(),
  draws: z
    .array(z.number().int())
    .optional()
    .describe(
      'Your own workload regenerates the key and the input from these random choices. The fields "key" and "value" then only document the original values.',
    ),
  uses: z
    .array(id)
    .optional()
    .describe("The earlier operations whose responses it needs. It waits for them."),
  picks: z
    .array(z.number().int().min(0))
    .optional()
    .describe(
      "For each item that it picks from a list: the operation whose response had the item, or 0 for none.",
    ),
  after: z.array(id).optional().describe("Other earlier operations. It begins when they have ended."),
});
export type Replayed = z.infer<typeof replayedSchema>;
