/**
 * The consistency models of transactions, under the names of Maelstrom's `--consistency-models`.
 *
 * Source: Adya 1999, "Weak Consistency"; Daudjee and Salem 2006, "Lazy Database Replication with Snapshot Isolation";
 * Bailis and others 2013, "Highly Available Transactions"; Cerone and Gotsman 2016, "Analysing Snapshot Isolation".
 */
import { listed } from "../../text/listed.ts";

/** What a model forbids. Every model forbids cycles of overwrites (G0), and values that nobody wrote. */
export interface Rules {
  /** Completes "Not …". */
  readonly label: string;
  /** The same for a violation that needs neither times nor sessions. */
  readonly untimedLabel?: string;
  /** Forbids reading aborted (G1a) and intermediate (G1b) values, and cycles of writes and reads (G1c). */
  readonly readsCommitted?: true;
  /** Which reads of a transaction must show all writes of another, once a read has shown one of them. */
  readonly atomicView?: "later" | "all";
  /** A transaction sees its own writes, and no other change while it runs. */
  readonly isIsolated?: true;
  /** Which cycles with missed writes are forbidden: all, or those in which no two misses follow each other. */
  readonly misses?: "all" | "apart";
  /** Whether the order must agree with that of each client, or with real time. */
  readonly order?: "session" | "time";
}

const readAtomic = { readsCommitted: true, atomicView: "all", isIsolated: true } as const;
const snapshot = { ...readAtomic, misses: "apart", untimedLabel: "snapshot isolation" } as const;
const serial = { ...readAtomic, misses: "all", untimedLabel: "serializable" } as const;

const rules = {
  "read-uncommitted": { label: "read uncommitted" },
  "read-committed": { label: "read committed", readsCommitted: true },
  "monotonic-atomic-view": { label: "monotonic atomic view", readsCommitted: true, atomicView: "later" },
  "read-atomic": { ...readAtomic, label: "read atomic" },
  // It differs from serializability only for reads of ranges, which these transactions do not have.
  "repeatable-read": { ...readAtomic, misses: "all", label: "repeatable read" },
  "snapshot-isolation": { ...snapshot, label: "snapshot isolation" },
  "strong-session-snapshot-isolation": {
    ...snapshot,
    label: "strong session snapshot isolation",
    order: "session",
  },
  "strong-snapshot-isolation": { ...snapshot, label: "strong snapshot isolation", order: "time" },
  serializable: { ...serial, label: "serializable" },
  "strong-session-serializable": { ...serial, label: "strong session serializable", order: "session" },
  "strong-serializable": { ...serial, label: "strictly serializable", order: "time" },
  "strict-serializable": { ...serial, label: "strictly serializable", order: "time" },
} as const satisfies Record<string, Rules>;

export type ConsistencyModel = keyof typeof rules;
export const consistencyModels = Object.keys(rules) as [ConsistencyModel, ...ConsistencyModel[]];
export const consistencyDefault: ConsistencyModel = "strict-serializable";

export const rulesOf = (model: ConsistencyModel): Rules => rules[model];

/** Throws a RangeError with one sentence when no checker can judge a model of this name. */
export function consistencyModelNamed(name: string): ConsistencyModel {
  const found = consistencyModels.find((known) => known === name);
  if (found !== undefined) return found;
  throw new RangeError(
    `The consistency model "${name}" cannot be checked; choose among ${listed(consistencyModels)}.`,
  );
}
