/** One node against several: the latency and throughput of writes, measured on real processes. */
import { z } from "zod";

export const speedPlanSchema = z.object({
  /** The sizes of the clusters. */
  nodes: z.array(z.number().int().min(1).max(9)).min(1).max(9).default([1, 3, 5]),
  /** How long each measurement takes. */
  seconds: z.number().min(0.1).max(60).default(2),
});
export type SpeedPlan = z.output<typeof speedPlanSchema>;

export const measuredConsistencies = ["eventual", "strong"] as const;
type MeasuredConsistency = (typeof measuredConsistencies)[number];
/** Throughput is measured with this many clients, and latency with one. */
export const throughputClients = 32;

export const speedSetting = `Writes of 100 bytes, flushed before they are acknowledged, sent to all nodes in turn. Eventual keys have up to 3 replicas and wait for 2. Strong keys are on every node and wait for a majority. All nodes share this machine's CPUs and disk, so more nodes add work here, but no capacity.`;

export interface SpeedRow {
  readonly nodes: number;
  readonly consistency: MeasuredConsistency;
  readonly medianMs: number;
  readonly p99Ms: number;
  readonly writesPerSecond: number;
  /** Writes that were refused or timed out. They do not count as throughput. */
  readonly failed: number;
}

export interface SpeedState {
  readonly status: "running" | "done" | "cancelled" | "failed";
  readonly nodes: readonly number[];
  readonly rows: readonly SpeedRow[];
  /** What is being done, or why it failed. */
  readonly words: string;
}
