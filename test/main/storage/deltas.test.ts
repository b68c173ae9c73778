/** A node's store with a key that has many marks. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { readLog } from "../../../main/kinds/store/library/log.ts";
import { type Batch, NodeStore } from "../../../main/storage/node-store.ts";
import { asKey } from "../../../shared/ids.ts";
import type { DurableRecord } from "../../../shared/kinds/store/replica/types.ts";
import { markedState } from "../../shared/clock/marks.ts";
import { entry } from "./entries.ts";
import { restoredOf, storeOptions, transaction } from "./store-options.ts";

const put = (puts: number, index = puts): DurableRecord => ({
  kind: "entry",
  entry: { ...entry(index, "k"), state: markedState(puts) },
});
const batch = (...records: DurableRecord[]): Batch => ({
  transactions: records.map((record) => transaction(record)),
  events: [],
  operations: [],
  clock: null,
});

describe.each([
  ["sqlite", "file"],
  ["file", "sqlite"],
] as const)("a log of kind %s", (log, otherLog) => {
  let dir: string;
  let store: NodeStore;
  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), "lightcone-deltas-"));
    store = new NodeStore(storeOptions(dir, { log }));
  });
  afterEach(() => {
    store.close();
    rmSync(dir, { recursive: true, force: true });
  });
  const keysAfterRestart = (kind = log) => {
    store.close();
    store = new NodeStore(storeOptions(dir, { log: kind }));
    return Object.fromEntries(restoredOf(store).keys);
  };

  it("grows by little with each put, and gives all marks back", async () => {
    store.commit(batch(put(1_999), put(2_000)));
    await store.commitAsync(batch(put(2_001)));
    for (const { mutations } of store.read(1)) expect(JSON.stringify(mutations).length).toBeLessThan(500);
    expect(Array.from(store.read(1), ({ versions }) => versions?.["kv"])).toEqual([2, 2]);
    expect((await readLog(dir)).at(-1)!.mutations[0]!.row).toEqual(markedState(2_001));
    expect(keysAfterRestart()).toEqual({ k: markedState(2_001) });
  });

  it("builds on a snapshot, and on a log of another kind", async () => {
    for (const puts of [40, 42, 44]) {
      store.commit(batch(put(puts)));
      const taken = store.snapshot();
      store.commit(batch(put(puts + 1)));
      await taken;
    }
    expect(keysAfterRestart(otherLog)).toEqual({ k: markedState(45) });
    store.commit(batch(put(46)));
    expect(keysAfterRestart(otherLog)).toEqual({ k: markedState(46) });
  });

  it("brings back no mark of a quarantined or dropped key", () => {
    store.commit(batch(put(49), put(50), { kind: "quarantine", upTo: 50 }, put(45, 51)));
    expect(keysAfterRestart()).toEqual({ k: markedState(45) });
    store.commit(
      batch(put(46, 52), { kind: "dropped", key: asKey("k") }, { kind: "quarantine", upTo: null }),
    );
    expect(keysAfterRestart()).toEqual({});
    expect(store.tables.count).toBe(0);
  });

  it("keeps version 1 until its first delta", () => {
    for (const puts of [32, 33, 34]) store.commit(batch(put(puts)));
    expect(Array.from(store.read(0), ({ versions }) => versions?.["kv"])).toEqual([1, 1, 2]);
  });
});
