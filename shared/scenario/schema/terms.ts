/** Schemas that several parts of a scenario use: names, quorums, settings of links, and matches for events. */
import { z } from "zod";
import { isNodeId, type NodeId } from "../../ids.ts";
import { consistencies } from "../../store/replication/session.ts";
import { duration } from "../../text/duration.ts";
import { eventTypes, operations } from "../../trace/event.ts";

export const nodeId = z
  .string()
  .refine((text): boolean => isNodeId(text), "must be 1 to 63 letters, digits, dots, dashes or underscores")
  .transform((text) => text as NodeId);
export const nodeIds = z.array(nodeId).min(1).max(1_000);
const shareError = "must be a share from 0 to 1, like 0.3";
export const share = z.number(shareError).min(0, shareError).max(1, shareError);
export const count = z.number().int().min(0).max(1_000_000);
export const key = z.string().min(1).max(1_024);
export const label = z.string().min(1).max(100);

const latency = z.union([
  duration.transform((ms) => ({ kind: "constant" as const, ms })),
  z
    .strictObject({ min: duration, max: duration })
    .transform(({ min, max }) => ({ kind: "uniform" as const, minMs: min, maxMs: max })),
  z
    .strictObject({ mean: duration })
    .transform(({ mean }) => ({ kind: "exponential" as const, meanMs: mean })),
]);

export type Latency = z.infer<typeof latency>;

/** Settings of an ordered link. Absent ones do not change. */
export const link = {
  latency: latency.nullable().optional(),
  loss: share.optional(),
  duplicate: share.optional(),
  reorder: share.optional(),
  blocked: z.boolean().optional(),
};

/** Chooses events of the trace. `text` is detail.text. `about` and `status` are fields of "member" events. */
export const eventMatchSchema = z.strictObject({
  node: nodeId.optional(),
  type: z.enum(eventTypes).optional(),
  op: z.enum(operations).optional(),
  name: z.string().optional(),
  peer: nodeId.optional(),
  key: key.optional(),
  text: z.string().optional(),
  about: nodeId.optional(),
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

const after = label.optional().describe("Only events after this label count. It must be defined further up.");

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

export const quorum = {
  n: z.number().int().min(1).optional(),
  r: z.number().int().min(1).optional(),
  w: z.number().int().min(1).optional(),
};
export const virtualNodes = z.number().int().min(1).max(1_000).optional();
export const consistency = z.enum(consistencies);
/** Options of a data operation that differ from the cluster's settings. */
export const asked = {
  ...quorum,
  sloppy: z.boolean().optional().describe("Whether copies on stand-ins count for this operation."),
  consistency: consistency
    .optional()
    .describe(
      '"causal": the answer includes everything that the client has read or written, on any node. "strong": the operation is linearizable.',
    ),
};
/** The name that a client gives to a request. */
export const requestToken = z
  .string()
  .regex(/^[\x21-\x7e]{1,100}$/, "must be 1 to 100 visible ASCII characters");

/** An object with only this field. */
export const one = <Name extends string, Schema extends z.ZodType>(
  name: Name,
  schema: Schema,
): z.ZodObject<Record<Name, Schema>, z.core.$strict> =>
  z.strictObject({ [name]: schema } as Record<Name, Schema>);
