/** Cluster snapshots, as nodes describe them over HTTP and as the lab offers them. */
import { z } from "zod";

/** The epoch, and a random part that tells the snapshots of different clusters apart. */
export const snapshotIdPattern = /^[1-9]\d{0,14}-[0-9a-f]{8}$/;
export const epochOfSnapshot = (id: string): number => Number.parseInt(id);

const named = z.object({ id: z.string().regex(snapshotIdPattern, "must be like 3-9f2c41d0") });

export const snapshotSchemas = {
  /** Takes a snapshot of the whole cluster. */
  "snapshot.take": z.object({}),
  /** Lists the cluster snapshots. */
  "snapshot.list": z.object({}),
  /** Checks that all parts of a snapshot are there and undamaged. */
  "snapshot.verify": named,
  /** Copies all parts into the lab's data directory. From there, the snapshot can be restored into any cluster. */
  "snapshot.collect": named,
  /** Deletes the parts on the nodes, and the collected copy. */
  "snapshot.delete": named,
  /** Begins a restore. `snapshot.progress` says how it ends. */
  "snapshot.restore": named,
  /** Says how far the restore is. */
  "snapshot.progress": z.object({}),
  /** Stops the restore. What it has written stays. */
  "snapshot.cancel": z.object({}),
} as const;

export interface SnapshotSummary {
  readonly id: string;
  /** Milliseconds since 1970; null when no manifest can be read. */
  readonly at: number | null;
  readonly note: string;
  /** The nodes that stored a part. */
  readonly nodes: readonly string[];
  /** The nodes on the ring that did not. */
  readonly absent: readonly string[];
  readonly bytes: number;
  /** Why it cannot be restored now; null when all parts are in reach. Only a verification reads the parts. */
  readonly problem: string | null;
  /** In a lab: the folder of the collected copy. */
  readonly folder?: string;
}

export interface RestoreProgress {
  readonly id: string;
  readonly phase: "verifying" | "comparing" | "writing" | "done" | "failed";
  /** Keys and rows that were written, of `total` that differed. */
  readonly written: number;
  readonly total: number;
  /** The snapshot of the data before the restore. Restoring it takes this restore back. */
  readonly undo: string | null;
  /** The progress, the result or the error, for people. */
  readonly message: string;
}

export const isRestoring = (progress: RestoreProgress | null): boolean =>
  progress !== null && progress.phase !== "done" && progress.phase !== "failed";

export interface SnapshotResults {
  "snapshot.take": SnapshotSummary;
  /** Newest first. `unreachable`: the nodes that did not answer. */
  "snapshot.list": {
    readonly snapshots: readonly SnapshotSummary[];
    readonly unreachable: readonly string[];
  };
  "snapshot.verify": SnapshotSummary;
  "snapshot.collect": { readonly folder: string };
  "snapshot.delete": { readonly unreachable: readonly string[] };
  "snapshot.restore": RestoreProgress;
  /** The last restore; null before the first. */
  "snapshot.progress": { readonly restore: RestoreProgress | null };
  "snapshot.cancel": { readonly restore: RestoreProgress | null };
}
