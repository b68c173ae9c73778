/** The part of `validate` that checks whether the snapshots and the log of a data directory fit together. */
import { existsSync } from "node:fs";
import { finish } from "../../../shared/work.ts";
import { CopyError } from "../../storage/copy-error.ts";
import {
  type CheckedDirectory,
  noStartDamage,
  type StartDamage,
  startDamage,
} from "../../storage/health/start-damage.ts";
import { LogError, type LogOwner } from "../../storage/log/transaction-log.ts";
import { databasePath } from "../../storage/node-database.ts";
import { readQuietly } from "../../storage/quiet-database.ts";
import { describeLoss } from "../../storage/recovery/describe.ts";
import { SnapshotError } from "../../storage/snapshots/snapshot-store.ts";
import { withLogDamage } from "./check-log.ts";
import type { FileReport } from "./report.ts";

/** Returns the reports with the losses that a start would find, and that none of them has yet. */
export function withStartLosses(
  files: readonly FileReport[],
  dataDir: string,
  owner: LogOwner,
  inUse: boolean,
): readonly FileReport[] {
  const damaged = files.filter(({ what, verdict }) => what === "snapshot" && verdict === "damaged");
  const { losses, unreported } = damageAtStart({
    dataDir,
    owner,
    inUse,
    damagedSnapshots: new Set(damaged.map(({ file }) => file)),
    found: files.flatMap(({ damage }) => damage),
  });
  const isNeeded = (report: FileReport): boolean => losses.length > 0 && damaged.includes(report);
  const advice = `The log cannot replace it. ${losses.map(describeLoss).join(" ")} Follow the advice for the log's damage.`;
  return withLogDamage(
    files.map((report) =>
      isNeeded(report) ? { ...report, damage: report.damage.map((each) => ({ ...each, advice })) } : report,
    ),
    unreported,
  );
}

/** Files that cannot be read are reported by the other checks. */
function damageAtStart(directory: Omit<CheckedDirectory, "database">): StartDamage {
  const find = (database: CheckedDirectory["database"]): StartDamage =>
    finish(startDamage({ ...directory, database }));
  const path = databasePath(directory.dataDir);
  try {
    return existsSync(path)
      ? readQuietly(path, directory.inUse, ({ database }) => find(database))
      : find(null);
  } catch (error) {
    const isKnown = [LogError, SnapshotError, CopyError, SyntaxError].some((kind) => error instanceof kind);
    if (!isKnown && (error as { code?: string }).code === undefined) throw error;
    return noStartDamage;
  }
}
