/** The data directory of a node that is not running: finds its owner, and opens its stores as a start does. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { disposable } from "../../../files/with-file.ts";
import { lockDirectory } from "../../../storage/directory-lock.ts";
import { FaultyDisk } from "../../../storage/disk/faulty-disk.ts";
import { RealDisk } from "../../../storage/disk/real-disk.ts";
import { assertLogIsThere } from "../../../storage/log-directory.ts";
import { segmentPlaces } from "../../../storage/log/file-scan.ts";
import type { LogOwner } from "../../../storage/log/transaction-log.ts";
import {
  databasePath,
  firstFormatWithLog,
  nodeFormatVersion,
  openNodeDatabase,
} from "../../../storage/node-database.ts";
import { foundKinds, readKinds, type Stores, storesOf } from "../../../storage/node-kinds.ts";
import { NodeMeta } from "../../../storage/node-meta.ts";
import { NodeSql } from "../../../storage/node-sql.ts";
import { readQuietly } from "../../../storage/quiet-database.ts";
import { ownerIn } from "../../../cli/storage/check-database.ts";
import { openSnapshotFile, ownerIn as ownerInSnapshot } from "../../../cli/storage/snapshot-file.ts";

/** The owner, according to the first file that can tell; null when none can. Changes nothing. */
export function ownerOfDirectory(dataDir: string): LogOwner | null {
  for (const ask of [ownerByDatabase, ownerByLog, ownerBySnapshots]) {
    try {
      const owner = ask(dataDir);
      if (owner !== null) return owner;
    } catch {
      // This file is damaged; another one may tell.
    }
  }
  return null;
}

function ownerByDatabase(dataDir: string): LogOwner | null {
  if (!existsSync(databasePath(dataDir))) return null;
  return readQuietly(databasePath(dataDir), false, ownerIn);
}

function ownerByLog(dataDir: string): LogOwner | null {
  const places = segmentPlaces({ disk: new RealDisk(), dir: join(dataDir, "log"), owner: null, after: null });
  return places.find(({ head }) => head !== null)?.head?.owner ?? null;
}

function ownerBySnapshots(dataDir: string): LogOwner | null {
  const dir = join(dataDir, "snapshots");
  const newest = new RealDisk().list(dir).findLast((name) => name.endsWith(".snapshot"));
  if (newest === undefined) return null;
  using file = disposable(openSnapshotFile(join(dir, newest)));
  return ownerInSnapshot(file.head);
}

/** Throws Error for another kind of node, and for older formats: a log made here would hide their data. */
function assertStoreFormat(dataDir: string): void {
  if (!existsSync(databasePath(dataDir))) return;
  const { format, kind = "store" } = readQuietly(databasePath(dataDir), false, ({ database }) => ({
    format: database.pragma("user_version", { simple: true }) as number,
    kind: new NodeMeta(database).get("node-kind"),
  }));
  if (kind !== "store")
    throw new Error(
      `${dataDir} belongs to a node of kind ${kind}, which can take a snapshot only while it runs: name its address with --url.`,
    );
  if (format >= firstFormatWithLog && format <= nodeFormatVersion) return;
  throw new Error(
    `${databasePath(dataDir)} has format ${String(format)}, an old one: start its node once with this Lightcone.`,
  );
}

export interface StoppedNode extends Stores {
  readonly owner: LogOwner;
  readonly sql: NodeSql;
  readonly close: () => void;
}

/**
 * Locks the directory until `close`. Throws NodeStoreError "locked" when the node is running, and Error when no file
 * says to whom the directory belongs.
 */
export function openStopped(dataDir: string): StoppedNode {
  const owner = ownerOfDirectory(dataDir);
  if (owner === null)
    throw new Error(`${dataDir} is not a data directory of a node, or nothing in it can be read.`);
  assertStoreFormat(dataDir);
  assertLogIsThere(new RealDisk(), dataDir);
  return openStores(dataDir, owner);
}

/** Opens the stores in the same way, and makes missing ones in the database. */
export function openStores(dataDir: string, owner: LogOwner): StoppedNode {
  const lock = lockDirectory(dataDir);
  const closing = [() => lock.release()];
  const close = () => {
    for (const end of closing.toReversed()) end();
  };
  try {
    const { database } = openNodeDatabase({ dataDir, ...owner });
    closing.push(() => database.close());
    const disk = new FaultyDisk(new RealDisk());
    const sql = new NodeSql(database, disk);
    closing.push(() => sql.close());
    const place = { sql, disk, dataDir, owner, now: Date.now, onBroken: () => {} };
    const kinds = readKinds(new NodeMeta(database)) ?? foundKinds(place) ?? { log: "sqlite", base: "sqlite" };
    if (kinds.log === "memory") {
      throw new Error(
        `${dataDir} holds no log: its node kept the log in memory, so it was lost when the process ended.`,
      );
    }
    const stores = storesOf(kinds, place);
    closing.push(() => stores.snapshots.close());
    return { owner, sql, ...stores, close };
  } catch (error) {
    close();
    throw error;
  }
}
