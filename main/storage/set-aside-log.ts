/** Writes rows as a log in files into `set-aside/`, where `lightcone inspect` reads them. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { emptyClock } from "../../shared/clock/vector-clock.ts";
import type { TimeMs } from "../../shared/ids.ts";
import type { Committed, Mutation, SchemaVersions } from "../../shared/node/tables/types.ts";
import { disposable } from "../files/with-file.ts";
import type { Disk } from "./disk/disk.ts";
import { FileLogSource } from "./log/file-log-source.ts";
import type { LogOwner } from "./log/transaction-log.ts";
import { setAsideDirectory } from "./set-aside.ts";

export interface SetAsidePlace extends LogOwner {
  readonly disk: Disk;
  readonly dataDir: string;
  readonly now: () => TimeMs;
}

/** The copy numbers its transactions anew. */
export type Copied = Omit<Committed, "position">;

const segmentBytes = 2 ** 20;
/** Few, because each may hold megabytes. */
const transactionsAtOnce = 20;

export function* asTransactions(
  rows: Iterable<Mutation>,
  versions: SchemaVersions,
  at: TimeMs,
): Generator<Copied> {
  for (const row of rows) yield { clock: emptyClock, at, versions, mutations: [row] };
}

/** Returns the folder, relative to the data directory. The copy is flushed, whatever the sync policy. */
export function writeSetAsideLog(place: SetAsidePlace, what: string, transactions: Iterable<Copied>): string {
  const { disk, node, cluster, now } = place;
  const folder = setAsideDirectory(disk, place.dataDir, what, now());
  const dataDir = join(place.dataDir, folder);
  try {
    using log = disposable(
      new FileLogSource({ disk, dataDir, owner: { node, cluster }, segmentBytes }).open(0).log,
    );
    for (const batch of batchesOf(transactions)) {
      const { versions } = batch[0]!;
      if (versions !== null) log.setVersions(versions);
      log.append(batch, "written");
    }
    log.append([], "synced");
  } catch (error) {
    // Otherwise each new start would leave another part of a copy on a disk that is full.
    rmSync(dataDir, { recursive: true, force: true });
    throw error;
  }
  return folder;
}

/** The transactions of a batch have the same versions. */
function* batchesOf(transactions: Iterable<Copied>): Generator<Copied[]> {
  const batch: Copied[] = [];
  for (const next of transactions) {
    if (batch.length === transactionsAtOnce || (batch[0] ?? next).versions !== next.versions)
      yield batch.splice(0);
    batch.push(next);
  }
  if (batch.length > 0) yield batch;
}
