/** The options of a slide's Merkle tree. It shows one recorded comparison of two nodes. */
import { z } from "zod";

export const merkleSchema = z
  .strictObject({
    nth: z.number().int().min(1).describe("Which comparison of the run is shown. By default, the first."),
  })
  .partial();
export type MerkleOptions = z.infer<typeof merkleSchema>;
