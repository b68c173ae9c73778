/** The parts of a storage view that a running node and the lab both read from the node's files. */
import { existsSync, readdirSync, statSync } from "node:fs";
import { join, relative, sep } from "node:path";
import type { StorageView } from "../../shared/contract/storage.ts";
import { setAsideFolder } from "./set-aside.ts";
import type { SnapshotStore } from "./snapshots/snapshot-store.ts";

/** The sound snapshots, newest first, then the damaged ones. */
export const snapshotViews = (store: SnapshotStore): StorageView["snapshots"] => [
  ...store.list().map(({ name, position, at, bytes, rows, clock }) => ({
    name,
    position,
    at,
    bytes,
    rows,
    clock,
    problem: null,
  })),
  ...store
    .damaged()
    .map(({ name, message }) => ({ name, position: 0, at: 0, bytes: 0, rows: 0, problem: message })),
];

/** Files below `set-aside`, newest first. */
export function filesSetAside(dataDir: string): StorageView["setAside"] {
  const root = join(dataDir, setAsideFolder);
  if (!existsSync(root)) return [];
  return readdirSync(root, { recursive: true, encoding: "utf8" })
    .flatMap((name) => {
      const path = join(root, name);
      const found = statSync(path, { throwIfNoEntry: false });
      const file = relative(dataDir, path).replaceAll(sep, "/");
      return found?.isFile() ? [{ file, bytes: found.size, at: found.mtimeMs }] : [];
    })
    .toSorted((a, b) => b.at - a.at);
}
