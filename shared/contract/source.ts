/**
 * The source of a session: the text of the scenario or sketch that it was made from. A session keeps it, so that its
 * slides can be made again wherever it is opened.
 */
import { z } from "zod";
import { parseJson } from "../text/json.ts";

export const sourceSchema = z.object({
  format: z.literal(1),
  kind: z.enum(["scenario", "sketch"]),
  /** The name of the file, for sentences about its lines. */
  file: z.string(),
  text: z.string(),
  seed: z.number(),
  /** Whether all expectations held in this run. A sketch has none. */
  holds: z.boolean(),
});
export type Source = z.infer<typeof sourceSchema>;

/** Reads a source that was stored as JSON. A damaged one, or one of a later format, counts as none. */
export function parseSource(stored: unknown): Source | null {
  return typeof stored === "string" ? (sourceSchema.safeParse(parseJson(stored)).data ?? null) : null;
}
