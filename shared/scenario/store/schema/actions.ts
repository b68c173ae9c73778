/** The actions for strong keys and for the Raft groups behind them. */
import { z } from "zod";
import { duration } from "../../../text/duration.ts";
import { key, label, nodeId, nodeIds, requestToken } from "../../schema/terms.ts";

export const group = z.int().min(0).max(15).optional().describe("The number of the Raft group (0).");

/** One node, or any of several. */
export const someNode = z.union([nodeId, nodeIds]);

const value = z.string().nullable().describe("Null: the key has no value.");
const version = z.int().min(0).describe("0: the key has no value.");

export const comparisonSchema = z
  .union([
    z.strictObject({ value }),
    z.strictObject({ version }),
    z.strictObject({
      read: label.describe("The name of an earlier get. The key must still have its value."),
    }),
  ])
  .describe("Compare-and-set: the write is carried out only when the strong key is like this.");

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

const caller = { node: nodeId, client: z.string().optional(), as: label.optional() };

/** Requests to a node. A refusal is an answer, and does not end the run. */
export const strongCallSchemas = {
  transaction: z
    .strictObject({ ...caller, ...transactionSchema.shape, token: requestToken.optional() })
    .describe("If all comparisons hold, the steps of success are carried out, otherwise those of failure."),
  append: z
    .strictObject({
      ...caller,
      keys: z.array(key).min(1).max(64),
      value: z.string().regex(/^\S+$/, "must be one word"),
    })
    .describe(
      "Reads these strong keys in one transaction. A second one adds the word to each, if none has changed. The model list-append checks that.",
    ),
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
      "Groups without a leader or a quorum in reach start again from their best copies. Writes may be lost.",
    ),
  "cluster-snapshot": z
    .strictObject(caller)
    .describe("All nodes cut for a cluster snapshot. Real nodes also store their parts."),
} as const;

const leaderFault = z
  .strictObject({
    group,
    for: duration.optional().describe("Undoes the fault after this long. The action ends then."),
  })
  .describe("Hits the node that leads the group at that moment.");

export const leaderFaultSchemas = {
  "kill-leader": leaderFault,
  "pause-leader": leaderFault,
  "isolate-leader": leaderFault,
} as const;

export type StrongCallName = keyof typeof strongCallSchemas;
export type LeaderFaultName = keyof typeof leaderFaultSchemas;
