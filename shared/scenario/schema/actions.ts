/** The actions that a step can contain. */
import { z } from "zod";
import { broadcastOrders } from "../../store/broadcast/types.ts";
import { duration, offset } from "../../text/duration.ts";
import { comparisonSchema, leaderFaultSchemas, strongCallSchemas } from "../store/schema/actions.ts";
import {
  asked,
  count,
  key,
  label,
  link,
  nodeId,
  nodeIds,
  one,
  quorum,
  requestToken,
  virtualNodes,
} from "./terms.ts";

/**
 * The context of the request. When absent, everything that the node has seen; "blind" is an empty context. Any other
 * text is the name (`as`) of an earlier operation whose answer has the context.
 */
const client = {
  node: nodeId,
  key,
  client: z.string().optional(),
  as: label.optional(),
  context: z.string().optional(),
  ...asked,
};
const write = {
  ...client,
  if: comparisonSchema.optional(),
  token: requestToken
    .optional()
    .describe("The client's name for the write. A retry with the same name is not carried out twice."),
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
/** A rule for chosen messages. It acts on the nth message that matches (or on every one), `times` times. */
const ruleSchema = z.strictObject({
  do: z.enum(["drop", "delay", "duplicate", "hold"]),
  ...ruleMatch,
  nth: z.number().int().min(1).optional(),
  times: z.number().int().min(1).optional(),
  by: duration.optional().describe("For delay."),
  name: label.optional(),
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

/** The actions by name. An action is an object with one field, its name. */
export const actionSchemas = {
  put: z.strictObject({ ...write, value: z.string() }),
  get: z.strictObject(client),
  delete: z.strictObject(write),
  call: z
    .strictObject({
      node: nodeId,
      request: z.object({ kind: z.string().min(1) }).catchall(z.json()),
      client: z.string().optional(),
      as: label.optional(),
    })
    .describe("Sends a request that this kind of node defines, and waits for its answer."),
  fill: z
    .strictObject({
      node: nodeId,
      keys: z.number().int().min(1).max(100_000),
      prefix: z.string().max(1_000).default("key-"),
      value: z.string().default("value"),
    })
    .describe("Writes this many keys, several at the same time: prefix and a number from 1."),
  "get-all": z
    .strictObject({
      node: nodeId,
      keys: z.number().int().min(1).max(100_000),
      prefix: z.string().max(1_000).default("key-"),
      client: z.string().optional(),
      ...asked,
    })
    .describe(
      "Reads this many keys, one after the other: prefix and a number from 1. Each read is tried up to three times.",
    ),
  compare: z
    .strictObject({ node: nodeId, with: nodeId })
    .describe("The two nodes compare their Merkle trees now, and repair differences."),
  local: z.strictObject({ node: nodeId, text: z.string() }),
  tell: z.strictObject({ node: nodeId, to: nodeId, text: z.string() }),
  broadcast: z.strictObject({
    node: nodeId,
    text: z.string(),
    order: z.enum(broadcastOrders).default("unordered"),
  }),
  mint: z.strictObject({ node: nodeId, client: z.string().optional(), as: label.optional() }),
  ...strongCallSchemas,
  ...leaderFaultSchemas,
  kill: nodeId,
  pause: nodeId,
  resume: nodeId,
  stop: nodeId,
  restart,
  add: nodeId,
  remove: nodeId,
  wipe: nodeId,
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
  isolate: nodeId,
  cut: z.strictObject({ from: nodeId, to: nodeId }).describe("One direction only."),
  flap: z
    .strictObject({ from: nodeId, to: nodeId, up: duration, down: duration })
    .describe("Cuts and heals the links between these two nodes in turn, until a heal."),
  heal: z
    .enum(["cuts", "all"])
    .describe(
      '"cuts": every cut and flap ends. "all": link settings and rules end too, and clogged links are released.',
    ),
  link: z.strictObject({ from: nodeId.optional(), to: nodeId.optional(), ...link }),
  clog: z.strictObject({ from: nodeId, to: nodeId }).describe("Messages on this link wait until heal."),
  rule: ruleSchema,
  "end-rule": label.describe("Ends the rules with this name. Messages that they held arrive now."),
  /** Sets the node's wall clock wrong by this much from now on, with an optional drift. */
  clock: z.strictObject({
    node: nodeId,
    offset,
    drift: z.number().min(-1e6).max(1e6).default(0).describe("parts per million"),
  }),
  disk: diskSchema,
  settings: z
    .strictObject({
      node: nodeId.optional().describe("Only this one. By default, all."),
      ...quorum,
      virtualNodes,
    })
    .describe("Settings that apply from the next start of the nodes on."),
  snapshot: label.describe("Saves the present state of every node under a name that expectations use."),
  note: z.string().min(1).max(1_000),
} as const;

type ActionSchemas = typeof actionSchemas;
export type ActionName = keyof ActionSchemas;
/** An action as the interpreter uses it: `{ name: "put", … }` with its validated value. */
export type Action = {
  readonly [Name in ActionName]: { readonly name: Name; readonly value: z.infer<ActionSchemas[Name]> };
}[ActionName];

export const actionSchema = z
  .union(
    Object.entries(actionSchemas).map(([name, schema]) => one(name, schema)) as unknown as [
      z.ZodType,
      z.ZodType,
    ],
  )
  .transform((written) => {
    const [name, value] = Object.entries(written as Record<string, unknown>)[0]!;
    return { name, value } as unknown as Action;
  });
