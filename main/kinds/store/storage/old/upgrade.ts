/**
 * Upgrades node.db from format 1, 2 or 3 to format 4: the rows of its tables become the first snapshot, and the tables
 * are dropped.
 *
 * The snapshot is made durable first. Then one transaction drops the old tables and raises the format. A kill before
 * that transaction leaves the old file, which the next start reads again; a kill after it leaves the new one. So one of
 * the two is always complete.
 */
import { mutationOf } from "../../../../../shared/kinds/store/replica/durable.ts";
import type { SchemaVersions } from "../../../../../shared/node/tables/types.ts";
import {
  dropOldTables,
  newestOldEntry,
  type OldFormat,
  readOldClock,
  readOldRecords,
} from "./old-formats.ts";
import type { DataLayout } from "../../../../storage/data-layout.ts";
import { slicesOf } from "../../../../storage/steps.ts";

/** Rows that the snapshot gets at a time. */
const rowsAtOnce = 1_000;

/** `versions` are those of the rows that the snapshot gets. */
export function upgrader(node: string, versions: SchemaVersions): NonNullable<DataLayout["upgrade"]> {
  return (sql, format, snapshots, finish) => {
    const { database } = sql;
    const { index: position, at } = newestOldEntry(database);
    const clock = readOldClock(database, node) ?? {};
    const writer = snapshots.begin({ position, clock, at, versions, index: position });
    for (const records of slicesOf(readOldRecords(database, format as OldFormat, node), rowsAtOnce))
      writer.add(records.map(mutationOf));
    const { rows } = writer.finish();
    sql.transact(true, () => {
      database.exec(dropOldTables);
      finish();
    });
    return `node.db had format ${format}: its ${rows} rows are now the snapshot at position ${position}.`;
  };
}
