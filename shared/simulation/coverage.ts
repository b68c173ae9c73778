/** Coverage: what the runs of some seeds have reached. It tells how much a hunt without a failure is worth. */
import { z } from "zod";
import { sketchPattern } from "./hyperloglog.ts";

/** Maximum number of labels in a hunt's report. One more is kept, to show that there are others. */
export const labelsMax = 30;

const whole = z.int().min(0);

export const coverageSchema = z.object({
  /** Each property under `sometimes`, with the number of seeds in which it was true. */
  sometimes: z.array(z.object({ name: z.string(), seeds: whole })),
  /** How many handlers the file has, and those that never ran. */
  handlers: whole,
  unreached: z.array(z.string()),
  /** With "#" for each number. */
  labels: z.array(z.string()),
  searchSteps: whole,
  /** The sketch of the combinations of the nodes' states. */
  states: z.string().regex(sketchPattern),
});
export type Coverage = Readonly<z.infer<typeof coverageSchema>>;

/** The first in the order of their texts, so that the order of the seeds does not matter. */
export const keptLabels = (labels: Iterable<string>): string[] =>
  [...new Set(labels)].toSorted().slice(0, labelsMax + 1);
