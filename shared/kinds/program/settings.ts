/** The settings of the kind "program": a user's executable that speaks Maelstrom's protocol on stdin and stdout. */
import { z } from "zod";
import { duration } from "../../text/duration.ts";
import { workloadNames } from "../../workloads/all.ts";
import { keyDefaults } from "../../workloads/key-pool.ts";

export const programKind = "program";

export const serviceNames = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"] as const;
export type ServiceName = (typeof serviceNames)[number];

export const topologyNames = ["grid", "line", "total", "tree", "tree2", "tree3", "tree4"] as const;
export type TopologyName = (typeof topologyNames)[number];

export const latencyDistributions = ["constant", "uniform", "exponential"] as const;

const positive = z.number().int().min(1);

export const programSettingsSchema = z.strictObject({
  command: z.array(z.string()).min(1).describe("The program and its arguments. No shell reads them."),
  workload: z.enum(workloadNames).describe("The workload, which defines the requests of the clients."),
  topology: z
    .enum(topologyNames)
    .default("grid")
    .describe("The topology that the broadcast workload suggests to the nodes."),
  latency: duration.default(0).describe("The mean latency of messages that have no client at either end."),
  latencyDist: z.enum(latencyDistributions).default("constant").describe("The distribution of the latency."),
  keyCount: positive.optional().describe("How many keys are in use at once."),
  maxTxnLength: positive
    .default(keyDefaults.maxTxnLength)
    .describe("The maximum number of steps in a transaction."),
  maxWritesPerKey: positive
    .default(keyDefaults.maxWritesPerKey)
    .describe("The number of writes after which a key is replaced by a new key."),
});
export type ProgramSettings = z.infer<typeof programSettingsSchema>;

export const programTraits = {
  features: ["program"],
  settings: programSettingsSchema,
  requests: z.object({ kind: z.string().min(1) }).catchall(z.json()),
} as const;

/** n0, n1 and so on, as with Maelstrom's `--node-count`. Programs parse these names. */
export const programNodes = (count: number): string[] =>
  Array.from({ length: count }, (_, index) => `n${index}`);
