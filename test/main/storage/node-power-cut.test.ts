/** What a node's store finds after a loss of power between two of its writes. */
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { FaultyDisk } from "../../../main/storage/disk/faulty-disk.ts";
import { RealDisk } from "../../../main/storage/disk/real-disk.ts";
import { NodeStore, type NodeStoreOptions } from "../../../main/storage/node-store.ts";
import { NodeStoreError } from "../../../main/storage/node-store-error.ts";
import { entry, node } from "./entries.ts";
import { restoredOf, storeOptions, transaction } from "./store-options.ts";

const batch = (index: number) => ({
  events: [],
  operations: [],
  transactions: [transaction({ kind: "entry", entry: entry(index, "a", `${index}`) })],
  clock: { [node]: index },
});

describe("when the power goes", () => {
  let dir: string;
  const copies: string[] = [];
  const open: NodeStore[] = [];
  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), "lightcone-store-"));
  });
  afterEach(() => {
    for (const store of open.splice(0)) store.close();
    for (const copy of copies.splice(0)) rmSync(copy, { recursive: true, maxRetries: 5 });
    rmSync(dir, { recursive: true, maxRetries: 5 });
  });
  function openStore(options: Partial<NodeStoreOptions>): NodeStore {
    const store = new NodeStore(storeOptions(dir, options));
    open.push(store);
    return store;
  }

  /** What the disk holds then, as another store finds it: this process goes on, as no real one would. */
  function afterPowerCut(disk: FaultyDisk): string {
    disk.powerCut();
    const copy = mkdtempSync(join(tmpdir(), "lightcone-store-after-"));
    copies.push(copy);
    cpSync(dir, copy, { recursive: true });
    rmSync(join(copy, "node.db-shm"), { force: true });
    return copy;
  }

  it("no life is given twice", () => {
    const disk = new FaultyDisk(new RealDisk());
    expect(openStore({ disk }).beginLife(1000)).toBe(1000);
    expect(openStore({ dataDir: afterPowerCut(disk) }).beginLife(500)).toBe(1001);
  });

  it("between a clock and the log in files beside it, the clock is the one ahead", () => {
    const disk = new FaultyDisk(new RealDisk());
    const kinds = { log: "file", snapshots: "file" } as const;
    const store = new NodeStore(storeOptions(dir, { ...kinds, disk }));
    const put = (index: number) => store.commit(batch(index));
    put(1);
    disk.arm({ kind: "fail", operation: "sync", nth: 2, lasts: "once" });
    expect(() => put(2)).toThrow(NodeStoreError);
    const restored = restoredOf(openStore({ ...kinds, dataDir: afterPowerCut(disk) }));
    expect(restored.clock).toEqual({ [node]: 2 });
    expect(restored.logIndex).toBe(1);
  });

  it("what an idle node has flushed in its own thread stays", async () => {
    const disk = new FaultyDisk(new RealDisk());
    const store = new NodeStore(storeOptions(dir, { disk }));
    // Every disk is quick when no time passes.
    const stillTime = vi.spyOn(performance, "now").mockReturnValue(0);
    await store.commitAsync(batch(1), true);
    const flushed = store.commitAsync(batch(2), true);
    // Another thread could only answer in a later turn of the event loop.
    await new Promise((resolve) => process.nextTick(resolve));
    expect(store.log.durable).toBe(2);
    await flushed;
    stillTime.mockRestore();
    store.commit({ ...batch(3), transactions: [] });
    const restored = restoredOf(openStore({ dataDir: afterPowerCut(disk) }));
    expect(restored).toMatchObject({ logIndex: 2, clock: { [node]: 2 } });
  });

  it("a commit that waits for a slow disk has left the thread free, and is not durable yet", async () => {
    const disk = new FaultyDisk(new RealDisk());
    const store = new NodeStore(storeOptions(dir, { disk }));
    disk.arm({ kind: "slow", ms: 30 });
    using wait = vi.spyOn(Atomics, "wait");
    const began = performance.now();
    await store.commitAsync(batch(1), true);
    expect(performance.now() - began).toBeGreaterThanOrEqual(28);
    const flushing = store.commitAsync(batch(2), true);
    expect(wait).not.toHaveBeenCalled();
    expect(store.log.durable).toBe(1);
    expect(restoredOf(openStore({ dataDir: afterPowerCut(disk) })).logIndex).toBe(1);
    await flushing;
    store.close();
  });

  it("what was committed aside stays from the moment its promise is kept, and later commits go", async () => {
    const disk = new FaultyDisk(new RealDisk());
    const store = new NodeStore(storeOptions(dir, { disk }));
    await store.commitAsync(batch(1));
    store.commit({ ...batch(2), transactions: [] });
    const under = store.commitAsync(batch(3));
    expect(store.log.last, "not a part of the log yet").toBe(1);
    expect(store.tables.index).toBe(1);
    const restored = restoredOf(openStore({ dataDir: afterPowerCut(disk) }));
    expect(restored).toMatchObject({ logIndex: 1, clock: { [node]: 1 } });
    await under;
    store.close();
  });
});
