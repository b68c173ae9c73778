/** Schemas that several parts of a scenario use: callers, counts, and matches for events. */
import { z } from "zod";
import { count, key, label, nodeId } from "../../text/settings/terms.ts";
import { eventTypes, operations } from "../../events/event.ts";
import { consistencyModels } from "../../checks/transactions/consistency.ts";

/** Who sends a request, and to which node. */
export const caller = {
  node: nodeId.describe("The node that receives the request."),
  client: z
    .string()
    .optional()
    .describe("The client, which has one request in flight at a time. By default, one for each node."),
  as: label.optional().describe("A name for the operation, for expectations and later actions."),
};

/** The exact number of matches, or a range. Without any of them, at least one. */
export const numbers = { count: count.optional(), "at-least": count.optional(), "at-most": count.optional() };

/** Chooses events of the trace. */
export const eventMatchSchema = z.strictObject({
  node: nodeId.optional().describe('The node of the event, or "lab".'),
  type: z.enum(eventTypes).optional(),
  op: z.enum(operations).optional(),
  name: z.string().optional().describe("The name of the event or of its message."),
  peer: nodeId.optional().describe("The node at the other end of a message."),
  key: key.optional(),
  text: z.string().optional().describe('The detail "text".'),
  about: nodeId.optional().describe('The node that a "member" event is about.'),
  status: z.enum(["alive", "suspect", "dead", "left"]).optional(),
  detail: z
    .record(z.string(), z.union([z.string(), z.number(), z.boolean()]))
    .optional()
    .describe("Any other detail by name. The value must be equal."),
  nth: z
    .number()
    .int()
    .min(1)
    .optional()
    .describe("The nth event that matches, from 1. By default the first, if one event is needed."),
});
export type EventMatch = z.infer<typeof eventMatchSchema>;

const after = label
  .optional()
  .describe(
    "Matches only events after the event with this label. The label must be defined earlier in the file.",
  );

/** Names for events, and for actions of the lab. */
export const labelsSchema = z.record(
  label,
  z.union([
    z.strictObject({ ...eventMatchSchema.shape, after }),
    z.strictObject({
      action: z.string(),
      node: nodeId.optional(),
      nth: z.number().int().min(1).optional(),
      after,
    }),
  ]),
);

export const consistency = z.enum(["eventual", "causal", "strong"]);
/** The name that a client gives to a request. */
export const requestToken = z
  .string()
  .regex(/^[\x21-\x7e]{1,100}$/, "must be 1 to 100 visible ASCII characters");

type OneOf<Values> = { [Name in keyof Values]: Record<Name, Values[Name]> }[keyof Values];

/** An object with one field, which is one of these. */
export const oneOf = <Schemas extends Record<string, z.ZodType>>(
  schemas: Schemas,
): z.ZodType<
  OneOf<{ -readonly [Name in keyof Schemas]: z.output<Schemas[Name]> }>,
  OneOf<{ -readonly [Name in keyof Schemas]: z.input<Schemas[Name]> }>
> => z.union(Object.entries(schemas).map(([name, schema]) => z.strictObject({ [name]: schema }))) as never;

export const isolationLevels = z
  .array(z.enum(consistencyModels))
  .min(1)
  .optional()
  .describe("The models that transactions must satisfy. By default, strict-serializable.");
