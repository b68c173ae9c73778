/** The mark of a node's store that has cleaned up. test/main/worker/downgrade.test.ts starts the old programs. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { readLog } from "../../../main/kinds/store/library/log.ts";
import { NodeStore, type NodeStoreOptions } from "../../../main/storage/node-store.ts";
import { kv, node as self } from "../../../shared/kinds/store/tables/modules/core.ts";
import { Schema } from "../../../shared/node/tables/schema.ts";
import { entry, node } from "./entries.ts";
import { batchOf, storeOptions } from "./store-options.ts";

const { downgradeMark: _mark, ...unmarked } = kv;
const { deltas: _deltas, ...firstKv } = unmarked;
const withoutMarks = { schema: new Schema([unmarked, self]) };
const withoutCleanup = { schema: new Schema([firstKv, self]) };

describe.each([
  ["sqlite", "file"],
  ["file", "sqlite"],
] as const)("with a log of kind %s", (log, other) => {
  let dir: string;
  let store: NodeStore;
  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), "lightcone-downgrade-"));
    store = new NodeStore(storeOptions(dir, { log }));
    store.commit(batchOf({ kind: "entry", entry: entry(1, "k") }));
  });
  afterEach(() => {
    store.close();
    rmSync(dir, { recursive: true, force: true });
  });

  function restart(given: Partial<NodeStoreOptions> = {}): void {
    store.close();
    store = new NodeStore(storeOptions(dir, { log, ...given }));
    store.beginLife(1);
  }
  const cleanUp = () =>
    store.commit(
      batchOf(
        { kind: "actors", names: [{ name: node }] },
        { kind: "entry", entry: { ...entry(2, "k"), op: "cleanup" } },
      ),
    );
  const downgrade = () => restart(withoutCleanup);
  const refusal = "The rows of module kv are of version 2";

  it("has no mark before a cleanup", async () => {
    await store.snapshot();
    restart();
    expect(downgrade).not.toThrow();
  });

  it("marks the log with the cleanup", () => {
    cleanUp();
    expect(downgrade).toThrow(refusal);
  });

  it("marks a snapshot, even one without keys, and loads no row of the mark", async () => {
    cleanUp();
    await store.snapshot();
    expect(downgrade).toThrow(refusal);
    restart();
    expect(store.tables.count).toBe(1);
  });

  it("marks the snapshot of a change of kinds", () => {
    cleanUp();
    restart({ log: other, snapshots: "file" });
    expect(store.snapshots.list()[0]!.versions["kv"]).toBe(2);
    expect(downgrade).toThrow(refusal);
  });

  it("marks at its start what an earlier release cleaned up, and readers get no change", async () => {
    restart(withoutMarks);
    cleanUp();
    const { position } = await store.snapshot();
    restart({ snapshots: "memory" });
    expect([...store.read(position)]).toMatchObject([{ mutations: [] }]);
    expect((await readLog(dir)).at(-1)).toMatchObject({ mutations: [], versions: { kv: 1 } });
    expect(downgrade).toThrow(refusal);
  });
});
