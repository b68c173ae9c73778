/** Everything that programs add to the format of scenario files. */
import { z } from "zod";
import { duration } from "../../../text/duration.ts";
import { share } from "../../../text/settings/terms.ts";
import { isolationLevels } from "../../../scenario/schema/terms.ts";
import type { KindFormat, NamedKind } from "../../../scenario/format.ts";
import { commandText } from "../../../text/command-text.ts";
import { programKind, programNodes, programSettingsSchema, programTraits } from "../settings.ts";

export const programFormat = {
  names: [programKind],
  traits: programTraits,
  onlyReal:
    'A program runs only as real processes, so it cannot be simulated: play the scenario with "lightcone run".',
  commandsOf: ({ settings }: NamedKind) => [commandText(programSettingsSchema.parse(settings).command)],
  hasOwnWorkload: true,
  ownDefaults: ["clients"],
  numberedNodes: programNodes,
  expectations: {
    workload: z
      .strictObject({
        availability: z
          .union([z.literal("total"), share], "must be total, or a share from 0 to 1")
          .optional()
          .describe('The share of operations that must succeed. "total": all of them.'),
        consistency: isolationLevels,
        maelstromRules: z
          .boolean()
          .optional()
          .describe("True: judges by Maelstrom's rules, which require less evidence, so more runs pass."),
      })
      .describe(
        "The history is valid for the program's workload, every reply is well-formed, each kind of operation succeeds at least once, and each kind of partition stops a message.",
      ),
    figures: z
      .strictObject({
        msgsPerOp: z
          .number()
          .min(0)
          .optional()
          .describe("The most messages between servers for each operation."),
        stableMedian: duration
          .optional()
          .describe("For broadcast and g-set: the highest median of the stable latencies."),
        stableLatency: duration.optional().describe("For broadcast and g-set: the longest stable latency."),
      })
      .describe("The measurements of a run of programs stay within these limits."),
  },
} as const satisfies KindFormat;

/** The faults of a storm of programs: those that cut links, and those that hit processes. */
export const cutFaults = ["partition", "isolate", "one-way"] as const;
export const processFaults = ["pause", "kill"] as const;
export const nemesisFaults = [...cutFaults, ...processFaults] as const;
export type CutFault = (typeof cutFaults)[number];
export type NemesisFault = (typeof nemesisFaults)[number];
