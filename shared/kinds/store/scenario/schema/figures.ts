/** The store's figures on slides, each with its options. */
import { z } from "zod";
import { diagramSchema, saidSchema } from "../../../../scenario/schema/pictures/diagram.ts";
import { key, label, nodeId } from "../../../../text/settings/terms.ts";

/** The options of the figure that shows which nodes of a Raft group reach each other. */
const linksSchema = z
  .strictObject({
    places: z
      .record(nodeId, z.tuple([z.number(), z.number()]))
      .describe("The position of each node as [across, down], in any unit. Without all of them, a circle."),
    votes: z.boolean().describe("Whether the votes of the newest term are drawn as arrows."),
    say: diagramSchema.shape.say,
  })
  .partial();
export type LinksOptions = z.infer<typeof linksSchema>;

/** The options of the figure that shows the Raft logs of all nodes. */
const logsSchema = z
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

/** The options of a slide that shows one key in the memory and on the disk of each node. */
const disksSchema = z
  .strictObject({
    key: key.describe("The key that is followed. By default, the first one that was written."),
    memory: z.boolean().describe("Whether each node has a row for its memory. By default it has."),
    say: z
      .record(label, saidSchema.omit({ on: true }))
      .describe("Words at the moment of an event. An empty text removes the usual ones."),
  })
  .partial();
export type DisksOptions = z.infer<typeof disksSchema>;

/** The options of a slide's Merkle tree. It shows one recorded comparison of two nodes. */
const merkleSchema = z
  .strictObject({
    nth: z.number().int().min(1).describe("Which comparison of the run is shown. By default, the first."),
  })
  .partial();
export type MerkleOptions = z.infer<typeof merkleSchema>;

/** The options of a slide's hash ring. It shows the keys that were written, and the last node that was added. */
const ringSchema = z
  .strictObject({
    bars: z
      .enum(["moved", "shares", "none"])
      .describe(
        '"moved": the keys that move, on the ring and with modulo. "shares": each node\'s part of the ring.',
      ),
    placing: z
      .enum(["ring", "modulo"])
      .describe('"modulo" shows where the same keys would be without a ring, before and after the join.'),
  })
  .partial();
export type RingOptions = z.infer<typeof ringSchema>;

/** The options of a slide that shows how a rumour spreads, round by round. */
const spreadSchema = z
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

export const storeFigures = {
  links: linksSchema,
  logs: logsSchema,
  disks: disksSchema,
  merkle: merkleSchema,
  ring: ringSchema,
  spread: spreadSchema,
};
