/** The store's actions, and the options that it adds to puts, gets and deletes. */
import { z } from "zod";
import { broadcastOrders } from "../../broadcast/types.ts";
import { capacitySchema } from "../../../../overload/capacity.ts";
import { duration } from "../../../../text/duration.ts";
import { key, label, nodeId, nodeIds } from "../../../../text/settings/terms.ts";
import { caller, consistency, requestToken } from "../../../../scenario/schema/terms.ts";
import { zoneLatencyMsMax } from "../../../../faults/zone-layout.ts";

export const quorum = {
  n: z.number().int().min(1).optional().describe("The number of replicas of a key."),
  r: z.number().int().min(1).optional().describe("The number of replicas that must respond to a read."),
  w: z.number().int().min(1).optional().describe("The number of replicas that must store a write."),
};
export const virtualNodes = z.number().int().min(1).max(1_000).optional();
export const zoneAware = z
  .boolean()
  .optional()
  .describe("False: the lab knows the zones, but the nodes place replicas without them.");
export const zoneLatency = duration.refine((ms) => ms <= zoneLatencyMsMax, "must be at most 1s");

/** Options of a request that differ from the cluster's settings. */
export const requestOptions = {
  ...quorum,
  sloppy: z
    .boolean()
    .optional()
    .describe("Whether fallback nodes count towards the quorum of this operation."),
  consistency: consistency
    .optional()
    .describe(
      '"causal": the response includes everything that the client has read or written, on any node. "strong": the operation is linearizable, and leaves out n, r, w, sloppy and context.',
    ),
};

const token = requestToken
  .optional()
  .describe("An idempotency key for the write. A retry with the same token is not carried out twice.");

export const group = z.int().min(0).max(15).optional().describe("The number of the Raft group (0).");

/** One node, or any of several. */
export const someNode = z.union([nodeId, nodeIds]);

const value = z.string().nullable().describe("Null: the key has no value.");
const version = z.int().min(0).describe("0: the key has no value.");

const comparisonSchema = z
  .union([
    z.strictObject({ value }),
    z.strictObject({ version }),
    z.strictObject({
      read: label.describe("The name of an earlier get. The key must still have its value."),
    }),
  ])
  .describe(
    "Compare-and-set: the write is carried out only when the strong key has this value or version. With `read`, it must have the value that the get with this `as` has returned.",
  );

export const readOptions = {
  context: z
    .string()
    .optional()
    .describe(
      'The name of an earlier operation whose context is sent, or "blind" for an empty one. By default, a put replaces what its coordinator has, and a delete reads the replicas first.',
    ),
  orBlind: z
    .boolean()
    .optional()
    .describe("Sends an empty context if the operation that `context` names has not succeeded."),
  ...requestOptions,
};
export const writeOptions = { ...readOptions, if: comparisonSchema.optional(), token };

const steps = z
  .array(
    z.union([
      z.strictObject({ get: key }),
      z.strictObject({ put: key, value: z.string() }),
      z.strictObject({ delete: key }),
    ]),
  )
  .max(128)
  .optional();

const transactionSchema = z.strictObject({
  compare: z
    .array(z.union([z.strictObject({ key, value }), z.strictObject({ key, version })]))
    .max(128)
    .optional(),
  success: steps,
  failure: steps,
});
/** A transaction as the HTTP API takes it. */
export type TransactionBody = z.infer<typeof transactionSchema>;

const ofModule = (what: string, example: string) => ({
  ...caller,
  name: z
    .string()
    .regex(/^[\w-]+\.[\w-]+$/, `must be a module and its ${what}, such as ${example}`)
    .describe(`The module and its ${what}, such as ${example}.`),
  args: z.record(z.string(), z.json()).optional().describe("The arguments, by name."),
  consistency: z
    .enum(["eventual", "strong"])
    .optional()
    .describe('"strong": the replicated tables. "eventual": the tables that the node has of its own.'),
});

const leaderFault = z.strictObject({
  group,
  for: duration.optional().describe("Undoes the fault after this long. The action ends then."),
});

/** The actions that the interpreter turns into requests of clients, or into other actions. */
export const storeActions = {
  local: z
    .strictObject({ node: nodeId, text: z.string() })
    .describe("The application on the node has an event of its own."),
  tell: z
    .strictObject({ node: nodeId, to: nodeId, text: z.string() })
    .describe("The application on the node sends a message to another one."),
  broadcast: z
    .strictObject({ node: nodeId, text: z.string(), order: z.enum(broadcastOrders).default("unordered") })
    .describe("The application on the node sends a message to all, which deliver it in this order."),
  mint: z.strictObject(caller).describe("Asks the node for an id that is meant to be unique."),
  transaction: z
    .strictObject({ ...caller, ...transactionSchema.shape, token })
    .describe("If all comparisons hold, the steps of success are carried out, otherwise those of failure."),
  append: z
    .strictObject({
      ...caller,
      keys: z.array(key).min(1).max(64),
      value: z
        .string()
        .regex(/^\S+$/, "must be one word")
        .optional()
        .describe("Without it, the keys are only read."),
    })
    .describe(
      "Reads these strong keys in one transaction. A second transaction appends `value` to each, if no key has changed meanwhile. The model list-append checks that.",
    ),
  reduce: z
    .strictObject({ ...ofModule("reducer", "counter.add"), token })
    .describe("Calls a reducer of a module."),
  query: z.strictObject(ofModule("query", "counter.value")).describe("Asks a query of a module."),
  transfer: z
    .strictObject({
      ...caller,
      node: nodeId.optional().describe('The node to ask; by default "to".'),
      to: nodeId,
      group,
    })
    .describe("Makes this voter the leader."),
  voters: z
    .strictObject({ ...caller, nodes: z.array(nodeId).min(1).max(9).nullable(), group })
    .describe("Pins the voters. With null, the cluster chooses them again."),
  campaign: z.strictObject({ ...caller, group }).describe("The election timer of the node runs out now."),
  recover: z
    .strictObject(caller)
    .describe(
      "Groups without a leader or a reachable quorum restart from their most up-to-date replicas. Writes may be lost.",
    ),
  "cluster-snapshot": z
    .strictObject(caller)
    .describe("All nodes record a consistent cut for a cluster snapshot. Real nodes also store their parts."),
  "kill-leader": leaderFault.describe("Kills the current leader of the Raft group, or of the real servers."),
  "pause-leader": leaderFault.describe(
    "Pauses the current leader of the Raft group, or of the real servers.",
  ),
  "isolate-leader": leaderFault.describe(
    "Isolates the current leader of the Raft group, or of the real servers.",
  ),
} as const;

/** The actions that the world carries out. */
export const storeLabActions = {
  compare: z
    .strictObject({ node: nodeId, with: nodeId })
    .describe("The two nodes compare their Merkle trees now, and repair differences."),
  settings: z
    .strictObject({
      node: nodeId.optional().describe("Only this one. By default, all."),
      ...quorum,
      virtualNodes,
      zoneAware,
    })
    .describe("Settings that apply from the next start of the nodes on."),
  "zone-latency": zoneLatency.describe("Changes the one-way latency between nodes of different zones."),
  capacity: z
    .union([capacitySchema, z.literal("off")])
    .describe(
      'Changes the capacity of all nodes, or removes it with "off". Queued requests that no longer fit are rejected.',
    ),
} as const;
