/**
 * Makes a data directory from a snapshot.
 *
 * The node that starts with it has been put back in time, and does not know what it did after the snapshot. Two things
 * follow from that:
 *
 * - It must not use a timestamp, or the number of an entry or a transaction, a second time, since others may hold what
 *   it wrote under them. So all three continue a million higher, which is more than a node uses between two snapshots.
 * - It may lack writes that it has acknowledged. It may also have keys that were deleted since. A mark tells it so
 *   (shared/kinds/store/replication/rebalance/start-decision). In Raft it becomes a new member.
 *
 * With the snapshot of another node, only the data is used, and not the identity: rows of the module `node`, and hints,
 * are left out. Writes of the other node keep its name; this one begins to count by itself. It gets the mark
 * too, because the cluster may have deleted those keys since.
 */
import { existsSync, lstatSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { VectorClock } from "../../../../shared/clock/vector-clock.ts";
import type { NodeId } from "../../../../shared/ids.ts";
import type { Mutation } from "../../../../shared/node/tables/types.ts";
import { Tables } from "../../../../shared/node/tables/tables.ts";
import { markOfLoss } from "../../../../shared/kinds/store/replica/durable.ts";
import type { RingSettings } from "../../../../shared/kinds/store/replication/rebalance/start-decision.ts";
import { isMemberName } from "../../../../shared/kinds/store/strong/rows.ts";
import { kindOfFolder, markFolder, markName } from "../../../files/mark.ts";
import { disposable } from "../../../files/with-file.ts";
import { FileClockStore } from "../../../storage/clocks/file-clock-store.ts";
import { SqliteClockStore } from "../../../storage/clocks/sqlite-clock-store.ts";
import { lockDirectory } from "../../../storage/directory-lock.ts";
import { RealDisk } from "../../../storage/disk/real-disk.ts";
import type { LogOwner } from "../../../storage/log/transaction-log.ts";
import { makeDirectory } from "../../../storage/make-directory.ts";
import { setAsideDirectory, setAsideFolder } from "../../../storage/set-aside.ts";
import { restoringFolder } from "../../../storage/unfinished-restore.ts";
import { writeKinds } from "../../../storage/node-kinds.ts";
import { NodeMeta } from "../../../storage/node-meta.ts";
import type { SnapshotHead, SnapshotInfo } from "../../../storage/snapshots/snapshot-store.ts";
import { openSnapshotFile, ownerIn, writeRows } from "../../../cli/storage/snapshot-file.ts";
import { openStores } from "./stopped-node.ts";

/** How far each of the node's own numbers is raised. */
const skipped = 1_000_000;

export interface RestoreOptions {
  readonly file: string;
  readonly dataDir: string;
  /**
   * The node it is for. Null means the node of the snapshot, which must then match the earlier owner of the directory.
   */
  readonly node: NodeId | null;
  readonly cluster: string | null;
  /** Sets aside what is in the directory. */
  readonly force: boolean;
}

export interface Restored {
  readonly owner: LogOwner;
  /** Its `rows` do not count the mark of the restore. */
  readonly info: SnapshotInfo;
  /** Owner and head of the snapshot that was used. */
  readonly from: { readonly owner: LogOwner; readonly head: SnapshotHead };
  /** The settings with which that node ran. Snapshots of 0.8.0 and earlier have none. */
  readonly ring: RingSettings | undefined;
  /** Where the earlier contents of the directory are now. */
  readonly movedTo: string | null;
}

/** The snapshot must have been checked completely before. When this refuses, nothing was changed. */
export function restore(options: RestoreOptions, formerOwner: LogOwner | null): Restored {
  const { file, dataDir, force } = options;
  using source = disposable(openSnapshotFile(file));
  const from = { owner: ownerIn(source.head), head: source.head.head };
  const owner = ownerFor(options, from.owner, formerOwner);
  if (contentsOf(dataDir).length > 0 && !force) {
    throw new Error(
      `${dataDir} is not empty: restore into a new directory, or use --force to move its contents aside.`,
    );
  }
  const isSameNode = owner.node === from.owner.node;
  // Another cluster has deleted none of these keys, but the former owner of the directory still goes back in time.
  const goesBack = isSameNode || owner.cluster === from.owner.cluster || owner.node === formerOwner?.node;
  const own = new Tables();
  const rows = restoredRows(source.rows(), own, isSameNode, goesBack);
  const head = headFor(owner.node, from.head);
  makeDirectory(dataDir);
  const lock = lockDirectory(dataDir);
  try {
    const foreign = quarantineForeignFolder(dataDir);
    const info = make(dataDir, (dir) => {
      writeClockFile(dir, owner.node, head.clock);
      return write(dir, owner, head, rows);
    });
    return {
      owner,
      from,
      ring: own.row("node", "self", "ring") as unknown as RingSettings | undefined,
      info: { ...info, rows: info.rows - Number(goesBack) },
      movedTo: swapContents(dataDir) ?? foreign,
    };
  } finally {
    lock.release();
  }
}

function ownerFor(
  { file, dataDir, node, cluster }: RestoreOptions,
  from: LogOwner,
  formerOwner: LogOwner | null,
): LogOwner {
  if (formerOwner !== null && node === null && formerOwner.node !== from.node) {
    throw new Error(
      `${file} is a snapshot of ${from.node}, and ${dataDir} belongs to ${formerOwner.node}: use --node-id=${formerOwner.node} to give ${formerOwner.node} the data of ${from.node}, or --node-id=${from.node} to make it the directory of ${from.node}.`,
    );
  }
  if (formerOwner !== null && cluster === null && formerOwner.cluster !== from.cluster) {
    throw new Error(
      `${file} is a snapshot of cluster "${from.cluster}", and ${dataDir} belongs to "${formerOwner.cluster}": use --cluster=${formerOwner.cluster} to take the data over.`,
    );
  }
  return { node: node ?? from.node, cluster: cluster ?? from.cluster };
}

/** The lock, the folder `set-aside`, and the rest of an interrupted restore do not count as contents. */
function contentsOf(dataDir: string): string[] {
  if (!existsSync(dataDir)) return [];
  const others = [setAsideFolder, markName, ...(hasForeignFolder(dataDir) ? [] : [restoringFolder])];
  return readdirSync(dataDir).filter((name) => !others.includes(name) && !name.startsWith("node.lock"));
}

/** Whether something that no restore of this version made has the name of the folder that a restore needs. */
function hasForeignFolder(dataDir: string): boolean {
  const dir = join(dataDir, restoringFolder);
  const info = lstatSync(dir, { throwIfNoEntry: false });
  if (info === undefined) return false;
  return !info.isDirectory() || (kindOfFolder(dir) !== "restore" && readdirSync(dir).length > 0);
}

/**
 * This also applies to what an interrupted restore of version 0.1.0 left: it cannot be distinguished from a user's own
 * files.
 */
function quarantineForeignFolder(dataDir: string): string | null {
  if (!hasForeignFolder(dataDir)) return null;
  const disk = new RealDisk();
  const movedTo = setAsideDirectory(disk, dataDir, "before-restore", Date.now());
  const dir = join(dataDir, restoringFolder);
  const kept = join(dataDir, movedTo, restoringFolder);
  if (lstatSync(dir).isDirectory()) {
    // The folder itself stays: while it exists, no node starts in this directory.
    disk.makeDirectory(kept);
    moveAll(disk, dir, kept, readdirSync(dir));
  } else disk.rename(dir, kept);
  return movedTo;
}

/**
 * Writes the new contents into the folder whose presence stops a node from starting. If it fails, the directory is as
 * before.
 */
function make<Made>(dataDir: string, write: (dir: string) => Made): Made {
  const disk = new RealDisk();
  const dir = join(dataDir, restoringFolder);
  const wasThere = disk.exists(dir);
  disk.makeDirectory(dir);
  // Removes the contents that an interrupted restore left. The folder itself stays, so that no node can start.
  for (const name of readdirSync(dir)) rmSync(join(dir, name), { recursive: true });
  markFolder(dir, "restore");
  try {
    return write(dir);
  } catch (error) {
    if (!wasThere) rmSync(dir, { recursive: true });
    throw error;
  }
}

/** Sets the old contents aside, and moves the new ones into their place. */
function swapContents(dataDir: string): string | null {
  const disk = new RealDisk();
  const made = join(dataDir, restoringFolder);
  const names = contentsOf(dataDir);
  const movedTo = names.length === 0 ? null : setAsideDirectory(disk, dataDir, "before-restore", Date.now());
  if (movedTo !== null) moveAll(disk, dataDir, join(dataDir, movedTo), names);
  moveAll(disk, made, dataDir, contentsOf(made));
  rmSync(made, { recursive: true });
  disk.syncDirectory(dataDir);
  return movedTo;
}

function moveAll(disk: RealDisk, from: string, to: string, names: readonly string[]): void {
  for (const name of names) disk.rename(join(from, name), join(to, name));
  disk.syncDirectory(to);
  disk.syncDirectory(from);
}

function headFor(node: NodeId, { position, clock, at, versions, index }: SnapshotHead): SnapshotHead {
  const own = (clock[node] ?? 0) + skipped;
  const further: VectorClock = { ...clock, [node]: own };
  return { position: position + skipped, clock: further, at, versions, index: index + skipped };
}

/** Collects the rows of the module `node` in `own`. */
function* restoredRows(
  rows: Iterable<Mutation>,
  own: Tables,
  isSameNode: boolean,
  goesBack: boolean,
): Generator<Mutation> {
  for (const row of rows) {
    if (row.module === "node") own.apply(row);
    if (row.module === "node" && row.key === "refill") continue;
    const isOwn = row.module === "node" || (row.module === "kv" && row.table === "hints");
    if ((isSameNode || !isOwn) && !isMemberName(row)) yield row;
  }
  if (goesBack) yield markOfLoss("restore", own);
}

/** Writes into the database, the usual place; a start with other kinds of store moves the data. */
function write(dataDir: string, owner: LogOwner, head: SnapshotHead, rows: Iterable<Mutation>): SnapshotInfo {
  using stores = disposable(openStores(dataDir, owner));
  const { database } = stores.sql;
  const clocks = new SqliteClockStore(database);
  // The clock is saved before the rows: a kill in between leaves a clock that is ahead of its data, but never data
  // without its clock.
  stores.sql.transact(true, () => {
    writeKinds(new NodeMeta(database), { log: "sqlite", base: "sqlite" });
    clocks.save(owner.node, head.clock);
  });
  return writeRows(stores.snapshots.begin(head), rows);
}

/** Writes the clock as a file too, for a node that keeps it there: without it, the node would count from zero. */
function writeClockFile(dataDir: string, node: NodeId, clock: VectorClock): void {
  using clocks = disposable(new FileClockStore(join(dataDir, "clocks")));
  clocks.save(node, clock);
}
