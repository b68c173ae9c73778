/** What the storage must know of a kind of node. Otherwise it treats all rows alike. */
import type { Schema } from "../../shared/node/tables/schema.ts";
import type { Tables } from "../../shared/node/tables/tables.ts";
import type { LossCause, Mutation, Transaction } from "../../shared/node/tables/types.ts";
import type { NodeSql } from "./node-sql.ts";
import type { SnapshotStore } from "./snapshots/snapshot-store.ts";

export interface DataLayout {
  /** A directory that another kind has written is refused. */
  readonly kind: string;
  readonly schema: Schema;
  /** Estimates the heap that a row takes in a running node, rather too high than too low. 0 for a deleted row. */
  readonly rowBytes?: (row: Mutation) => number;
  /** Absent when nodes of this kind cannot refill each other. The recovery mode `rebuild` then refuses. */
  readonly refill?: RefillRules | undefined;
  /** Absent when nodes of this kind never give rows up. */
  readonly quarantine?: QuarantineRules | undefined;
  /**
   * Makes the rows of a node.db of an older format the first snapshot, and returns a sentence about it. `finish` must
   * run in the transaction that drops the old tables.
   */
  readonly upgrade?: (sql: NodeSql, format: number, snapshots: SnapshotStore, finish: () => void) => string;
}

/** Rows that a node gives up, oldest first. They are copied before that (./quarantine-copy). */
export interface Quarantined {
  /** Null when the rows go at once, so that no start finds them. */
  readonly id: string | null;
  readonly rows: readonly Mutation[];
}

export interface QuarantineRules {
  /** The quarantine that these transactions begin. They are not in the tables yet. */
  begunBy(transactions: readonly Transaction[], tables: Tables): Quarantined | null;
  /** The quarantine that is under way. */
  foundIn(tables: Tables): Quarantined | null;
}

/** How a node that lost transactions gets its data back from the others. */
export interface RefillRules {
  /** Whether other nodes can be asked. */
  hasPeers(tables: Tables): boolean;
  /** Modules with rows that no other node has, sorted. */
  unreplicatedModules(tables: Tables): readonly string[];
  /** The number of the last purge that `sound`, the rows before the first loss, reflect. */
  lastPurgeIn(sound: Tables): number;
  /** The rows with which the node waits for its refill. `tables` has all intact rows. */
  keptOnRebuild(tables: Tables, lastPurge: number): Iterable<Mutation>;
  /** True while there are rows that the node must not use without asking its peers. */
  mustAskPeers(tables: Tables): boolean;
  /** The row that tells the node that it goes on with a part of its data. `sound`: the rows before the first loss. */
  markOfLoss(cause: LossCause, sound: Tables): Mutation;
  /** True for a row that must go when any transaction is lost, whatever the recovery mode. */
  isVoidAfterLoss(row: Mutation): boolean;
}
