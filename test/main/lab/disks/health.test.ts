/** The lab's check of a node's files, compared with `lightcone validate` and with the node's next start. */
import { readdirSync, rmSync, statSync, truncateSync } from "node:fs";
import { join } from "node:path";
import Database from "better-sqlite3";
import { describe, expect, it, onTestFinished } from "vitest";
import { check } from "../../../../main/cli/storage/check.ts";
import { targetAt } from "../../../../main/cli/storage/target.ts";
import { planDamage } from "../../../../main/lab/disks/file-damage.ts";
import { planRecordDamage, readRecords } from "../../../../main/lab/disks/log-records.ts";
import { readStorage } from "../../../../main/lab/disks/storage-files.ts";
import { StorageReader } from "../../../../main/lab/disks/storage-reader.ts";
import { databasePath } from "../../../../main/storage/node-database.ts";
import { NodeStore } from "../../../../main/storage/node-store.ts";
import { storageDefaults } from "../../../../shared/contract/storage.ts";
import { rowReaderOf } from "../../../../shared/kinds/labs.ts";
import { eventually } from "../../../eventually.ts";
import { entry, node } from "../../storage/entries.ts";
import { batchOf, storeOptions } from "../../storage/store-options.ts";
import { temporaryDir } from "../temporary.ts";

const [snapshotAt, last] = [40, 100];
const hooks = { pause: () => Promise.resolve(), progress: () => undefined };

const segment = (dataDir: string, index: number): string =>
  join(dataDir, "log", readdirSync(join(dataDir, "log")).sort().at(index)!);

describe.each(["sqlite", "file"] as const)("a log and a snapshot in %s", (log) => {
  async function begin() {
    const dataDir = temporaryDir();
    const storage = { ...storageDefaults, log, snapshots: log, recovery: "strict" } as const;
    const options = () => storeOptions(dataDir, { ...storage, segmentBytes: 8_192 });
    const store = new NodeStore(options());
    onTestFinished(() => store.close());
    const write = () =>
      store.commit(batchOf({ kind: "entry", entry: entry(store.log.last + 1, `k${store.log.last}`) }));
    while (store.log.last < snapshotAt) write();
    await store.snapshot();
    while (store.log.last < last) write();
    const location = { dataDir, owner: { node, cluster: "test" }, storage, clockStore: "sqlite" } as const;
    const running = { ...location, isRunning: true };
    const breakRecord = (position: number): void => {
      const { file } = readStorage(running).log.segments.find((each) => each.last >= position)!;
      const { records } = readRecords({ ...running, file }, null, 1_000);
      const { offset } = records.find((each) => each.position === position && each.type === "put")!;
      planRecordDamage({ ...running, file }, offset).make();
    };
    const breakSnapshot = (): void => {
      if (log === "file") {
        const file = `snapshots/${readdirSync(join(dataDir, "snapshots"))[0]}`;
        const offset = statSync(join(dataDir, file)).size >> 1;
        return planDamage(dataDir, { kind: "flip-bit", file, offset, bit: 0 }).make();
      }
      const database = new Database(databasePath(dataDir));
      database.exec(
        "UPDATE snapshot_frames SET frame = zeroblob(length(frame)) WHERE at = (SELECT min(at) FROM snapshot_frames WHERE at > 0)",
      );
      database.close();
    };
    const open = (isRunning: boolean): StorageReader => {
      const reader = new StorageReader({ ...location, isRunning }, rowReaderOf("store"), () => true);
      onTestFinished(() => reader.close());
      return reader;
    };
    return { dataDir, store, options, write, breakRecord, breakSnapshot, open };
  }

  type Files = Awaited<ReturnType<typeof begin>>;
  type Case = [name: string, verdict: string, isDamagedAtStart: boolean, harm: (files: Files) => void];
  const ofSegments: Case[] = [
    [
      "a missing segment",
      "damaged",
      true,
      ({ dataDir, store }) => [store.close(), rmSync(segment(dataDir, -2))],
    ],
    ["a truncated segment", "damaged", true, ({ dataDir }) => truncateSync(segment(dataDir, -1), 100)],
  ];

  it.each<Case>([
    ["no damage", "sound", false, () => undefined],
    ["a record after the snapshot", "damaged", true, (files) => files.breakRecord(snapshotAt + 1)],
    ["a record before the snapshot", "damaged", false, (files) => files.breakRecord(snapshotAt)],
    ["the snapshot", "damaged", false, (files) => files.breakSnapshot()],
    [
      "the snapshot and a record before it",
      "damaged",
      true,
      (files) => [files.breakRecord(2), files.breakSnapshot()],
    ],
    [
      "the snapshot, without the log before it",
      "damaged",
      true,
      (files) => [files.store.log.dropBefore(snapshotAt + 1), files.breakSnapshot()],
    ],
    ...(log === "file" ? ofSegments : []),
  ])("%s: %s, and a start finds damage: %s", async (_name, verdict, isDamagedAtStart, harm) => {
    const files = await begin();
    harm(files);
    for (const isRunning of [true, false]) {
      if (!isRunning) files.store.close();
      const reader = files.open(isRunning);
      const view = (await (isRunning ? reader.health() : reader.view()))!;
      const report = await check(targetAt(files.dataDir), hooks);
      expect([report.verdict, view.log.isDamagedAtStart]).toEqual([verdict, isDamagedAtStart]);
      const damaged = report.files.filter((each) => each.verdict === "damaged");
      expect(view.snapshots.filter(({ problem }) => problem !== null).map(({ name }) => name)).toEqual(
        damaged.filter(({ what }) => what === "snapshot").map(({ file }) => file),
      );
      expect(view.log.damage.map(({ message }) => message)).toEqual(
        damaged.flatMap(({ what, damage }) =>
          what === "snapshot" ? [] : damage.map(({ message }) => message),
        ),
      );
    }
    const start = () => new NodeStore(files.options()).close();
    if (isDamagedAtStart) expect(start).toThrow(/damaged/);
    else start();
  });

  it("of a running node is checked again when its files have changed", async () => {
    const { write, breakRecord, open } = await begin();
    const reader = open(true);
    const first = await reader.health();
    expect(await reader.health(true)).toBe(first);
    breakRecord(last - 5);
    write();
    await eventually(async () => expect((await reader.health(true))!.log.isDamagedAtStart).toBe(true));
  });
});
