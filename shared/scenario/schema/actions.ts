/** The actions that a step can contain. */
import { z } from "zod";
import { duration, offset } from "../../text/duration.ts";
import { handActions } from "../../kinds/algorithm/scenario/by-hand.ts";
import { algorithmFormat } from "../../kinds/algorithm/scenario/format.ts";
import { kindFormat } from "../../kinds/dialects.ts";
import { caller, count, key, label, link, nodeId, nodeIds, oneOf } from "./terms.ts";

const request = { node: caller.node, key, client: caller.client, as: caller.as };
const manyKeys = {
  node: caller.node,
  keys: z.number().int().min(1).max(100_000),
  prefix: z.string().max(1_000).default("key-"),
};

const ruleMatch = {
  message: z
    .string()
    .transform((kind) => kind.toUpperCase().replaceAll("-", "_"))
    .optional()
    .describe("The kind of message, as on the timeline."),
  from: nodeId.optional(),
  to: nodeId.optional(),
  key: key.optional(),
};
export const ruleSchema = z.strictObject({
  do: z.enum(["drop", "delay", "duplicate", "hold"]),
  ...ruleMatch,
  nth: z
    .number()
    .int()
    .min(1)
    .optional()
    .describe("The first matching message that it acts on, from 1. Each sender counts its own."),
  times: z
    .number()
    .int()
    .min(1)
    .optional()
    .describe("On how many. By default one with nth, and otherwise all."),
  by: duration.optional().describe("For delay."),
  name: label.optional().describe("For end-rule."),
});
export type MessageRule = z.infer<typeof ruleSchema>;

const restart = z.union([
  nodeId.transform((node) => ({ node, clock: "keep" as const })),
  z.strictObject({ node: nodeId, clock: z.enum(["keep", "lose"]).default("keep") }),
]);
const failureSchema = z.strictObject({
  operation: z.enum(["write", "sync", "rename"]).describe("Simulated disks do not rename files."),
  nth: z
    .number()
    .int()
    .min(1)
    .default(1)
    .describe("Which operation fails, counted from now: 1 is the next one."),
  lasts: z
    .enum(["once", "always"])
    .default("once")
    .describe("Whether only that operation fails, or all later ones too."),
});

const diskSchema = z.strictObject({
  node: nodeId,
  slow: duration.optional().describe("Each flush takes this long, until it is 0 again."),
  full: z
    .boolean()
    .optional()
    .describe(
      "Writes fail because the disk is full. The node stops, and can start again when there is room.",
    ),
  fail: failureSchema
    .optional()
    .describe("One operation of the disk fails, or all operations from then on until the process ends."),
  tear: z
    .boolean()
    .optional()
    .describe(
      "The next kill is a power cut: data that was not flushed is lost, and the last write may be torn.",
    ),
  rot: count.optional().describe("Flips a bit in this many stored values. The next start finds that."),
});

/** The actions that the interpreter carries out itself, through clients or as several actions of the lab. */
const playedActions = {
  put: z
    .strictObject({ ...request, ...kindFormat.writeOptions, value: z.string() })
    .describe("Writes the value of a key."),
  get: z.strictObject({ ...request, ...kindFormat.readOptions }).describe("Reads a key."),
  delete: z.strictObject({ ...request, ...kindFormat.writeOptions }).describe("Deletes a key."),
  call: z
    .strictObject({
      ...caller,
      request: z
        .object({ kind: z.string().min(1) })
        .catchall(z.json())
        .describe('The request, which "kind" names.'),
    })
    .describe("Sends a request that this kind of node defines. The store has none."),
  fill: z
    .strictObject({ ...manyKeys, value: z.string().default("value") })
    .describe("Writes this many keys, several at the same time: prefix and a number from 1."),
  "get-all": z
    .strictObject({ ...manyKeys, client: caller.client, ...kindFormat.requestOptions })
    .describe(
      "Reads this many keys, one after the other: prefix and a number from 1. Each read is tried up to three times.",
    ),
  flap: z
    .strictObject({ from: nodeId, to: nodeId, up: duration, down: duration })
    .describe("Cuts and heals the links between these two nodes in turn, until a heal."),
  snapshot: label.describe(
    "Saves the present state of every node under a name, for expectations and old-disk.",
  ),
  ...algorithmFormat.actions,
  ...kindFormat.actions,
} as const;

/** The actions that the world carries out, and records on the lab's lane. */
export const labActions = {
  kill: nodeId.describe("Ends the process of the node at once, as SIGKILL does."),
  pause: nodeId.describe("Freezes the process of the node, as SIGSTOP does."),
  resume: nodeId.describe("Lets a paused node continue."),
  stop: nodeId.describe("Asks the node to end gracefully, and waits until it has."),
  restart: restart.describe(
    'Starts the node again, and kills it first if it runs. "clock: lose" empties its clock store.',
  ),
  add: nodeId.describe("Starts a new node, which joins the cluster."),
  remove: nodeId.describe("Takes the node out of the cluster, with its disk."),
  wipe: nodeId.describe("Empties the disk of a node that is down."),
  "old-disk": z
    .strictObject({ node: nodeId, of: label })
    .describe("Restores the disk as it was at this snapshot. The node must be down."),
  partition: z
    .strictObject({
      groups: z.array(nodeIds).min(2),
      partial: z
        .boolean()
        .optional()
        .describe("A node may be in several groups, and reaches the nodes of each."),
    })
    .describe("Every link between nodes of different groups is cut, both ways."),
  isolate: nodeId.describe("Cuts every link of the node, both ways."),
  cut: z.strictObject({ from: nodeId, to: nodeId }).describe("Cuts one link in one direction."),
  heal: z
    .enum(["cuts", "all"])
    .describe(
      '"cuts": every cut and flap ends. "all": link settings and rules end too, and clogged links are released.',
    ),
  link: z
    .strictObject({ from: nodeId.optional(), to: nodeId.optional(), ...link })
    .describe("Changes the settings of links. Without from or to, those from or to any node."),
  clog: z
    .strictObject({ from: nodeId, to: nodeId })
    .describe("Messages on this link wait until everything is healed."),
  reset: z
    .strictObject({ from: nodeId.optional(), to: nodeId.optional() })
    .describe(
      "Resets the TCP connections that carry bytes on a link. Without from or to, those from or to any node.",
    ),
  rule: ruleSchema.describe("Drops, delays, duplicates or holds back the messages that match."),
  "end-rule": label.describe("Ends the rules with this name. Messages that they held arrive now."),
  clock: z
    .strictObject({
      node: nodeId,
      offset,
      drift: z.number().min(-1e6).max(1e6).default(0).describe("In parts per million."),
    })
    .describe("Sets the node's wall clock wrong by this much from now on."),
  disk: diskSchema.describe("Makes the disk of the node slow, full or faulty."),
  note: z.string().min(1).max(1_000).describe("Writes a text on the lab's lane."),
  ...handActions,
  ...kindFormat.labActions,
} as const;

/** The actions by name. In a file, an action is an object with one field, its name. */
export const actionSchemas = { ...playedActions, ...labActions } as const;

type ActionSchemas = typeof actionSchemas;
export type ActionName = keyof ActionSchemas;
/** An action as the interpreter uses it: `{ name: "put", … }` with its validated value. */
export type Action<Names extends ActionName = ActionName> = {
  readonly [Name in Names]: { readonly name: Name; readonly value: z.infer<ActionSchemas[Name]> };
}[Names];
export type DataAction = Action<"put" | "get" | "delete">;
export type KindAction = Action<keyof typeof kindFormat.actions>;

export const actionSchema = oneOf<Record<string, z.ZodType>>(actionSchemas).transform((written) => {
  const [name, value] = Object.entries(written)[0]!;
  return { name, value } as Action;
}) as z.ZodType<Action>;
