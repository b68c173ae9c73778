/** The store's expectations. */
import { z } from "zod";
import { broadcastOrders } from "../../broadcast/types.ts";
import { count, key, label, nodeId, share } from "../../../../text/settings/terms.ts";
import { numbers } from "../../../../scenario/schema/terms.ts";
import { group, someNode } from "./actions.ts";

const yes = (description: string) => z.literal(true).describe(description);
const range = z.strictObject(numbers);
const ofKey = z.strictObject({ key: key.optional(), ...numbers });

export const storeExpectations = {
  stamps: z
    .record(label, z.array(count))
    .describe("The application's vector clock at labelled events, in the order of the cluster's nodes."),
  "earlier-by-wall-clock": z
    .tuple([label, label])
    .describe("The first event has a smaller wall-clock stamp than the second, whichever happened first."),
  "sorted-by": z
    .strictObject({ clock: z.enum(["wall", "lamport", "vector"]), reversals: range })
    .describe(
      "How often cause and effect are reversed when the application's events are sorted by this clock.",
    ),
  "lamport-without-cause": range.describe("The number of concurrent pairs of events with L(a) < L(b)."),
  "delivery-violations": z
    .strictObject({
      of: z.enum(["fifo", "causal", "total"]),
      order: z
        .enum(broadcastOrders)
        .optional()
        .describe("Only broadcasts that were sent with this order count."),
      ...numbers,
    })
    .describe("The number of deliveries that break this order on any node."),
  held: z
    .strictObject({ node: nodeId.optional(), ...numbers })
    .describe("The number of received broadcasts that had to wait for their delivery."),
  "unique-ids": z.boolean().describe("Whether all ids from mint differ."),
  "raft-invariants": z
    .enum(["hold", "broken"])
    .describe(
      "Election safety, log matching, leader completeness and state machine safety. They are also broken when a node forgets a vote or an acknowledged entry although its disk lost nothing.",
    ),
  leader: z
    .strictObject({ is: someNode, group })
    .describe("At the end, this node or one of these leads the group."),
  "new-terms": z
    .strictObject({ after: label, group, ...numbers })
    .describe("How far the highest term of the group rises after the labelled event."),
  "caught-up": yes("At the end, every Raft group has a leader, and every running node has its whole log."),
  "consistent-cuts": yes(
    "There is a cluster snapshot, and no message is sent after a cut and received before it.",
  ),
  "no-lost-writes": yes(
    "At the end, each acknowledged write is on a running node, or was replaced by a write that had seen it.",
  ),
  "latest-values": yes("At the end, some running node holds the last value that was written to each key."),
  "explained-reads": z
    .literal([true, "unless-lost"])
    .describe(
      'No value is lost or invented, in any read or on any node at the end. It uses only the responses that clients got, and does not trust dots or contexts. "unless-lost" leaves out keys with a write whose disks were all wiped or removed, if the cluster has reported that loss.',
    ),
  "causal-sessions": yes(
    "A causal read includes all that its client has read or written, and what came before that.",
  ),
  "fresh-reads": yes(
    "A read has seen each write that was acknowledged before it began: the promise of R + W > N.",
  ),
  "lost-writes": ofKey.describe(
    "The number of acknowledged puts of eventual keys that are gone at the end, although no write that had seen them replaced them. The outline also counts lost deletes, and losses that a later write hides.",
  ),
  "stale-reads": ofKey.describe(
    "The number of reads that missed a write that was acknowledged before they began.",
  ),
  exchange: z
    .strictObject({
      node: nodeId.optional(),
      with: nodeId.optional(),
      nth: z.number().int().min(1).default(1),
      outcome: z.enum(["equal", "repaired", "given up"]).optional(),
      keys: range.optional().describe("How many keys were transferred."),
      hashes: range.optional().describe("How many hashes were compared."),
    })
    .describe("The nth comparison of Merkle trees that ended on this node."),
  converged: yes("At the end, all running replicas of every key agree."),
  membership: z
    .enum(["accurate", "complete", "both"])
    .describe(
      "Accurate: a node that runs and can be reached is never declared dead, and a suspect or dead node counts as alive again only with a higher incarnation. Complete: every node notices in time when another one does not run.",
    ),
  settled: yes("At the end, every running node sees exactly the running nodes alive."),
  "same-view": z
    .strictObject({
      node: nodeId,
      about: nodeId,
      statuses: z.array(z.string()).min(1),
      after: z.array(label).min(2),
    })
    .describe(
      "After each label in `after`, `node` sees the member `about` go through `statuses`. This can show that a crash and a partition look alike.",
    ),
  state: z
    .strictObject({ node: nodeId, key, values: z.array(z.string()) })
    .describe("The live values of a key on a node at the end, in any order."),
  moved: z
    .strictObject({
      from: label,
      to: label,
      keys: count.describe("The number of sample keys."),
      ring: z.tuple([share, share]).describe("The least and the largest share that moves on the ring."),
      modulo: z.tuple([share, share]).describe("The same, if keys were placed by hash modulo n."),
      "gained-only-by": nodeId.optional().describe("The only node to which keys may move."),
    })
    .describe("The share of keys whose first owner differs between two snapshots."),
  spread: z
    .strictObject({
      about: nodeId,
      status: z.enum(["alive", "suspect", "dead", "left"]),
      rounds: z.number().positive(),
      "s-curve": z.boolean().default(false).describe("The rumour must spread more slowly at the end."),
      after: label.optional().describe("Only a rumour after this labelled event counts."),
    })
    .describe("A rumour about a node reaches every node within this many rounds of gossip."),
} as const;
