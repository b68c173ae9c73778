/**
 * The fast way for a plain register on which no value was written twice: then each read shows which write it saw.
 *
 * A write and its reads form a cluster. An order exists exactly when no read returned before its write began, and the
 * clusters have an order.
 */
import type { Pace } from "../models/model.ts";
import { type Call, type Decision, invalid } from "./call.ts";
import { Cluster, conflictAmong } from "./clusters.ts";

/**
 * `calls` are in the order of invocation. Returns null when this way does not apply: a value was written twice, or
 * there is a cas.
 */
export function decideUniqueWrites(calls: readonly Call[], initial: string, pace: Pace): Decision | null {
  const clusters = new Map([[initial, new Cluster(calls, null)]]);
  for (let index = 0; index < calls.length; index++) {
    pace(1);
    const { kind, wrote } = calls[index]!.action.register!;
    if (kind === "read") continue;
    if (kind !== "write" || clusters.has(wrote)) return null;
    clusters.set(wrote, new Cluster(calls, index));
  }
  for (let index = 0; index < calls.length; index++) {
    pace(1);
    const call = calls[index]!;
    const { found } = call.action.register!;
    if (found === null) continue;
    const cluster = clusters.get(found);
    if (cluster === undefined) return invalid(index);
    if (cluster.first !== null && call.returned < calls[cluster.first]!.invoked)
      return invalid(cluster.first, index);
    cluster.add(call, index);
  }
  return conflictAmong([...clusters.values()]) ?? { verdict: "valid" };
}
