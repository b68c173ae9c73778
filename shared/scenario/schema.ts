/**
 * The schema of a scenario: cluster, load, steps and expectations. Files are validated with it, editors get it as JSON
 * Schema, and the interpreter in this folder uses its output.
 *
 * Durations are "250ms", "5s", "2m" or a number of milliseconds. Times count from the moment when the cluster is ready:
 * every node serves. Nodes of the store also see each other alive, and each of its Raft groups has a leader and all its
 * members.
 */
import { z } from "zod";
import { byStormChoice } from "../faults/table.ts";
import type { NodeId } from "../ids.ts";
import { retryPolicySchema } from "../overload/client-settings.ts";
import { codeFileEnding } from "../text/code-file.ts";
import { duration } from "../text/duration.ts";
import { kindFormat } from "../kinds/formats.ts";
import type { NamedSystem } from "../node/system-file.ts";
import { actionSchema } from "./schema/actions.ts";
import { expectationSchema } from "./schema/expectations.ts";
import { replayedSchema } from "./schema/replay.ts";
import { showSchema } from "./schema/show.ts";
import { slideFields, stepSlideFields } from "./schema/slides.ts";
import { storageSettingsSchema } from "./schema/storage.ts";
import { key, link, nodeIds } from "../text/settings/terms.ts";
import { eventMatchSchema, labelsSchema } from "./schema/terms.ts";
import { unstagedSchema, whatIfSchema } from "./schema/what-if.ts";
import type { Source } from "../guard/types.ts";
import type { OwnWorkload } from "../workloads/types.ts";
import { workloadNames } from "../workloads/all.ts";

export type { Action, ActionName, DataAction, KindAction } from "./schema/actions.ts";
export type { Expectation, ExpectationName } from "./schema/expectations.ts";
export type { Show } from "./schema/show.ts";
export { eventMatchSchema, type EventMatch } from "./schema/terms.ts";

export const conditionSchemas = {
  event: z.strictObject({ event: eventMatchSchema }).describe("An event that matches has happened."),
  idle: z.strictObject({ idle: z.literal(true) }).describe("No client operation is in flight."),
  calm: z
    .strictObject({ calm: z.literal(true) })
    .describe("The storm is over, and everything is healed, resumed and restarted."),
  ...kindFormat.conditions,
};
const conditionSchema = z.union(Object.values(conditionSchemas));
export type Condition = z.infer<typeof conditionSchema>;
export type KindCondition = z.infer<(typeof kindFormat.conditions)[keyof typeof kindFormat.conditions]>;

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
    .describe('How long "when" may take before the run is abandoned as "unknown" (10 s).'),
  do: z
    .union([actionSchema.transform((action) => [action]), z.array(actionSchema).min(1)])
    .describe("One action, or several in order."),
  repeat: z
    .strictObject({
      times: z.number().int().min(1).max(100_000),
      every: duration.default(0),
      until: z.literal("ok").optional(),
    })
    .optional()
    .describe(
      'Repeats the step "times" times, with at least "every" between their beginnings. With "until: ok", it ends when its requests have succeeded, and the run is "unknown" if they never do.',
    ),
  background: z.boolean().optional().describe("The next step does not wait for the end of this one."),
  show: showSchema
    .optional()
    .describe("The panel that shows the effect of the step. It stays open until another step names one."),
  ...stepSlideFields,
});
export type Step = z.infer<typeof stepSchema>;

/** The faults of a storm, each with its description. */
export const stormFaults = { ...byStormChoice(({ description }) => description), ...kindFormat.faults };
export type FaultKind = keyof typeof stormFaults;
export type KindFault = keyof typeof kindFormat.faults;
export const faultKinds = Object.keys(stormFaults) as FaultKind[];

const workloadChoice = `must be ${workloadNames.join(", ")}, or the path of a .js or .ts file`;

/** Clients that write and read automatically. */
const loadSchema = z.strictObject({
  clients: z
    .number()
    .int()
    .min(1)
    .max(1_000)
    .default(3)
    .describe(
      "Number of clients. For programs, by default one for each node, and two for lin-kv. For real servers, two for each node.",
    ),
  rate: z
    .number()
    .min(0)
    .max(100_000)
    .default(20)
    .describe(
      "Operations per second of all clients together. 0 means no requests, and is only for programs.",
    ),
  for: duration.describe("How long the load lasts."),
  minOperations: z
    .number()
    .int()
    .min(1)
    .max(100_000)
    .optional()
    .describe(
      "The load continues past its duration until it has made this many operations, so that a busy machine does not test less. For programs and real servers, a timeout ends this extension.",
    ),
  workload: z
    .union([z.enum(workloadNames), z.string().regex(codeFileEnding, workloadChoice)], workloadChoice)
    .optional()
    .describe(
      "Makes the operations of this workload instead of a mix. Each client stays with one node. Real servers also take the path of your own workload.",
    ),
  replay: z
    .array(replayedSchema)
    .max(1_000)
    .optional()
    .describe(
      "For a workload on programs or real servers: makes only these operations, instead of random ones. A hunt writes them.",
    ),
  keys: z.number().int().min(1).max(100_000).default(3).describe("Number of keys for each prefix."),
  prefixes: z
    .array(key)
    .min(1)
    .default(["k"])
    .describe(
      "Keys are a prefix and a number from 1. In the store, values fit the key's conflict strategy: a counter is increased, and a set gets another element.",
    ),
  mix: z
    .strictObject({
      put: z.number().min(0).default(1).describe("Writes a value that no other write has."),
      get: z.number().min(0).default(1).describe("Reads a key."),
      delete: z.number().min(0).default(0).describe("Deletes a key."),
      ...kindFormat.mix,
    })
    .prefault({})
    .describe(
      "The weight of each operation. They need not add up to 1. `put` and `get` are 1 unless given. For real servers, a mix has only the operations that it names.",
    ),
  stick: z.boolean().default(false).describe("Whether a client always uses the same node, or any node."),
  ...kindFormat.load,
});

/** Faults and operations with fixed times: the result of a storm and a load for one seed. The minimiser writes them. */
const plannedSchema = z.strictObject({
  faults: z
    .array(
      z.strictObject({
        at: duration,
        do: actionSchema,
        awaitLoss: duration
          .optional()
          .describe("Overrides the plan's `awaitLoss` for this loss of responses."),
      }),
    )
    .default([]),
  operations: z
    .array(
      z.strictObject({
        at: duration,
        client: z.string(),
        do: actionSchema,
        once: z
          .boolean()
          .optional()
          .describe("True: it does not belong to the load, and is sent once, as the request of a step is."),
      }),
    )
    .default([]),
  client: retryPolicySchema
    .optional()
    .describe(
      "The timeout and retries of the puts, gets and deletes among the operations, as in `load.client`.",
    ),
  followsMembers: z
    .boolean()
    .optional()
    .describe("True: added nodes share the operations of the load, and removed nodes get none."),
  loads: z
    .array(
      z.strictObject({
        at: duration,
        rate: z.number().min(0).describe("Requests per second, or 0 for a stop."),
        to: z.literal("running").optional().describe("Paused and dead nodes got no requests."),
        client: retryPolicySchema
          .optional()
          .describe("Replaces the plan's `client` from then on. Without it, each request is sent once."),
      }),
    )
    .superRefine((all, context) => {
      const early = all.findIndex(({ at }, index) => at < (all[index - 1]?.at ?? 0));
      if (early !== -1)
        context.addIssue({
          code: "custom",
          path: [early, "at"],
          message: "must be at least that of the previous load",
        });
    })
    .optional()
    .describe(
      "The changes of the load that made the operations, as saved from a session. The run records them, but they add no requests.",
    ),
  until: duration
    .optional()
    .describe(
      "When the calm begins: every link is healed, and every node resumed or restarted. By default, nothing is repaired.",
    ),
  restarts: z.boolean().optional().describe("False: nodes that are down stay down in the calm."),
  awaitLoss: duration
    .optional()
    .describe(
      "Real servers: if a fault that loses responses has matched no request by its planned end, the fault waits up to this long for a matching request.",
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
  seed: z
    .number()
    .int()
    .min(0)
    .optional()
    .describe(
      "The seed of `run`, `simulate` and `verifyScenario` when they are given none. A hunt writes it.",
    ),
  seedOffset: z
    .number()
    .int()
    .min(0)
    .max(1_000_000)
    .optional()
    .describe(
      "An offset that is added to the seed of simulated nodes, links and disks. In a scenario that was saved from a session, the offset is set so that seed 1 repeats the session's outcomes.",
    ),
  cluster: z.strictObject({
    kind: z
      .string()
      .min(1)
      .optional()
      .describe(
        "The kind of node: store (the default), register, program, a shipped algorithm or system, or the path of an algorithm's file or of a system file.",
      ),
    settings: z
      .record(z.string(), z.json())
      .optional()
      .describe("The settings of a kind other than the store."),
    nodes: z
      .union([
        z
          .number()
          .int()
          .min(1)
          .max(1_000)
          .transform((total) => Array.from({ length: total }, (_, i) => `node-${i + 1}` as NodeId)),
        nodeIds,
      ])
      .optional()
      .transform((nodes) => nodes ?? [])
      .describe(
        "The names of the nodes, or their number (node-1, node-2 …; for programs n0, n1 …). Only real servers may omit this field. They then use the nodes of their system file.",
      ),
    ...kindFormat.cluster,
    clocks: z
      .enum(["durable", "memory"])
      .default("durable")
      .describe(
        '"memory": a crash loses the vector clock. `storage.clocks` says where a durable one is kept.',
      ),
    storage: storageSettingsSchema
      .strict()
      .partial()
      .extend({
        clocks: z
          .union(
            [
              z.enum(["sqlite", "file"]),
              z.string().regex(codeFileEnding, "must be sqlite, file, or the path of a .js or .ts file"),
            ],
            "must be sqlite, file, or the path of a .js or .ts file",
          )
          .optional(),
      })
      .optional()
      .describe(
        "How nodes store their data: log, snapshots, sync, recovery, logDir, segmentSize, logRetention, clocks and clockWrappers. Only sync and recovery have an effect in simulations too.",
      ),
  }),
  network: z
    .strictObject(link)
    .optional()
    .describe(
      "The settings of every link at the beginning. By default, simulated links have 1 ms, and real links are not changed.",
    ),
  ...kindFormat.top,
  load: loadSchema.optional(),
  storm: z
    .strictObject({
      for: duration.describe("How long the storm lasts. Each fault ends within it."),
      faults: z.array(z.enum(faultKinds)).min(1).describe("The kinds of fault to choose from."),
      every: duration
        .default(1_000)
        .describe("The average time between two faults. For real servers, by default 2 s."),
      longest: duration
        .optional()
        .describe("How long a fault may last. By default, three times the value of `every`."),
      kinds: z
        .number()
        .int()
        .min(1)
        .optional()
        .describe(
          "Each run uses only this many of the `faults`, chosen by its seed, so that these coincide more often (swarm testing).",
        ),
      crashes: z
        .number()
        .int()
        .min(1)
        .optional()
        .describe("The maximum number of nodes that are down at the same time because of crashes."),
      restarts: z
        .boolean()
        .optional()
        .describe("False: a node that has crashed stays down, also after the storm."),
      ...kindFormat.storm,
    })
    .optional()
    .describe(
      "Random faults of these kinds, chosen by the seed. Afterwards everything is healed, resumed and restarted.",
    ),
  calm: duration
    .optional()
    .describe(
      "How long the run continues after the storm, so that the cluster can recover. For programs and real servers, the wait before the final reads: by default 10 s for a program whose nodes may lag behind, and 2 s for real servers.",
    ),
  planned: plannedSchema
    .optional()
    .describe("Faults and operations at fixed times. The minimiser writes them."),
  steps: z.array(stepSchema).max(10_000).default([]),
  whatIf: z
    .array(whatIfSchema)
    .max(20)
    .optional()
    .describe(
      "Single faults to inject. The run is unchanged up to the time of each fault. Only simulations support these faults.",
    ),
  unstaged: unstagedSchema
    .optional()
    .describe(
      "Lets the protocol continue after a `whatIf` fault: a step that times out or cannot be carried out does not end the run.",
    ),
  end: duration.default(0).describe("How long the run continues after the last step."),
  label: labelsSchema
    .default({})
    .describe(
      "Names for events, used by expectations. With action, the name is for an action of the lab, e.g. { action: kill, node: C }.",
    ),
  expect: z
    .array(expectationSchema)
    .default([])
    .describe(
      "The expectations that must hold. A load's own check is added, unless one of them names a check of the same data.",
    ),
});
/** A cluster of real servers has `system` once its system file has been read, and `workload` while a user's workload runs. No file can set them. */
export type Scenario = z.infer<typeof scenarioSchema> & {
  cluster: { system?: NamedSystem; workload?: OwnWorkload & { readonly source: Source } };
};
/** The scenario as written in a file, before durations and short forms are converted. */
export type ScenarioSource = z.input<typeof scenarioSchema>;

/** The values of the fields that a file may leave out. */
export const clusterDefaults = { ...scenarioSchema.shape.cluster.parse({ nodes: 1 }), nodes: undefined };
export const loadDefaults = { ...loadSchema.parse({ for: 0 }), for: undefined };
