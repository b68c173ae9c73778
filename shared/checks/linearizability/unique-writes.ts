/**
 * The fast way for a plain register on which no value was written twice: then each read shows which write it saw.
 *
 * A write and its reads form a cluster. The register must have held the cluster's value from the first return in the
 * cluster to the last invocation in it. So cluster A comes before cluster B when some operation of A returned before
 * one of B began. An order exists exactly when no read returned before its write began, and no two clusters each come
 * before the other. Time is O(n log n), whatever the concurrency.
 *
 * Source: Gibbons and Korach 1997, "Testing Shared Memories" (zones).
 */
import { type Call, type Decision, invalid } from "./search.ts";

interface Cluster {
  /** Index of the write. Null for the initial value, and for a value that nobody wrote. */
  readonly write: number | null;
  readonly writeInvoked: number;
  firstToReturn: number | null;
  firstReturn: number;
  lastToBegin: number | null;
  lastBegin: number;
}

/**
 * `calls` are in the order of invocation. Returns null when this way does not apply: a value was written twice, or
 * there is a cas.
 */
export function decideUniqueWrites(calls: readonly Call[], initial: string): Decision | null {
  const clusters = new Map<string, Cluster>();
  const start = Number.NEGATIVE_INFINITY;
  clusters.set(initial, clusterOf(null, start, start));
  for (let index = 0; index < calls.length; index++) {
    const { action, invoked, returned } = calls[index]!;
    if (action.register === undefined) return null;
    if (action.register.kind === "read") continue;
    if (clusters.has(action.register.value)) return null;
    clusters.set(action.register.value, clusterOf(index, invoked, returned));
  }
  for (let index = 0; index < calls.length; index++) {
    const { action, invoked, returned } = calls[index]!;
    if (action.register!.kind === "write") continue;
    const cluster = clusters.get(action.register!.value);
    if (cluster === undefined) return invalid(index);
    if (returned < cluster.writeInvoked) return invalid(cluster.write, index);
    if (returned < cluster.firstReturn) {
      cluster.firstReturn = returned;
      cluster.firstToReturn = index;
    }
    if (invoked > cluster.lastBegin) {
      cluster.lastBegin = invoked;
      cluster.lastToBegin = index;
    }
  }
  return conflictAmong([...clusters.values()]) ?? { verdict: "valid" };
}

const clusterOf = (write: number | null, invoked: number, returned: number): Cluster => ({
  write,
  writeInvoked: invoked,
  firstToReturn: write,
  firstReturn: returned,
  lastToBegin: write,
  lastBegin: invoked,
});

/**
 * Finds two clusters that each must come before the other. That is so exactly when the last operation of each begins
 * after the first return of the other. The clusters are gone through in the order of their first returns, and each is
 * compared only with the earlier cluster whose last operation begins latest. If an even earlier cluster also reached
 * that far, those two would already be in conflict.
 */
function conflictAmong(clusters: Cluster[]): Decision | null {
  clusters.sort((a, b) => a.firstReturn - b.firstReturn);
  let latest: Cluster | null = null;
  for (const cluster of clusters) {
    if (latest && cluster.firstReturn < latest.lastBegin && latest.firstReturn < cluster.lastBegin) {
      return invalid(
        latest.write,
        latest.firstToReturn,
        latest.lastToBegin,
        cluster.write,
        cluster.firstToReturn,
        cluster.lastToBegin,
      );
    }
    if (latest === null || cluster.lastBegin > latest.lastBegin) latest = cluster;
  }
  return null;
}
