/**
 * The oracle of the disks: every intact acknowledged value that was on any disk before a start is afterwards served,
 * superseded, deleted by a client, or readable in `set-aside/`. Unlike ./judge.ts, it allows no documented loss.
 *
 * It follows the keys with siblings, whose rows have the values as clients wrote them.
 */
import { disposable } from "../../../../main/files/with-file.ts";
import { RealDisk } from "../../../../main/storage/disk/real-disk.ts";
import { FileLogSource } from "../../../../main/storage/log/file-log-source.ts";
import { openNodeDatabaseForReading } from "../../../../main/storage/node-database.ts";
import { SqliteSnapshotStore } from "../../../../main/storage/snapshots/sqlite-snapshot-store.ts";
import type { KeyState } from "../../../../shared/clock/dotted.ts";
import { asNodeId } from "../../../../shared/ids.ts";
import type { Mutation } from "../../../../shared/node/tables/types.ts";
import { inProcess } from "../../../command/in-process.ts";
import type { TestNode } from "../cluster.ts";
import type { Entry } from "./judge.ts";

/** The rows of the newest snapshot, and the sound changes after it. */
function changesOn({ id, dataDir }: TestNode): Mutation[] {
  const opened = openNodeDatabaseForReading(dataDir);
  if (opened === null) return [];
  const owner = { node: asNodeId(id), cluster: "lightcone" };
  using database = disposable(opened);
  const snapshots = new SqliteSnapshotStore({ database, owner, readOnly: true });
  const position = snapshots.list()[0]?.position;
  const logged = new FileLogSource({ disk: new RealDisk(), dataDir, owner }).scan(position ?? 0).sound();
  const rows = position === undefined ? [] : snapshots.open(position).rows();
  return [...rows, ...[...logged].flatMap(({ mutations }) => mutations)];
}

function setAsideOn({ dataDir }: TestNode): { key: string; row: string }[] {
  const { stdout } = inProcess(["inspect", dataDir, "--set-aside", "--module=kv", "--records", "--json"]);
  return stdout
    .split("\n")
    .slice(0, -1)
    .map((line) => JSON.parse(line));
}

export class DiskOracle {
  /** The values that each disk has had, as "key value". */
  readonly #values = new Map<string, Set<string>>();

  read(node: TestNode): void {
    const changes = changesOn(node).filter(
      ({ table, key }) => table === "keys" && key.startsWith("siblings:"),
    );
    const values = this.#values.get(node.id) ?? new Set();
    for (const [key, row] of new Map(changes.map(({ key, row }) => [key, row as KeyState | undefined])))
      for (const { value } of row?.versions ?? []) values.add(`${key} ${value}`);
    this.#values.set(node.id, values);
  }

  /** The test itself has destroyed this disk, or a part of it. */
  forget(id: string): void {
    this.#values.delete(id);
  }

  /** One line if values are gone. `record` must end with a read of every key. */
  findings(record: readonly Entry[], nodes: readonly TestNode[]): string[] {
    const writes = record.filter((entry) => entry.kind === "write");
    const served = new Map(
      record.filter((entry) => entry.kind === "read").map(({ key, values }) => [key, values]),
    );
    const replaced = new Set(
      writes.flatMap(({ key, replaces }) => replaces.map((value) => `${key} ${value}`)),
    );
    const owed = new Set(this.#values.values().flatMap((values) => values)).difference(replaced);
    const unserved = writes.filter(
      ({ key, value, isAcknowledged }) =>
        isAcknowledged && value !== null && owed.has(`${key} ${value}`) && !served.get(key)!.includes(value),
    );
    const setAside = unserved.length === 0 ? [] : nodes.flatMap(setAsideOn);
    const gone = unserved.filter(
      ({ key, value }) => !setAside.some((found) => found.key === key && found.row.includes(`"${value}"`)),
    );
    const [first] = gone;
    return first === undefined
      ? []
      : [`neither served nor set aside: ${gone.length} values, first ${first.value} of ${first.key}.`];
  }
}
