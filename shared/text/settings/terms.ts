/** Schemas that faults, scenarios and commands share: names, numbers and the settings of a link. */
import { z } from "zod";
import { isNodeId, type NodeId } from "../../ids.ts";
import { duration } from "../duration.ts";
import { parseBytes } from "../size.ts";

export const nodeId = z
  .string()
  .refine((text): boolean => isNodeId(text), "must be 1 to 63 letters, digits, dots, dashes or underscores")
  .transform((text) => text as NodeId);
export const nodeIds = z.array(nodeId).min(1).max(1_000);
export const zoneName = z
  .string()
  .regex(/^[A-Za-z0-9._-]{1,63}$/, "must be 1 to 63 letters, digits, dots, dashes or underscores");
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

const bandwidthError = "must be bytes per second, from 1 to 10GB, like 500 or 10KB";
const bandwidth = z.union([z.number(), z.string()], bandwidthError).transform((given, context) => {
  const bytes = typeof given === "number" ? given : parseBytes(given.replace(/\/s$/u, ""), 1000);
  if (bytes !== null && bytes >= 1 && bytes <= 1e10) return bytes;
  context.addIssue({ code: "custom", message: bandwidthError });
  return z.NEVER;
});

export type Latency = z.infer<typeof latency>;

/** Settings of an ordered link. Absent ones do not change. */
export const link = {
  latency: latency.nullable().optional().describe("A duration, { min, max } or { mean }. Null: no delay."),
  loss: share.optional().describe("The share of messages that are lost."),
  duplicate: share.optional().describe("The share of messages that arrive twice."),
  reorder: share.optional().describe("The share of messages that are overtaken."),
  blocked: z.boolean().optional().describe("Whether the link is blocked."),
  bandwidth: bandwidth
    .nullable()
    .optional()
    .describe("For real servers: bytes a second, like 10KB. Null: no limit."),
};
