/** Describes the store's actions, for the player and for messages. */
import type { z } from "zod";
import type { Texts } from "../../../scenario/format.ts";
import { formatDuration, quoted } from "../../../text/settings/phrases.ts";
import { describeCapacity } from "../../../overload/capacity.ts";
import { listed } from "../../../text/listed.ts";
import { keysOf } from "../strong/operations.ts";
import { transactionOf } from "./requests.ts";
import type { storeActions, storeLabActions, writeOptions } from "./schema/actions.ts";

export const ofGroup = ({ group }: { readonly group?: number | undefined }): string =>
  group === undefined ? "" : ` of group ${group}`;

const onLeader = (verb: string) => (value: z.output<(typeof storeActions)["kill-leader"]>) =>
  `${verb} the leader${ofGroup(value)}${value.for === undefined ? "" : ` for ${formatDuration(value.for)}`}`;

export const actionTexts: Texts<typeof storeActions & typeof storeLabActions> = {
  transaction: (value) =>
    `a transaction on ${listed([...new Set(keysOf(transactionOf(value)))])} at ${value.node}`,
  append: ({ value, keys, node }) =>
    `${value === undefined ? "read" : `append ${quoted(value)} to`} ${listed(keys)} at ${node}`,
  reduce: ({ name, node }) => `call ${name} at ${node}`,
  query: ({ name, node }) => `query ${name} at ${node}`,
  transfer: (value) => `make ${value.to} the leader${ofGroup(value)}`,
  voters: ({ nodes, group }) =>
    `${nodes === null ? "let the cluster choose" : `make ${listed(nodes)}`} the voters${ofGroup({ group })}`,
  campaign: (value) => `the election timer${ofGroup(value)} runs out at ${value.node}`,
  "cluster-snapshot": ({ node }) => `ask ${node} for a cluster snapshot`,
  recover: ({ node }) => `recover the Raft groups from ${node}`,
  mint: ({ node }) => `a new number from ${node}`,
  local: ({ node, text }) => `${node} does ${quoted(text)}`,
  tell: ({ node, to, text }) => `${node} tells ${to} ${quoted(text)}`,
  broadcast: ({ node, text, order }) =>
    `${node} broadcasts ${quoted(text)}${order === "unordered" ? "" : ` in ${order} order`}`,
  "kill-leader": onLeader("kill"),
  "pause-leader": onLeader("pause"),
  "isolate-leader": onLeader("isolate"),
  compare: (value) => `${value.node} compares its Merkle trees with ${value.with}`,
  capacity: (value) => describeCapacity(value === "off" ? null : value),
  "zone-latency": (ms) => `set the latency between zones to ${formatDuration(ms)}`,
  settings({ node, ...settings }) {
    const values = Object.entries(settings).map(([name, value]) => `${name} = ${value}`);
    return `start ${node ?? "all nodes"} with ${listed(values)} from now on`;
  },
};

/** The end of the description of a put or a delete. */
export function describeOptions({
  if: expected,
}: {
  readonly if?: z.output<typeof writeOptions.if>;
}): string {
  if (expected === undefined) return "";
  if ("read" in expected) return ` if it is unchanged since ${quoted(expected.read)}`;
  if ("version" in expected) return ` if it has version ${expected.version}`;
  return expected.value === null ? " if it has no value" : ` if it is ${quoted(expected.value)}`;
}
