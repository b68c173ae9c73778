/**
 * How far the log of a node must reach: up to the noted position (../../storage/log-reach), unless a snapshot covers
 * all of it.
 */
import { existsSync } from "node:fs";
import { readOnlySnapshots } from "../../storage/health/start-damage.ts";
import { notedReach } from "../../storage/log-reach.ts";
import type { LogOwner } from "../../storage/log/transaction-log.ts";
import { checkFormat, databasePath } from "../../storage/node-database.ts";
import { NodeStoreError } from "../../storage/node-store-error.ts";
import { type QuietDatabase, readQuietly } from "../../storage/quiet-database.ts";
import { SnapshotError } from "../../storage/snapshots/snapshot-store.ts";
import type { Position } from "../../../shared/node/tables/types.ts";
import { ownerIn } from "./check-database.ts";

/** 0 when nothing was noted. */
export interface LogReach {
  readonly files: Position;
  readonly table: Position;
}

const nowhere: LogReach = { files: 0, table: 0 };

/** A database that cannot be read is reported by other checks. */
export function reachOfLog(dataDir: string, inUse: boolean): LogReach {
  if (!existsSync(databasePath(dataDir))) return nowhere;
  try {
    return readQuietly(databasePath(dataDir), inUse, (opened) => {
      checkFormat(opened.database);
      const owner = ownerIn(opened);
      return owner === null ? nowhere : reachIn(opened, dataDir, owner);
    });
  } catch (error) {
    const isKnown = error instanceof NodeStoreError || error instanceof SnapshotError;
    if (!isKnown && (error as { code?: string }).code === undefined) throw error;
    return nowhere;
  }
}

function reachIn({ database }: QuietDatabase, dataDir: string, owner: LogOwner): LogReach {
  const noted = notedReach(database, dataDir);
  if (noted === null) return nowhere;
  const { log, base, reached } = noted;
  const snapshots = readOnlySnapshots(base, database, dataDir, owner);
  try {
    const covered = snapshots.list()[0]?.position ?? 0;
    if (covered >= reached) return nowhere;
    return log === "sqlite" ? { files: 0, table: reached } : { files: reached, table: 0 };
  } finally {
    snapshots.close();
  }
}
