/** The expectations by which a run is judged. */
import { z } from "zod";
import { broadcastOrders } from "../../store/broadcast/types.ts";
import { duration } from "../../text/duration.ts";
import { group, someNode } from "../store/schema/actions.ts";
import { count, eventMatchSchema, key, label, nodeId, one, share } from "./terms.ts";

const modelNames = [
  "register",
  "register-cas",
  "kv",
  "kv-append",
  "counter",
  "queue",
  "set",
  "list-append",
  "session",
  "causal",
  "bank",
] as const;

const numbers = {
  /** The exact number of matching events, or a range. */
  count: count.optional(),
  "at-least": count.optional(),
  "at-most": count.optional(),
};

export const expectationSchema = z.union([
  one("event", z.strictObject({ ...eventMatchSchema.shape, ...numbers })),
  /** Matching events must have happened in this order on their node (or in true time on several nodes). */
  one("order", z.array(label).min(2)),
  /** True happened-before, calculated from message edges: each event before the next. */
  one("before", z.array(label).min(2)),
  one("concurrent", z.array(label).min(2)),
  /** Exactly these labelled events are in the past of the event `of`. */
  one("past", z.strictObject({ of: label, is: z.array(label) })),
  /** The application's vector clock at labelled events. The numbers are in the order of the cluster's nodes. */
  one("stamps", z.record(label, z.array(count))),
  /** The wall-clock stamp of the first event is smaller than that of the second, whichever happened first. */
  one("earlier-by-wall-clock", z.tuple([label, label])),
  /** How often cause and effect are reversed when all application events are sorted by this clock. */
  one(
    "sorted-by",
    z.strictObject({ clock: z.enum(["wall", "lamport", "vector"]), reversals: z.strictObject(numbers) }),
  ),
  /** Number of pairs with L(a) < L(b) whose vectors are concurrent. */
  one("lamport-without-cause", z.strictObject(numbers)),
  /**
   * Number of deliveries that break this order on any node. With `order`, only broadcasts that were sent with that
   * order count.
   */
  one(
    "delivery-violations",
    z.strictObject({
      of: z.enum(["fifo", "causal", "total"]),
      order: z.enum(broadcastOrders).optional(),
      ...numbers,
    }),
  ),
  /** Number of received broadcasts that had to wait on this node. */
  one("held", z.strictObject({ node: nodeId.optional(), ...numbers })),
  /** Operations of clients. For a get, `value` is one of the returned values. */
  one(
    "operations",
    z.strictObject({
      f: z
        .enum([
          "put",
          "get",
          "delete",
          "call",
          "mint",
          "transaction",
          "transfer",
          "voters",
          "campaign",
          "recover",
          "cluster-snapshot",
        ])
        .optional(),
      key: key.optional(),
      node: nodeId.optional(),
      client: z.string().optional(),
      outcome: z.enum(["ok", "fail", "unknown"]).optional(),
      error: z.string().optional().describe("The code of the error, such as compare_failed."),
      value: z.string().optional(),
      values: z
        .array(z.string())
        .optional()
        .describe("The operation succeeds with exactly these values, in any order."),
      as: label.optional(),
      ...numbers,
    }),
  ),
  one("unique-ids", z.boolean()),
  one(
    "check",
    z.strictObject({
      model: z.enum(modelNames),
      is: z.enum(["valid", "invalid"]).default("valid"),
      only: z.literal("strong").optional().describe("Leaves eventual and causal operations out."),
    }),
  ),
  /** Raft's invariants, judged by the events of all members. */
  one("raft-invariants", z.enum(["hold", "broken"])),
  /** At the end, this node or one of these leads the group. */
  one("leader", z.strictObject({ is: someNode, group })),
  /** By how much the highest term of the group rises after the labelled event. */
  one("new-terms", z.strictObject({ after: label, group, ...numbers })),
  /** A put or delete that begins after the labelled event is acknowledged within this time from that event. */
  one("next-write", z.strictObject({ after: label, within: duration })),
  /** At the end, every Raft group has a leader, and every running node has its whole log. */
  one("caught-up", z.literal(true)),
  /** There is a cluster snapshot, and no message is sent after a cut and received before it. */
  one("consistent-cuts", z.literal(true)),
  /** Every acknowledged write is on some running replica at the end, or was causally overwritten. */
  one("no-lost-writes", z.literal(true)),
  /** Some running node holds the last value that was written to each key. `explained-reads` checks this and more. */
  one("latest-values", z.literal(true)),
  /** Everything that clients read can be explained by the answers that clients got: values, counts and elements. */
  one("explained-reads", z.literal([true, "unless-lost"])),
  /** A causal read never returns less than its session has read or written, or than came before that. */
  one("causal-sessions", z.literal(true)),
  /** A read that begins after a write was acknowledged has seen that write. That is the promise of R + W > N. */
  one("fresh-reads", z.literal(true)),
  /** Number of acknowledged writes that are gone, although no write that had seen them replaced them. */
  one("lost-writes", z.strictObject({ key: key.optional(), ...numbers })),
  /** Number of reads that missed a write that was acknowledged before they began. */
  one("stale-reads", z.strictObject({ key: key.optional(), ...numbers })),
  /** The nth comparison of Merkle trees that ended on this node. */
  one(
    "exchange",
    z.strictObject({
      node: nodeId.optional(),
      with: nodeId.optional(),
      nth: z.number().int().min(1).default(1),
      outcome: z.enum(["equal", "repaired", "given up"]).optional(),
      keys: z.strictObject(numbers).optional(),
      hashes: z.strictObject(numbers).optional(),
    }),
  ),
  /** At the end all running replicas of every key agree. */
  one("converged", z.literal(true)),
  /**
   * Accurate: no node calls another one dead that runs and can be reached, or takes back a belief without a higher
   * incarnation. Complete: every node notices in time when another one does not run.
   */
  one("membership", z.enum(["accurate", "complete", "both"])),
  /** At the end, every running node sees exactly the running nodes alive. */
  one("settled", z.literal(true)),
  /**
   * The states of a member as a node saw them, after each of these labelled events or actions. They must be the same
   * every time.
   */
  one(
    "same-view",
    z.strictObject({
      node: nodeId,
      about: nodeId,
      statuses: z.array(z.string()).min(1),
      after: z.array(label).min(2),
    }),
  ),
  /** The live values of a key on a node at the end, in any order. */
  one("state", z.strictObject({ node: nodeId, key, values: z.array(z.string()) })),
  /** The share of `keys` keys whose first owner differs between two snapshots, and the nodes that got them. */
  one(
    "moved",
    z.strictObject({
      from: label,
      to: label,
      keys: count,
      ring: z.tuple([share, share]),
      modulo: z.tuple([share, share]),
      "gained-only-by": nodeId.optional(),
    }),
  ),
  /**
   * A rumour reaches every node within this many rounds of gossip, and its growth slows down at the end (an S curve).
   */
  one(
    "spread",
    z.strictObject({
      about: nodeId,
      status: z.enum(["alive", "suspect", "dead", "left"]),
      rounds: z.number().positive(),
      "s-curve": z.boolean().default(false),
      after: label.optional(),
    }),
  ),
]);
export type Expectation = z.infer<typeof expectationSchema>;
