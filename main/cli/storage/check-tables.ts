/** Checks the log and the snapshots in a node's database, record by record. */
import { snapshotDamage } from "../../storage/health/snapshot-damage.ts";
import { scanTables } from "../../storage/log/sqlite-scan.ts";
import type { LogOwner } from "../../storage/log/transaction-log.ts";
import type { QuietDatabase } from "../../storage/quiet-database.ts";
import type { SnapshotInfo } from "../../storage/snapshots/snapshot-store.ts";
import { SqliteSnapshotStore } from "../../storage/snapshots/sqlite-snapshot-store.ts";
import type { Position } from "../../../shared/node/tables/types.ts";
import { reportsOfLog } from "./check-log.ts";
import { describeSnapshot, snapshotFinding } from "./check-snapshot.ts";
import { fileReport, type FileReport } from "./report.ts";

/** Throws LogError and SnapshotError. */
export async function checkTables(
  { database }: QuietDatabase,
  owner: LogOwner,
  pause: () => Promise<void>,
  reached: Position,
): Promise<FileReport[]> {
  const reports = reportsOfLog(scanTables(database, owner, null, reached), "log table");
  await pause();
  const store = new SqliteSnapshotStore({ database, owner, readOnly: true });
  for (const { name, message } of store.damaged()) {
    reports.push(
      fileReport({ file: name, what: "snapshot", bytes: 0 }, "", [snapshotFinding(name, null, message)]),
    );
  }
  for (const info of store.list()) reports.push(await checkOne(store, info, pause));
  return reports;
}

const rowsAtOnce = 10_000;

async function checkOne(
  store: SqliteSnapshotStore,
  info: SnapshotInfo,
  pause: () => Promise<void>,
): Promise<FileReport> {
  const { name, bytes, rows, position } = info;
  const about = { file: name, what: "snapshot", bytes } as const;
  const contents = describeSnapshot(info, rows);
  const steps = snapshotDamage(store, position);
  let step = steps.next();
  for (let read = 1; step.done !== true; step = steps.next()) if (++read % rowsAtOnce === 0) await pause();
  const error = step.value;
  return fileReport(
    about,
    contents,
    error === null ? [] : [snapshotFinding(name, error.offset, error.message)],
  );
}
