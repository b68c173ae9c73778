/** What a node's store is opened with in tests, unless they say otherwise. */
import { FaultyDisk } from "../../../main/storage/disk/faulty-disk.ts";
import { RealDisk } from "../../../main/storage/disk/real-disk.ts";
import type { Batch, NodeStore, NodeStoreOptions } from "../../../main/storage/node-store.ts";
import { storageDefaults } from "../../../shared/contract/storage.ts";
import { mutationOf, restoredFrom } from "../../../shared/kinds/store/replica/durable.ts";
import type { DurableRecord, Restored } from "../../../shared/kinds/store/replica/types.ts";
import type { Transaction } from "../../../shared/node/tables/types.ts";
import { node } from "./entries.ts";
import { storeLayout, storeRefill } from "../../../main/kinds/store/storage/layout.ts";
import type { VectorClock } from "../../../shared/clock/vector-clock.ts";

export const storeOptions = (dataDir: string, given: Partial<NodeStoreOptions> = {}): NodeStoreOptions => ({
  dataDir,
  node,
  cluster: "test",
  ...storageDefaults,
  disk: new FaultyDisk(new RealDisk()),
  ...storeLayout(given.node ?? node, []),
  now: () => 1_751_536_553_000,
  report: () => undefined,
  ...given,
});

/** The node was given a seed, so it can be refilled. */
export const withSeed = { refill: storeRefill(node, ["127.0.0.1:1"]) };

/** The state with which a replica would start on this storage. */
export function restoredOf(store: NodeStore, clock?: VectorClock | null): Restored {
  const found = store.found(clock);
  return restoredFrom(found);
}

/** One output's worth of records. */
export const transaction = (...records: DurableRecord[]): Transaction => ({
  clock: { [node]: 1 },
  at: 1_751_536_553_000,
  mutations: records.map(mutationOf),
});

/** A commit with one transaction for each record. */
export const batchOf = (...records: DurableRecord[]): Batch => ({
  transactions: records.map((record) => transaction(record)),
  events: [],
  operations: [],
  clock: null,
});
