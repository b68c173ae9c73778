/**
 * Tells how far a log is known to have reached, to commands that look at a directory without starting its node. For a
 * log in files, node.db says so (./log-witness); for a log in node.db, a file beside it does (./reached-file). Read
 * this before the log: a running node appends first and notes afterwards.
 */
import Database from "better-sqlite3";
import type { Position } from "../../shared/node/tables/types.ts";
import { readReached } from "./log-witness.ts";
import { readKinds, type StartKinds } from "./node-kinds.ts";
import { NodeMeta } from "./node-meta.ts";
import { ReachedFile } from "./reached-file.ts";

export interface NotedReach extends StartKinds {
  readonly reached: Position;
}

/** Returns null when nothing says so. A database that cannot be read is reported by the caller's other checks. */
export function notedReach(database: Database.Database, dataDir: string): NotedReach | null {
  try {
    const meta = new NodeMeta(database);
    const kinds = readKinds(meta);
    if (kinds === null || kinds.log === "memory") return null;
    const reached = kinds.log === "sqlite" ? new ReachedFile(dataDir).read() : readReached(meta);
    return { ...kinds, reached };
  } catch (error) {
    if (error instanceof Database.SqliteError) return null;
    throw error;
  }
}
