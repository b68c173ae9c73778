/**
 * The schema of a scenario: cluster, load, steps and expectations. Files are validated with it, editors get it as JSON
 * Schema, and the interpreter in this folder uses its output.
 *
 * Durations are "250ms", "5s", "2m" or a number of milliseconds. Times count from the moment when the cluster is ready:
 * every node serves and, with gossip, sees all others alive. With strong settings, every Raft group also has a leader
 * and all its members.
 */
import { z } from "zod";
import type { NodeId } from "../ids.ts";
import { membershipSchema } from "../store/membership/settings.ts";
import { presets } from "../store/membership/types.ts";
import { settingsSchema } from "../store/replication/settings.ts";
import { duration } from "../text/duration.ts";
import { actionSchema } from "./schema/actions.ts";
import { expectationSchema } from "./schema/expectations.ts";
import { storageSettingsSchema } from "./schema/storage.ts";
import { group, someNode } from "./store/schema/actions.ts";
import { slideFields, stepSlideFields } from "./schema/slides.ts";
import { showSchema } from "./schema/show.ts";
import {
  asked,
  eventMatchSchema,
  key,
  labelsSchema,
  link,
  nodeIds,
  quorum,
  share,
  virtualNodes,
} from "./schema/terms.ts";

export { actionSchemas, type Action, type ActionName, type MessageRule } from "./schema/actions.ts";
export type { Expectation } from "./schema/expectations.ts";
export type { Show } from "./schema/show.ts";
export { eventMatchSchema, type EventMatch } from "./schema/terms.ts";

const conditionSchema = z.union([
  z.strictObject({ event: eventMatchSchema }),
  /** Every running node sees exactly these nodes alive. With true: exactly the running ones. */
  z.strictObject({ settled: z.union([z.literal(true), nodeIds]) }),
  /** No operation of a client is under way. */
  z.strictObject({ idle: z.literal(true) }),
  /** The storm is over, and everything is healed, resumed and restarted. */
  z.strictObject({ calm: z.literal(true) }),
  /** This node, one of these, or with true any node leads the group, and has committed an entry of its term. */
  z.strictObject({ leader: z.union([z.literal(true), someNode]), group }),
  /** Every Raft group has a leader, and every running node has its whole log. */
  z.strictObject({ "caught-up": z.literal(true) }),
]);
export type Condition = z.infer<typeof conditionSchema>;

const stepSchema = z.strictObject({
  at: duration.optional().describe("The step does not begin before this time."),
  after: duration.optional().describe("The step begins this long after the end of the previous one."),
  when: conditionSchema
    .optional()
    .describe(
      "The step begins as soon as this is true. Events count from the beginning of the previous step.",
    ),
  within: duration
    .optional()
    .describe('How long "when" may take before the run is given up as "unknown" (10 s).'),
  do: z
    .union([actionSchema.transform((action) => [action]), z.array(actionSchema).min(1)])
    .describe("One action, or several in order."),
  repeat: z
    .strictObject({ times: z.number().int().min(1).max(100_000), every: duration.default(0) })
    .optional(),
  background: z.boolean().optional().describe("The next step does not wait for the end of this one."),
  show: showSchema
    .optional()
    .describe("The panel that shows the effect of the step. It stays open until another step names one."),
  ...stepSlideFields,
});
export type Step = z.infer<typeof stepSchema>;

export const faultKinds = [
  "kill",
  "pause",
  "partition",
  "isolate",
  "one-way",
  "flap",
  "loss",
  "duplicate",
  "reorder",
  "delay",
  "clog",
  "clock",
  "lose-clock",
  "slow-disk",
  "tear",
  "join",
  "leave",
  "stop",
  "stop-all",
  "stop-several",
  "slow-leave",
  "lose-disk",
  "lose-owners",
  "replace",
  "lose-node",
  "settings",
  "disk-error",
  "rot",
  "kill-leader",
  "pause-leader",
  "isolate-leader",
  "transfer",
  "voters",
  "campaign",
  "recover",
] as const;
export type FaultKind = (typeof faultKinds)[number];

/** "any": a random value for each request. */
const eachTime = <Schema extends z.ZodType>(schema: Schema) => z.union([schema, z.literal("any")]).optional();

/** Clients that write and read automatically. */
const loadSchema = z.strictObject({
  clients: z.number().int().min(1).max(1_000).default(3),
  rate: z
    .number()
    .min(0.1)
    .max(100_000)
    .default(20)
    .describe("Operations per second of all clients together."),
  for: duration,
  keys: z.number().int().min(1).max(100_000).default(3).describe("Number of keys for each prefix."),
  prefixes: z
    .array(key)
    .min(1)
    .default(["k"])
    .describe(
      "Keys are a prefix and a number from 1. Values fit the key's conflict strategy: a counter is increased, and a set gets another element.",
    ),
  /** The share of each operation. The shares do not have to add up to 1. */
  mix: z
    .strictObject({
      put: z.number().min(0).default(1),
      get: z.number().min(0).default(1),
      delete: z.number().min(0).default(0),
      mint: z.number().min(0).default(0),
      cas: z
        .number()
        .min(0)
        .optional()
        .describe("Reads a strong key, and writes it if it still has that value."),
      append: z
        .number()
        .min(0)
        .optional()
        .describe("Transactions that append to two strong keys of their own, such as k1-a and k1-c."),
    })
    .prefault({}),
  stick: z.boolean().default(false).describe("Whether a client always uses the same node, or any node."),
  contexts: share
    .default(0)
    .describe("Share of writes whose client reads the key first and replaces the versions that it read."),
  retries: share
    .default(0)
    .describe(
      "Share of the writes to every other key that have a token and are repeated with it some time later, at any node.",
    ),
  n: quorum.n,
  r: eachTime(quorum.r),
  w: eachTime(quorum.w),
  sloppy: eachTime(asked.sloppy),
  consistency: eachTime(asked.consistency),
});

/** Faults and operations with fixed times: the result of a storm and a load for one seed. The minimiser writes them. */
const plannedSchema = z.strictObject({
  faults: z.array(z.strictObject({ at: duration, do: actionSchema })).default([]),
  operations: z.array(z.strictObject({ at: duration, client: z.string(), do: actionSchema })).default([]),
  until: duration
    .optional()
    .describe(
      "When the calm begins: every link is healed, and every node resumed or restarted. By default, nothing is repaired.",
    ),
});
export type Plan = z.infer<typeof plannedSchema>;

export const scenarioSchema = z.strictObject({
  name: z.string().min(1).max(100),
  about: z.string().optional().describe("An explanation for people."),
  lesson: z.number().int().optional().describe("Number in the list of demonstrations."),
  setting: z
    .string()
    .optional()
    .describe(
      "The cluster and the planned actions in words, shown before the first step. It must not contain the answer.",
    ),
  predict: z.string().optional().describe("The question asked before the answer is shown."),
  answer: z.string().optional().describe("The answer in one sentence, shown when all expectations hold."),
  ...slideFields,
  rarePaths: z
    .boolean()
    .optional()
    .describe(
      "Whether simulations and hunts take rare paths of the code, on which any request may time out. By default they do, except for single runs of lessons.",
    ),
  cluster: z.strictObject({
    kind: z.string().min(1).optional().describe("The kind of node. By default, the store."),
    settings: z
      .record(z.string(), z.json())
      .optional()
      .describe("The settings of a kind other than the store."),
    /** The names of the nodes, or their number (node-1, node-2 …). */
    nodes: z.union([
      z
        .number()
        .int()
        .min(1)
        .max(1_000)
        .transform((total) => Array.from({ length: total }, (_, i) => `node-${i + 1}` as NodeId)),
      nodeIds,
    ]),
    preset: z.enum(presets).default("lab"),
    ...quorum,
    virtualNodes: virtualNodes.default(150),
    gossip: z.boolean().default(true),
    membership: membershipSchema.optional().describe("Single values that replace those of the preset."),
    requestTimeout: duration.default(1_000),
    replication: settingsSchema.optional().describe("How keys are replicated, beyond n, r and w."),
    clocks: z
      .enum(["durable", "memory"])
      .default("durable")
      .describe('"memory": the clock is lost in every crash.'),
    storage: storageSettingsSchema
      .strict()
      .partial()
      .extend({ clocks: z.enum(["sqlite", "file"]).optional() })
      .optional()
      .describe(
        "How nodes store their data. The kinds of log, snapshots and clocks have an effect only on real processes, sync and recovery also in simulations.",
      ),
  }),
  network: z
    .strictObject(link)
    .optional()
    .describe(
      "The settings of every link at the beginning. By default, simulated links have 1 ms, and real links are not changed.",
    ),
  load: loadSchema.optional(),
  storm: z
    .strictObject({
      for: duration,
      faults: z.array(z.enum(faultKinds)).min(1),
      every: duration.default(1_000),
      longest: duration
        .optional()
        .describe("How long a fault may last. By default, three times as long as every."),
      kinds: z
        .number()
        .int()
        .min(1)
        .optional()
        .describe("Each run uses this many of the kinds, chosen by its seed. So rare kinds meet more often."),
    })
    .optional()
    .describe(
      "Random faults of these kinds, chosen by the seed. Afterwards everything is healed, resumed and restarted.",
    ),
  calm: duration
    .optional()
    .describe("How long the run continues after the storm, so that the cluster can recover."),
  planned: plannedSchema.optional(),
  steps: z.array(stepSchema).max(10_000).default([]),
  end: duration.default(0).describe("How long the run continues after the last step."),
  label: labelsSchema
    .default({})
    .describe(
      "Names for events, used by expectations. With action, the name is for an action of the lab, e.g. { action: kill, node: C }.",
    ),
  expect: z.array(expectationSchema).default([]),
});
export type Scenario = z.infer<typeof scenarioSchema>;
/** The scenario as written in a file, before durations and short forms are converted. */
export type ScenarioSource = z.input<typeof scenarioSchema>;
