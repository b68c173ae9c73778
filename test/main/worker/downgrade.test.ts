/** The programs of 0.6.0 and 0.8.0 on directories that have cleaned up, and on their snapshots. */
import { cpSync, globSync } from "node:fs";
import { join } from "node:path";
import Database from "better-sqlite3";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { openSnapshotFile } from "../../../main/cli/storage/snapshot-file.ts";
import { disposable } from "../../../main/files/with-file.ts";
import { readLog } from "../../../main/kinds/store/library/log.ts";
import { replay } from "../../../main/kinds/store/library/runtime.ts";
import { markUnconfirmed } from "../../../main/storage/start-marks.ts";
import { inProcess } from "../../command/in-process.ts";
import { clusterCommandInProcess } from "../kinds/store/cli/cluster-command.ts";
import { Subscriber } from "../kinds/store/worker/subscriber.ts";
import { freePort, patient, TestCluster, type TestNode } from "./cluster.ts";
import { releaseWithCleanup, releaseWithoutCleanup, unpackRelease } from "./old/release.ts";

let cluster: TestCluster;
let entries: Record<"0.6.0" | "0.8.0", string>;
beforeEach(() => {
  cluster = new TestCluster();
  entries = {
    "0.6.0": unpackRelease(cluster.root, releaseWithoutCleanup),
    "0.8.0": unpackRelease(cluster.root, releaseWithCleanup),
  };
});
afterEach(() => cluster.end());

const keysAt = async (node: TestNode) => (await node.request("GET", "/api/v1/keys")).body["keys"];
const run = (...args: string[]) => expect(inProcess(args)).toMatchObject({ status: 0 });

/** Earlier releases refuse a restored directory until its node has asked its peers. This leaves only the cleanup's mark. */
async function restored(file: string): Promise<string> {
  const dataDir = join(cluster.root, "restored");
  run("validate", file);
  run("restore", file, dataDir);
  const old = cluster.spawn("node-1", await freePort(), { entry: entries["0.8.0"] }, dataDir);
  await expect(old.ready()).rejects.toThrow("has format 5");
  {
    using database = disposable(new Database(join(dataDir, "node.db")));
    markUnconfirmed(database, false);
  }
  return dataDir;
}

/** A program that reads the log gets nothing of the mark. */
async function expectReadAsBefore(dataDir: string): Promise<void> {
  const log = await readLog(dataDir);
  expect(new Set(log.map(({ versions }) => versions?.["kv"]))).toEqual(new Set([1]));
  expect(JSON.stringify(log)).not.toContain("cleaned-up");
  const kv = { name: "kv", version: 1, tables: ["keys"], reducers: {}, queries: {}, migrations: [] };
  expect(() => replay(log, kv)).not.toThrow();
}

describe.each(["sqlite", "file"])("with a log and snapshots of kind %s", (kind) => {
  const flags = [patient, "--n=1", "--r=1", "--w=1", `--log=${kind}`, `--snapshots=${kind}`];

  /** A node that has handed keys over and cleaned up, and the keys that it still has. Both nodes are killed. */
  async function cleanedUp(old?: { entry: string }) {
    const first = await cluster.start("node-1", { flags, ...old });
    await first.untilReady();
    await Promise.all(Array.from({ length: 20 }, (_, index) => first.put(`k${index}`, "v")));
    const second = await cluster.start("node-2", {
      flags: [...flags, `--seed-node=${first.address}`, "--existing-cluster"],
    });
    await second.untilReady();
    await cluster.allAlive([first, second]);
    expect(clusterCommandInProcess(first, "cleanup").stdout).toMatch(/^node-1 has cleaned up \d+ keys\./);
    const keys = await keysAt(first);
    expect(keys).not.toHaveLength(0);
    if (old !== undefined) await first.request("POST", "/api/v1/snapshot");
    await Promise.all([first, second].map((node) => node.signal("SIGKILL")));
    return { first, keys };
  }

  /** The old programs run on a copy. */
  async function expectMarked(dataDir: string, keys: unknown): Promise<void> {
    const port = await freePort();
    const copy = join(cluster.root, `copy-${cluster.started.length}`);
    cpSync(dataDir, copy, { recursive: true });
    const start = (entry: string) => cluster.spawn("node-1", port, { flags, entry }, copy).ready();
    await expect(start(entries["0.6.0"])).rejects.toThrow("start it with the Lightcone that wrote them");
    const node = await start(entries["0.8.0"]);
    expect(await keysAt(node)).toEqual(keys);
    await node.signal("SIGKILL");
  }

  it("0.6.0 refuses the log, a snapshot and a restored backup, and 0.8.0 opens them", async () => {
    const { first, keys } = await cleanedUp();
    await expectMarked(first.dataDir, keys);
    await expectReadAsBefore(first.dataDir);
    const backup = join(cluster.root, "backup");
    run("snapshot", first.dataDir, "--out", backup);
    run("validate", first.dataDir);
    await expectMarked(first.dataDir, keys);
    await expectMarked(await restored(backup), keys);
  });

  it("marks what 0.8.0 has cleaned up", async () => {
    const { first, keys } = await cleanedUp({ entry: entries["0.8.0"] });
    // A file of `snapshots/` is a backup as 0.8.0 writes it.
    const [backup = join(cluster.root, "backup")] = globSync(join(first.dataDir, "snapshots/*.snapshot"));
    if (kind === "sqlite") {
      run("snapshot", first.dataDir, "--out", backup);
      using file = disposable(openSnapshotFile(backup));
      expect(file.head.head.versions["kv"]).toBe(2);
    }
    await expectMarked(await restored(backup), keys);
    await (await cluster.restart(first, { flags })).signal("SIGKILL");
    await expectMarked(first.dataDir, keys);

    const upgraded = await cluster.restart(first, { flags });
    const subscriber = new Subscriber(upgraded.address, "?module=kv&after=0");
    const { key } = (keys as { key: string }[])[0]!;
    await upgraded.put(key, "after the mark");
    await expect.poll(() => JSON.stringify(subscriber.commits)).toContain("after the mark");
    expect(JSON.stringify(subscriber.commits)).not.toContain("cleaned-up");
    await upgraded.signal("SIGKILL");
    await expectReadAsBefore(first.dataDir);
  });
});
