/** What all systems have in common as a kind of node: the shapes of their settings and requests, and their nodes. */
import { z } from "zod";
import type { SystemInfo } from "./schema.ts";

/** `kind` is an operation of the driver. */
export const systemRequests = z.strictObject({
  kind: z.string().min(1),
  key: z.string().optional(),
  value: z.json().optional(),
});

export const systemTraits = {
  features: ["system"],
  settings: z.record(z.string(), z.union([z.string(), z.number(), z.boolean()])),
  requests: systemRequests,
} as const;

/** The first nodes of the system file, then further letters, and then n27, n28 and so on. */
export function systemNodes({ nodes }: Pick<SystemInfo, "nodes">, count: number = nodes.length): string[] {
  const further = Array.from({ length: count }, (_, index) =>
    index < 26 ? String.fromCodePoint(65 + index) : `n${index + 1}`,
  );
  return [...new Set([...nodes, ...further])].slice(0, count);
}
