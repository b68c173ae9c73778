/** What the lab does for the view Storage over a log of a million records in SQLite: once, and for each click. */
import Database from "better-sqlite3";
import { StorageReader } from "../../main/lab/disks/storage-reader.ts";
import { SqliteLogSource } from "../../main/storage/log/sqlite-log-source.ts";
import { logTable } from "../../main/storage/log/sqlite-tables.ts";
import { databasePath } from "../../main/storage/node-database.ts";
import { storageDefaults } from "../../shared/contract/storage.ts";
import { rowReaderOf } from "../../shared/kinds/rows.ts";
import { inDirectory, million, owner, put } from "./recover.ts";
import { median, report } from "./report.ts";

const { node } = owner;
const keys = 10_000;

function fill(dataDir: string): void {
  const database = new Database(databasePath(dataDir));
  const { log } = new SqliteLogSource({ database, owner }).open(0);
  while (log.last < million)
    log.append(
      Array.from({ length: keys }, (_, n) => put(log.last + 1 + n, keys)),
      "written",
    );
  log.close();
  database.close();
}

/** Turns to a page, and asks for the data after its first record. */
async function click(reader: StorageReader, position: number): Promise<void> {
  const { records } = reader.records({
    node,
    file: logTable,
    after: { offset: position, ordinal: -1 },
    limit: 100,
  });
  const rows = records.map((record) => ({ ...record, scope: "" }));
  for (;;) {
    const answer = await reader
      .index()
      .ask((history) => history.replay({ node, position, rows, changes: rows }));
    if (answer.kind === "replayed") return;
  }
}

async function timed(action: () => unknown): Promise<number> {
  const from = performance.now();
  await action();
  return Math.round(performance.now() - from);
}

export const storageMillion = () =>
  inDirectory(async (dataDir) => {
    fill(dataDir);
    const location = {
      dataDir,
      isRunning: false,
      owner,
      storage: storageDefaults,
      clockStore: "sqlite",
    } as const;
    const reader = new StorageReader(location, rowReaderOf("store"), () => true);
    const checkMs = await timed(() => reader.view());
    const indexMs = await timed(() => click(reader, million));
    const clicks: number[] = [];
    for (let position = 1; position < million; position += 50_123)
      clicks.push(await timed(() => click(reader, position)));
    reader.close();
    report({
      bench: "storage-1m",
      value: Math.max(...clicks),
      unit: "ms, slowest of 20 clicks",
      target: 100,
      better: "lower",
      detail: { medianMs: median(clicks), checkMs, indexMs },
    });
  });
