/**
 * The damage that the next start of a node would find in its log, for `lightcone validate` and the lab. Changes nothing.
 *
 * A start reads only the log after the newest sound snapshot, so damage before that does no harm. And a snapshot and a
 * log may each be sound, while the transactions between them are in neither. The start's own rule decides
 * (../recovery/recover).
 */
import { join } from "node:path";
import type Database from "better-sqlite3";
import type { SnapshotKind } from "../../../shared/contract/storage.ts";
import { disposable } from "../../files/with-file.ts";
import { RealDisk } from "../disk/real-disk.ts";
import { hasTable } from "../has-table.ts";
import { notedReach } from "../log-reach.ts";
import { scanSteps } from "../log/file-scan.ts";
import { logFolder } from "../log/segment-files.ts";
import { scanTableSteps } from "../log/sqlite-scan.ts";
import type { Damage, LogOwner } from "../log/transaction-log.ts";
import { foundKinds, readKinds } from "../node-kinds.ts";
import { NodeMeta } from "../node-meta.ts";
import { isLoss } from "../recovery/describe.ts";
import { damageBehind, isGivenUp } from "../recovery/recover.ts";
import { FileSnapshotStore } from "../snapshots/file-snapshot-store.ts";
import type { SnapshotInfo, SnapshotStore } from "../snapshots/snapshot-store.ts";
import { SqliteSnapshotStore } from "../snapshots/sqlite-snapshot-store.ts";

export interface CheckedDirectory {
  readonly dataDir: string;
  readonly owner: LogOwner;
  /** Null when the directory has none. */
  readonly database: Database.Database | null;
  /** Whether the node is running. */
  readonly inUse: boolean;
  /** The names of the snapshots that have failed their check. */
  readonly damagedSnapshots: ReadonlySet<string>;
  /** What the check of the whole log has found. */
  readonly found: readonly Finding[];
}

interface Finding {
  readonly kind: string;
  readonly file: string;
  readonly after: number | null;
  readonly before: number | null;
}

export interface StartDamage {
  /** Without a torn tail, which every start truncates. */
  readonly all: readonly Damage[];
  /** The damage that loses transactions, and those of its losses that `found` lacks. */
  readonly losses: readonly Damage[];
  readonly unreported: readonly Damage[];
}

export const noStartDamage: StartDamage = { all: [], losses: [], unreported: [] };

/** Throws LogError, SnapshotError, and what SQLite and the file system throw. */
export function* startDamage(directory: CheckedDirectory): Generator<unknown, StartDamage> {
  const { dataDir, owner, database, inUse, damagedSnapshots, found } = directory;
  const disk = new RealDisk();
  const meta = database !== null && hasTable(database, "meta") ? new NodeMeta(database) : null;
  const kinds = (meta && readKinds(meta)) ?? foundKinds({ disk, dataDir });
  if (kinds === null || kinds.log === "memory") return noStartDamage;
  const list = (): readonly SnapshotInfo[] => {
    using snapshots = disposable(readOnlySnapshots(kinds.base, database!, dataDir, owner));
    return snapshots.list();
  };
  const infos = list();
  const info = infos.find(({ name }) => !damagedSnapshots.has(name)) ?? null;
  const base = { info, position: info?.position ?? 0, newest: infos[0] ?? null };
  const reached = (database && notedReach(database, dataDir))?.reached ?? 0;
  const scan = yield* kinds.log === "file"
    ? scanSteps({ disk, dir: join(dataDir, logFolder), owner, after: base.position, reached })
    : scanTableSteps(database!, owner, base.position, reached);
  if (isGivenUp(base, scan)) return noStartDamage;
  // A running node has taken a snapshot meanwhile, and may have dropped a part of the log for it.
  if (list()[0]?.position !== base.newest?.position) return noStartDamage;
  // A scan of a growing log may end in the middle of an append, but not twice at the same place.
  const isAppend = ({ kind, file, after, before }: Damage): boolean =>
    inUse &&
    after >= scan.last &&
    before === null &&
    !found.some((each) => each.kind === kind && each.file === file && each.after === after);
  const all = damageBehind(base, scan).filter((damage) => !isAppend(damage));
  const losses = all.filter(isLoss);
  return { all, losses, unreported: losses.filter((loss) => !found.some((each) => covers(each, loss))) };
}

const covers = ({ kind, after, before }: Finding, loss: Damage): boolean =>
  kind !== "torn-tail" &&
  after !== null &&
  after <= loss.after &&
  (before ?? Infinity) >= (loss.before ?? Infinity);

export function readOnlySnapshots(
  kind: SnapshotKind,
  database: Database.Database,
  dataDir: string,
  owner: LogOwner,
): SnapshotStore {
  const options = { owner, readOnly: true } as const;
  return kind === "sqlite"
    ? new SqliteSnapshotStore({ database, ...options })
    : new FileSnapshotStore({ disk: new RealDisk(), dataDir, now: Date.now, ...options });
}
