/** The copy that a node's store keeps before a quarantine. */
import { globSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { readLog } from "../../../main/kinds/store/library/log.ts";
import { NodeStore, type NodeStoreOptions } from "../../../main/storage/node-store.ts";
import { asKey, asNodeId } from "../../../shared/ids.ts";
import type { DurableRecord } from "../../../shared/kinds/store/replica/types.ts";
import { internal, scene } from "../../shared/kinds/store/replication/hinted-handoff/keeper.ts";
import { entry } from "./entries.ts";
import { batchOf, restoredOf, storeOptions } from "./store-options.ts";

const put = (index: number, key: string): DurableRecord => ({ kind: "entry", entry: entry(index, key) });
const hint = {
  target: asNodeId("node-2"),
  key: asKey("h"),
  state: entry(9, "h").state,
  since: 0,
  expires: 1,
};
const quarantine = (upTo: number): DurableRecord[] => [
  { kind: "hint-done", ...hint },
  { kind: "quarantine", upTo },
];

const rowsOf = async (folder: string) =>
  (await readLog(folder))
    .flatMap(({ mutations }) => mutations)
    .map(({ key, row }) => `${key} ${/v\d/.exec(JSON.stringify(row))![0]}`);

/** The rows of each copy, as "key value". */
function copiesIn(dir: string): Promise<string[][]> {
  return Promise.all(
    globSync("set-aside/*-quarantine*", { cwd: dir }).map((name) => rowsOf(join(dir, name))),
  );
}

describe.each(["sqlite", "file"] as const)("with a log of kind %s", (log) => {
  function open(dir: string, given: Partial<NodeStoreOptions> = {}) {
    const options = storeOptions(dir, { log, segmentBytes: 16_384, ...given });
    const store = new NodeStore(options);
    return { dir, store, disk: options.disk };
  }

  function filled(given: Partial<NodeStoreOptions> = {}) {
    const dir = mkdtempSync(join(tmpdir(), "lightcone-quarantine-"));
    onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
    const opened = open(dir, given);
    opened.store.commit(batchOf(put(1, "a"), { kind: "hint", hint }));
    return opened;
  }

  it("has keys and hints, also those of the same commit, and may be deleted", async () => {
    const { dir, store } = filled();
    await store.commitAsync(batchOf(put(2, "b"), ...quarantine(2), put(3, "a")));
    expect(await copiesIn(dir)).toEqual([["a v1", "node-2 h v9", "b v2"]]);
    rmSync(join(dir, "set-aside"), { recursive: true });
    store.commit(batchOf(put(4, "a")));
    store.close();
  });

  it("has the hints that are dropped while all keys stay", async () => {
    const { dir, store } = filled();
    const made = scene();
    made.keeper.keep(made.fx, hint.target, asKey("late"), entry(8, "late").state, internal);
    made.keeper.dropAll(made.fx);
    store.commit(batchOf(...made.fx.records));
    store.close();
    expect(await copiesIn(dir)).toEqual([["node-2 h v9", "node-2 late v8"]]);
  });

  it("survives a power cut", async () => {
    const { dir, store, disk } = filled();
    store.commit(batchOf(...quarantine(1)));
    disk.powerCut();
    expect(() => store.commit(batchOf(put(2, "a")))).toThrow();
    expect(await copiesIn(dir)).toEqual([["a v1", "node-2 h v9"]]);
  });

  it.each(["write", "sync", "rename"] as const)(
    "drops nothing without a copy, whichever %s fails",
    async (operation) => {
      const sound = filled();
      const before = sound.disk.counts[operation];
      sound.store.commit(batchOf(...quarantine(1)));
      const count = sound.disk.counts[operation] - before;
      sound.store.close();
      expect(count).toBeGreaterThan(0);
      for (let nth = 1; nth <= count; nth++) {
        const { dir, store, disk } = filled();
        disk.arm({ kind: "fail", operation, nth, lasts: "once" });
        expect(() => store.commit(batchOf(...quarantine(1)))).toThrow("nothing more is acknowledged");
        const again = open(dir).store;
        const { keys, hints } = restoredOf(again);
        const isInUse = [...keys].length + hints.length === 2;
        again.close();
        if (!isInUse) expect(await copiesIn(dir)).toEqual([["a v1", "node-2 h v9"]]);
      }
    },
  );

  it("is made once for a quarantine that an earlier release began", async () => {
    const { dir, store } = filled({ quarantine: undefined });
    store.commit(batchOf(put(2, "b"), ...quarantine(2), put(3, "c")));
    store.close();
    for (const key of ["a", "b"]) {
      const again = open(dir).store;
      again.commit(batchOf({ kind: "dropped", key: asKey(key) }));
      again.close();
    }
    expect(await copiesIn(dir)).toEqual([["a v1", "b v2"]]);
  });
});
