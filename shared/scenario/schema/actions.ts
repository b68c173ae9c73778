/** The actions that a step can contain. */
import { z } from "zod";
import { faultSchemas } from "../../faults/table.ts";
import { kindFormat } from "../../kinds/formats.ts";
import { handActions } from "./by-hand.ts";
import { key, label } from "../../text/settings/terms.ts";
import { caller, oneOf } from "./terms.ts";

const request = { node: caller.node, key, client: caller.client, as: caller.as };
const manyKeys = {
  node: caller.node,
  keys: z.number().int().min(1).max(100_000),
  prefix: z.string().max(1_000).default("key-"),
};

/** The interpreter plays a flap as changes of links. */
const { flap, ...appliedFaults } = faultSchemas;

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
  flap,
  snapshot: label.describe(
    "Saves the present state of every node under a name, for expectations and old-disk.",
  ),
  ...kindFormat.actions,
} as const;

/** The actions that the world carries out, and records on the lab's lane. */
export const labActions = {
  ...appliedFaults,
  note: z.string().min(1).max(1_000).describe("Writes a text on the lab's lane."),
  pace: z
    .enum(["real", "slow", "slow-network"])
    .describe(
      "Switches the lab's slow motion, with its longer timeouts. With `slow`, a message waits in its sender, so a crash of the sender loses it. With `slow-network`, a simulated message waits in the network, and still arrives.",
    ),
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
