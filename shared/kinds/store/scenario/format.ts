/** Everything that the store adds to the format of scenario files, by the part of the file. */
import { z } from "zod";
import { membershipSchema } from "../membership/settings.ts";
import { presets } from "../membership/types.ts";
import { settingsSchema } from "../replication/settings.ts";
import { capacitySchema } from "../../../overload/capacity.ts";
import { clientSchema } from "../../../overload/client-settings.ts";
import { codeFileEnding } from "../../../text/code-file.ts";
import { duration } from "../../../text/duration.ts";
import { nodeIds, share } from "../../../text/settings/terms.ts";
import {
  group,
  quorum,
  readOptions,
  requestOptions,
  someNode,
  storeActions,
  storeLabActions,
  virtualNodes,
  writeOptions,
  zoneAware,
  zoneLatency,
} from "./schema/actions.ts";
import { storeExpectations } from "./schema/expectations.ts";
import type { KindFormat, Texts } from "../../../scenario/format.ts";
import { listed } from "../../../text/listed.ts";
import { actionTexts, describeOptions, ofGroup } from "./describe.ts";
import { storeFigures } from "./schema/figures.ts";
import { zoneLayoutSchema } from "../../../faults/zone-layout.ts";

const cluster = {
  preset: z.enum(presets).default("lab").describe("The timing of failure detection and gossip."),
  ...quorum,
  virtualNodes: virtualNodes.default(150).describe("The number of virtual nodes per node."),
  zones: zoneLayoutSchema
    .optional()
    .describe(
      "The names of the zones, which get the nodes in turn, or the nodes of each zone. A later node that is not named goes to the zone with the fewest nodes.",
    ),
  zoneAware,
  zoneLatency: zoneLatency.optional().describe("The one-way latency between nodes of different zones."),
  gossip: z.boolean().default(true).describe("Whether nodes look for each other."),
  membership: membershipSchema.optional().describe("Overrides for individual values of the preset."),
  requestTimeout: duration.default(1_000).describe("How long a coordinator waits for its quorum."),
  capacity: capacitySchema
    .optional()
    .describe(
      "Limits the client requests that each node admits. The limit is lifted before the final reads.",
    ),
  traceClients: z
    .boolean()
    .optional()
    .describe("Whether the nodes record each request's client, options and context, as those of a lab do."),
  replication: settingsSchema.optional().describe("How keys are replicated, beyond n, r and w."),
  modules: z
    .array(z.string().regex(codeFileEnding, "must be a JavaScript or TypeScript file, such as ./stock.js"))
    .optional()
    .describe("The files of your own modules. Paths are relative to the scenario's file."),
};

const eachTime = <Schema extends z.ZodType>(schema: Schema, name: string) =>
  z
    .union([schema, z.literal("any")])
    .optional()
    .describe(`The ${name} of the requests. "any": a random one for each.`);

const load = {
  client: clientSchema
    .optional()
    .describe(
      "A client with a timeout and retries. Requests then keep their rate, however slow the cluster is: none waits for an earlier one.",
    ),
  contexts: share
    .default(0)
    .describe("Share of writes whose client reads the key first and replaces the versions that it read."),
  retries: share
    .default(0)
    .describe(
      "The share of writes that get an idempotency key, and are sent again later to any node. Only every second key has such writes.",
    ),
  n: quorum.n,
  r: eachTime(quorum.r, "read quorum"),
  w: eachTime(quorum.w, "write quorum"),
  sloppy: eachTime(requestOptions.sloppy, "option sloppy"),
  consistency: eachTime(requestOptions.consistency, "consistency"),
};

const weight = z.number().min(0);
const mix = {
  mint: weight.default(0).describe("Asks for a unique id."),
  cas: weight
    .optional()
    .describe("Reads a strong key, and writes it if it still has that value. For other keys, a put."),
  append: weight
    .optional()
    .describe("Transactions that append to two strong keys, such as k1-a, which puts and gets do not use."),
};

const conditions = {
  settled: z
    .strictObject({ settled: z.union([z.literal(true), nodeIds]) })
    .describe(
      "Every running node sees exactly these nodes alive, and no keys move. With true: the running nodes.",
    ),
  leader: z
    .strictObject({ leader: z.union([z.literal(true), someNode]), group })
    .describe(
      "A leader has committed an entry of its term. Give its name, a list of possible names, or true for any node.",
    ),
  "caught-up": z
    .strictObject({ "caught-up": z.literal(true) })
    .describe("Every Raft group has a leader, and every running node has its whole log."),
};

const conditionTexts: Texts<typeof conditions> = {
  settled: ({ settled }) =>
    `every running node to see exactly ${settled === true ? "the running nodes" : listed(settled)} alive`,
  leader: ({ leader, ...where }) =>
    `${leader === true ? "a node" : [leader].flat().join(" or ")} to be the leader${ofGroup(where)}`,
  "caught-up": () => "every running node to have the whole Raft log",
};

const faults = {
  join: "A new node joins, and is removed again.",
  leave: "A node is removed, and joins again.",
  "slow-leave":
    "A node stops while its rebalancing messages are delayed by up to 7 seconds, and starts again. `tombstoneLifetime` must be longer than that.",
  "lose-disk": "Fewer than w nodes, but at least one, are killed, and start again with empty disks.",
  "lose-owners": "As many nodes as a key has replicas are killed, and start again with empty disks.",
  replace: "Fewer than w nodes, but at least one, are killed and removed. New ones join under their names.",
  "lose-node": "A node is killed and removed for good. At least n nodes remain.",
  settings: "All nodes stop, and start with other values of n, r, w and virtualNodes.",
  rot: "A node is killed, a bit of its stored data flips, and it starts again.",
  "kill-leader": "The leader of a Raft group is killed, and starts again.",
  "pause-leader": "The leader of a Raft group is paused, and resumed.",
  "isolate-leader": "The leader of a Raft group is cut off, until the network heals.",
  transfer: "An operator makes a random node the leader.",
  voters: "An operator pins random voters, and later lets the cluster choose again.",
  campaign: "The election timer of a node runs out.",
  recover: "An operator asks for a recovery, while at most one node is away and no link is disturbed.",
};

export type StoreCondition = z.infer<(typeof conditions)[keyof typeof conditions]>;
export type StoreFault = keyof typeof faults;

export const storeFormat = {
  names: ["store"],
  refusals: {
    settings: `"settings" is for other kinds of node: the store's settings go directly under "cluster"`,
    call: `"call" is for other kinds of node: each request of the store has its own action`,
  },
  cluster,
  load,
  mix,
  faults,
  conditions,
  requestOptions,
  readOptions,
  writeOptions,
  actions: storeActions,
  labActions: storeLabActions,
  actionTexts,
  conditionTexts,
  describeOptions,
  expectations: storeExpectations,
  operations: [
    "mint",
    "transaction",
    "reduce",
    "query",
    "transfer",
    "voters",
    "campaign",
    "recover",
    "cluster-snapshot",
  ],
  figures: storeFigures,
} as const satisfies KindFormat;
