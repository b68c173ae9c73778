/** The options of the figure that shows which nodes of a Raft group reach each other. */
import { z } from "zod";
import { nodeId } from "../../../../../scenario/schema/terms.ts";
import { diagramSchema } from "../../../../../scenario/schema/pictures/diagram.ts";

export const linksSchema = z
  .strictObject({
    places: z
      .record(nodeId, z.tuple([z.number(), z.number()]))
      .describe("The place of each node as [across, down], in any unit. Without all of them, a circle."),
    votes: z.boolean().describe("Whether the votes of the newest term are drawn as arrows."),
    say: diagramSchema.shape.say,
  })
  .partial();
export type LinksOptions = z.infer<typeof linksSchema>;
