/** The options of a slide that shows one key in the memory and on the disk of each node. */
import { z } from "zod";
import { key, label } from "../../../../../scenario/schema/terms.ts";
import { saidSchema } from "../../../../../scenario/schema/pictures/diagram.ts";

export const disksSchema = z
  .strictObject({
    key: key.describe("The key that is followed. By default, the first one that was written."),
    memory: z.boolean().describe("Whether each node has a row for its memory. By default it has."),
    say: z
      .record(label, saidSchema.omit({ on: true }))
      .describe("Words at the moment of an event. An empty text removes the usual ones."),
  })
  .partial();
export type DisksOptions = z.infer<typeof disksSchema>;
