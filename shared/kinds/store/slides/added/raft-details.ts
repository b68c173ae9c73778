/** The `details` of a slide of the Raft logs. The marked entry is stored, because its request may lie before a part. */
import { z } from "zod";
import { truncated } from "../../../../text/phrases.ts";
import type { MarkedEntry } from "../../trace/raft/marked.ts";
import { sentenceLengthMax, sentenceSchema } from "./parts.ts";

const markedMax = 16;

export const raftDetailsSchema = z.object({
  /** The group of the subject's key. */
  group: z.number().nullable(),
  marked: z.array(z.object({ index: z.number(), term: z.number(), text: sentenceSchema })).max(markedMax),
  /** Whether each cell has its value below its term. */
  hasValues: z.boolean(),
  /** Those values by "group term index", if the recording lacks their keys. */
  values: z.record(z.string(), z.string()).optional(),
});

export const raftDetailsOf = (
  group: number | null,
  marked: readonly MarkedEntry[],
  hasValues: boolean,
): z.infer<typeof raftDetailsSchema> => ({
  group,
  marked: marked
    .slice(-markedMax)
    .map((entry) => ({ ...entry, text: truncated(entry.text, sentenceLengthMax) })),
  hasValues,
});
