/**
 * Checks that the snapshots and the log of a data directory fit together. Each may be sound by itself, while the
 * transactions between the newest sound snapshot and the log are in neither. The start's own rule decides
 * (../../storage/recovery/recover).
 */
import { existsSync } from "node:fs";
import { disposable } from "../../files/with-file.ts";
import { CopyError } from "../../storage/copy-error.ts";
import { RealDisk } from "../../storage/disk/real-disk.ts";
import { FileLogSource } from "../../storage/log/file-log-source.ts";
import { scanTables } from "../../storage/log/sqlite-scan.ts";
import { type Damage, LogError, type LogOwner } from "../../storage/log/transaction-log.ts";
import { databasePath } from "../../storage/node-database.ts";
import { foundKinds, readKinds } from "../../storage/node-kinds.ts";
import { NodeMeta } from "../../storage/node-meta.ts";
import { type QuietDatabase, readQuietly } from "../../storage/quiet-database.ts";
import { describeLoss, isLoss } from "../../storage/recovery/describe.ts";
import { damageBehind, isGivenUp } from "../../storage/recovery/recover.ts";
import { SnapshotError } from "../../storage/snapshots/snapshot-store.ts";
import { withLogDamage } from "./check-log.ts";
import { readOnlySnapshots } from "./log-reach.ts";
import type { FileReport, Finding } from "./report.ts";

/** Returns the reports with the losses that a start would find, and that none of them has yet. */
export function withStartLosses(
  files: readonly FileReport[],
  dataDir: string,
  owner: LogOwner,
  inUse: boolean,
): readonly FileReport[] {
  const damaged = files.filter(({ what, verdict }) => what === "snapshot" && verdict === "damaged");
  const losses = lossesAtStart(dataDir, owner, inUse, new Set(damaged.map(({ file }) => file)));
  const findings = files.flatMap(({ damage }) => damage);
  const unreported = losses.filter((loss) => !findings.some((finding) => covers(finding, loss)));
  const isNeeded = (report: FileReport): boolean => losses.length > 0 && damaged.includes(report);
  const advice = `The log cannot replace it. ${losses.map(describeLoss).join(" ")} Follow the advice for the log's damage.`;
  return withLogDamage(
    files.map((report) =>
      isNeeded(report) ? { ...report, damage: report.damage.map((each) => ({ ...each, advice })) } : report,
    ),
    unreported,
  );
}

const covers = ({ after, before }: Finding, loss: Damage): boolean =>
  after !== null && after <= loss.after && (before ?? Infinity) >= (loss.before ?? Infinity);

/** Files that cannot be read are reported by the other checks. */
function lossesAtStart(
  dataDir: string,
  owner: LogOwner,
  inUse: boolean,
  damaged: ReadonlySet<string>,
): Damage[] {
  const disk = new RealDisk();
  const find = (database: QuietDatabase["database"] | null): Damage[] => {
    const kinds = (database && readKinds(new NodeMeta(database))) ?? foundKinds({ disk, dataDir });
    if (kinds === null || kinds.log === "memory") return [];
    const list = () => {
      using snapshots = disposable(readOnlySnapshots(kinds.base, database!, dataDir, owner));
      return snapshots.list();
    };
    const infos = list();
    const info = infos.find(({ name }) => !damaged.has(name)) ?? null;
    const base = { info, position: info?.position ?? 0, newest: infos[0] ?? null };
    const scan =
      kinds.log === "file"
        ? new FileLogSource({ disk, dataDir, owner, now: Date.now }).scan(base.position)
        : scanTables(database!, owner, base.position);
    // A running node has taken a snapshot meanwhile, and may have dropped a part of the log for it.
    if (isGivenUp(base, scan) || list()[0]?.position !== base.newest?.position) return [];
    // A scan of a growing log may also end in the middle of an append.
    return damageBehind(base, scan).filter(
      (loss) => isLoss(loss) && !(inUse && loss.after >= scan.last && loss.before === null),
    );
  };
  const path = databasePath(dataDir);
  try {
    return existsSync(path) ? readQuietly(path, inUse, ({ database }) => find(database)) : find(null);
  } catch (error) {
    const isKnown = [LogError, SnapshotError, CopyError, SyntaxError].some((kind) => error instanceof kind);
    if (!isKnown && (error as { code?: string }).code === undefined) throw error;
    return [];
  }
}
