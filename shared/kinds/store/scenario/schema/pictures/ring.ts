/** The options of a slide's hash ring. It shows the keys that were written, and the last node that was added. */
import { z } from "zod";

export const ringSchema = z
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
