/**
 * Clusters: calls that must follow each other in the order, with no other call between them.
 *
 * Cluster A comes before cluster B when some call of A returned before one of B began. The clusters have an order
 * exactly when no two of them each come before the other. Time is O(n log n), whatever the concurrency.
 *
 * Source: Gibbons and Korach 1997, "Testing Shared Memories" (zones).
 */
import { type Call, type Invalid, invalid } from "./call.ts";

export class Cluster {
  /** Index of the call that opens the cluster. Null for the initial value, which comes before everything. */
  readonly first: number | null;
  firstToReturn: number | null;
  firstReturn: number;
  lastToBegin: number | null;
  lastBegin: number;

  constructor(calls: readonly Call[], first: number | null) {
    this.first = this.firstToReturn = this.lastToBegin = first;
    this.firstReturn = first === null ? Number.NEGATIVE_INFINITY : calls[first]!.returned;
    this.lastBegin = first === null ? Number.NEGATIVE_INFINITY : calls[first]!.invoked;
  }

  add({ invoked, returned }: Call, index: number): void {
    if (returned < this.firstReturn) {
      this.firstReturn = returned;
      this.firstToReturn = index;
    }
    if (invoked > this.lastBegin) {
      this.lastBegin = invoked;
      this.lastToBegin = index;
    }
  }
}

/**
 * Finds two clusters that each must come before the other. That is so exactly when the last call of each begins after
 * the first return of the other. The clusters are gone through in the order of their first returns, and each is
 * compared only with the earlier cluster whose last call begins latest. If an even earlier cluster also reached that
 * far, those two would already be in conflict.
 */
export function conflictAmong(clusters: Cluster[]): Invalid | null {
  clusters.sort((a, b) => (a.firstReturn < b.firstReturn ? -1 : a.firstReturn > b.firstReturn ? 1 : 0));
  let latest: Cluster | null = null;
  for (const cluster of clusters) {
    if (latest && cluster.firstReturn < latest.lastBegin && latest.firstReturn < cluster.lastBegin) {
      return invalid(
        ...[latest, cluster].flatMap((each) => [each.first, each.firstToReturn, each.lastToBegin]),
      );
    }
    if (latest === null || cluster.lastBegin > latest.lastBegin) latest = cluster;
  }
  return null;
}
