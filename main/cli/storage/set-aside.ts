/**
 * Finds all data that was set aside in a data directory: the folders of `set-aside/`, and the renamed log tables and
 * marked snapshots in node.db. A database that was itself set aside may hold such tables too.
 */
import { existsSync, readdirSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { logTable, setAsidePrefixes } from "../../storage/log/sqlite-tables.ts";
import { type QuietDatabase, readQuietly } from "../../storage/quiet-database.ts";
import { setAsideFolder } from "../../storage/set-aside.ts";
import { type ReadableSnapshot, snapshotsInTables } from "../../storage/snapshots/inspect.ts";
import { isInUse, logInTables, openDatabase } from "./open-log.ts";
import {
  databaseOf,
  folderOf,
  nameFrom,
  openWithSnapshots,
  reporting,
  type ReportUnreadable,
  tolerantSource,
  withFilesIn,
} from "./set-aside-source.ts";
import type { Source } from "./source.ts";
import { isDataDirectory, liesInSetAside, type Target, targetAt, TargetError } from "./target.ts";

interface Item {
  readonly path: string;
  /** Sorts by age: see `orderOf`. */
  readonly order: string;
  open(): Source | Promise<Source>;
}

/** Names have the time only to the second. Within one, a start sets things aside in this order. */
const ranks = { snapshot: 0, table: 1, folder: 2 };

const orderOf = (timedName: string, kind: keyof typeof ranks): string =>
  `${timedName.replaceAll(/\D/g, "").slice(0, 14)} ${ranks[kind]} ${timedName}`;

/** The end of an append that was never acknowledged. It is not a log, and no data is missing without it. */
const tornTail = /Z-log-tail(-\d+)?$/;

export const isSetAsideFolder = (path: string): boolean =>
  basename(resolve(path)) === setAsideFolder && !isDataDirectory(path);

const holdsSome = ({ database }: Pick<QuietDatabase, "database">): boolean =>
  setAsidePrefixes(database).length > 0 || snapshotsInTables(database, "", "set aside").length > 0;

/** `open` is the target's database, if the caller has opened it. False also when it cannot be found out. */
export function hasSetAside(target: Target, open: QuietDatabase["database"] | undefined): boolean {
  const path = databaseOf(target);
  try {
    if (target.kind === "data directory" && foldersIn(target.path).length > 0) return true;
    if (open !== undefined) return holdsSome({ database: open });
    return path !== null && readQuietly(path, isInUse(target), holdsSome);
  } catch {
    return false;
  }
}

/** Opens each item, oldest first, and closes it before the next one. Throws TargetError for a path of another kind. */
export async function* setAsideSources(path: string, report: ReportUnreadable): AsyncGenerator<Source> {
  const target = targetOf(path);
  const root = folderOf(target);
  const opened: { close(): void }[] = [];
  const itemsInDatabase = (owner: Target, withSnapshots: boolean): Item[] => {
    const file = databaseOf(owner);
    const copy = file === null ? null : reporting(file, report, () => openDatabase(file, owner));
    if (file === null || copy === null) return [];
    const place: DatabasePlace = { database: copy.database, path: file, name: nameFrom(root, file), report };
    const finders = withSnapshots ? [tableItems, snapshotItems] : [tableItems];
    const items = finders.flatMap((find) => reporting(file, report, () => find(place)) ?? []);
    if (items.length === 0) copy.close();
    else opened.push(copy);
    return items;
  };
  const itemsInFolder = (folder: string): Item[] => {
    const inner = reporting(folder, report, () => targetAt(folder));
    if (inner === null) return [];
    const order = orderOf(
      basename(resolve(folderOf(inner))),
      inner.kind === "snapshots" ? "snapshot" : "folder",
    );
    return [
      ...itemsInDatabase(inner, false),
      { path: folder, order, open: () => openWithSnapshots(inner, report, root) },
    ];
  };
  try {
    const folders = reporting(join(root, setAsideFolder), report, () => foldersIn(root)) ?? [];
    const own = liesInSetAside(target.path) ? itemsInFolder(target.path) : itemsInDatabase(target, true);
    yield* openEach([...own, ...folders.flatMap(itemsInFolder)], report);
  } finally {
    for (const copy of opened) copy.close();
  }
}

async function* openEach(items: readonly Item[], report: ReportUnreadable): AsyncGenerator<Source> {
  for (const item of items.toSorted((a, b) => a.order.localeCompare(b.order, "en", { numeric: true }))) {
    let source: Source | undefined;
    try {
      source = await item.open();
      yield source;
    } catch (error) {
      report(item.path, error);
    } finally {
      source?.close();
    }
  }
}

function targetOf(path: string): Target {
  const dataDir = isSetAsideFolder(path) ? join(path, "..") : path;
  // The directory may have lost everything else.
  if (existsSync(join(dataDir, setAsideFolder))) return { kind: "data directory", path: dataDir, dataDir };
  const target = targetAt(isDataDirectory(dataDir) ? dataDir : path);
  if (target.kind === "data directory" || target.kind === "database" || liesInSetAside(path)) return target;
  throw new TargetError(
    `--set-aside needs a data directory, its folder ${setAsideFolder}, or its node.db; ${path} is none of these.`,
  );
}

function foldersIn(dataDir: string): string[] {
  const dir = join(dataDir, setAsideFolder);
  const entries = existsSync(dir) ? readdirSync(dir, { withFileTypes: true }) : [];
  return entries
    .filter((entry) => !entry.isFile() && !tornTail.test(entry.name))
    .map(({ name }) => join(dir, name));
}

interface DatabasePlace {
  readonly database: QuietDatabase["database"];
  readonly path: string;
  /** Its path from the data directory. */
  readonly name: string;
  readonly report: ReportUnreadable;
}

function tableItems({ database, path: file, name, report }: DatabasePlace): Item[] {
  return setAsidePrefixes(database).map((prefix) => {
    const path = join(file, prefix + logTable);
    const open = (): Source =>
      tolerantSource(path, withFilesIn(logInTables(path, database, prefix), `${name}/${prefix}`), [], report);
    return { path, order: orderOf(prefix, "table"), open };
  });
}

/** The database does not record when a snapshot was set aside, so the time at which it was taken counts. */
function snapshotItems({ database, path, name, report }: DatabasePlace): Item[] {
  return snapshotsInTables(database, name, "set aside").map((snapshot) => {
    const at = reporting(snapshot.file, report, () => takenAt(snapshot)) ?? 0;
    const order = orderOf(new Date(at).toISOString(), "snapshot");
    return { path, order, open: () => tolerantSource(path, null, [snapshot], report) };
  });
}

function takenAt(snapshot: ReadableSnapshot): number {
  const [first] = snapshot.records();
  return first?.at ?? 0;
}
