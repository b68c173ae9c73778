/** What a start finds out about the size of its rows, before it has loaded them. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { HeapNeed, HeapRoom } from "../../../../main/storage/heap/load-meter.ts";
import { NodeStore } from "../../../../main/storage/node-store.ts";
import type { Mutation } from "../../../../shared/node/tables/types.ts";
import { node } from "../entries.ts";
import { storeOptions } from "../store-options.ts";

const rowBytes = ({ row }: Mutation) => (row === undefined ? 0 : 1);
const refuse = () => {
  throw new Error("too large");
};

describe.each(["sqlite", "file"] as const)("with %s", (kind) => {
  let dir: string;
  let digest: string;
  const open = (heap: HeapRoom) =>
    new NodeStore(storeOptions(dir, { log: kind, snapshots: kind, rowBytes, heap }));

  /** 100 rows in a snapshot. The log overwrites them, adds 50, and deletes 140. */
  beforeEach(async () => {
    dir = mkdtempSync(join(tmpdir(), "lightcone-load-"));
    const store = open({ safeBytes: 0, judge: refuse });
    const commit = (length: number, row?: string) => {
      const transactions = Array.from({ length }, (_, n) => ({
        clock: { [node]: 1 },
        at: 1,
        mutations: [{ module: "kv", table: "keys", key: `${n}`, row }],
      }));
      store.commit({ transactions, events: [], operations: [], clock: null });
    };
    commit(100, "x".repeat(10_000));
    await store.snapshot();
    commit(150, "y".repeat(10_000));
    commit(140);
    digest = store.tables.digest();
    store.close();
  });
  afterEach(() => rmSync(dir, { recursive: true }));

  it.each([10, 120])("the peak is judged once after %i rows, and the start goes on", (safeBytes) => {
    const needs: HeapNeed[] = [];
    const store = open({ safeBytes, judge: (need) => void needs.push(need) });
    store.close();
    expect(needs).toEqual([{ estimatedBytes: 150, pagedBytes: 0, leastBytes: expect.closeTo(1.5e6, -5) }]);
    expect([store.tables.digest(), store.isUnusual]).toEqual([digest, false]);
  });

  it("a refusal changes nothing", () => {
    const before = readFileSync(join(dir, "node.db"));
    expect(() => open({ safeBytes: 10, judge: refuse })).toThrow("too large");
    expect(readFileSync(join(dir, "node.db")).equals(before)).toBe(true);
    const store = open({ safeBytes: 150, judge: refuse });
    store.close();
    expect([store.tables.digest(), store.isUnusual]).toEqual([digest, false]);
  });
});
