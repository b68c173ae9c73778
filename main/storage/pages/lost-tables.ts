/**
 * Finds the rows that SQLite cannot reach, because the schema, an index or an inner page of their table is lost.
 *
 * Their leaves are still in the file, as orphans: pages that are neither free nor part of a tree. A page does not name
 * its table, so a row is recognised by the types of its columns, and a row of the log also by its checksum. Log and
 * snapshots check each row again when they are read.
 */
import { decodeHead } from "../log/segment-head.ts";
import { holdsVersions, recordsIn } from "../log/sqlite-rows.ts";
import { headTable, logTable, versionsTable } from "../log/sqlite-tables.ts";
import { BTrees, type Row, type Tree, type Value } from "./b-tree.ts";
import type { DatabasePages } from "./database-pages.ts";

interface LostTable {
  readonly name: string;
  readonly columns: string;
  /** Of two rows with the same key, the first counts. */
  rows(): Iterable<readonly Value[]>;
}

export interface LostTables {
  readonly isSchemaLost: boolean;
  readonly tables: readonly LostTable[];
}

interface Shape extends Omit<LostTable, "rows"> {
  /** The stored types. An INTEGER PRIMARY KEY is stored as null. */
  readonly types: string;
  /** Tells an orphan of this table from that of another with the same types. */
  readonly owns?: (values: readonly Value[]) => boolean;
}

const typeOf = (value: Value): string =>
  value === null ? "null" : Buffer.isBuffer(value) ? "blob" : typeof value;
const hasTypes = ({ values }: Row, types: string): boolean => values.map(typeOf).join(" ") === types;
const columnsOf = ({ rowid, values }: Row): Value[] => values.map((value) => value ?? rowid);

const headShape: Shape = { name: headTable, columns: "head, first", types: "blob number" };

const metaShape: Shape = { name: "meta", columns: "name PRIMARY KEY, value", types: "string string" };

const snapshotShapes: readonly Shape[] = [
  {
    name: "snapshots",
    columns: "id INTEGER PRIMARY KEY, position, state, bytes",
    types: "null number string number",
  },
  {
    name: "snapshot_frames",
    columns: "snapshot, at, frame, PRIMARY KEY (snapshot, at)",
    types: "number number blob",
  },
];

const logShapes = (salt: number): Shape[] => [
  {
    name: logTable,
    columns: "position INTEGER PRIMARY KEY, records",
    types: "null blob",
    owns: ([position, records]) =>
      recordsIn({ position: position as number, records: records as Buffer }, salt) > 0,
  },
  {
    name: versionsTable,
    columns: "after INTEGER PRIMARY KEY, records",
    types: "null blob",
    owns: ([after, records]) => holdsVersions(after as number, records as Buffer, salt),
  },
];

export function findLostTables(pages: DatabasePages): LostTables {
  const reader = new BTrees(pages);
  const trees = treesOf(reader);
  const isSchemaLost = trees.size === 0;
  const known = new Set([...pages.freePages(), ...[...trees.values()].flatMap((tree) => [...tree.pages])]);
  const orphans = Array.from({ length: pages.count }, (_, index) => index + 1).filter(
    (number) => !known.has(number) && reader.isTreePage(number),
  );
  const rowsOf = ({ types }: Shape, numbers: Iterable<number>) =>
    reader
      .rowsIn(numbers)
      .filter((row) => hasTypes(row, types))
      .map(columnsOf);
  const orphansOf = (shape: Shape) => rowsOf(shape, orphans).filter((row) => shape.owns?.(row) ?? true);
  const head = newestHead(rowsOf(headShape, isSchemaLost ? orphans : (trees.get(headTable)?.pages ?? [])));
  const shapes = [metaShape, ...snapshotShapes, ...(head === undefined ? [] : logShapes(head.salt))];
  const isLost = (shape: Shape): boolean =>
    trees.get(`sqlite_autoindex_${shape.name}_1`)?.isWhole === false ||
    ((isSchemaLost || trees.get(shape.name)?.isWhole === false) &&
      orphansOf(shape).some(([key]) => shape !== metaShape || key === "node"));
  const found = shapes.filter(isLost);
  // A log and its snapshots need all their tables, even empty ones.
  const isNeeded = (shape: Shape): boolean =>
    found.includes(shape) || (isSchemaLost && found.length > 0 && shape !== metaShape);
  function* rowsOfTable(shape: Shape): Generator<Value[]> {
    yield* rowsOf(shape, trees.get(shape.name)?.pages ?? []);
    yield* orphansOf(shape);
  }
  const isEndKnown = (tree: Tree | undefined): boolean =>
    tree?.hasEnd === true && reader.rowsIn(tree.pages).every(({ values }) => values.length > 0);
  const tables = shapes.filter(isNeeded).map((shape): LostTable => ({
    ...shape,
    rows: () =>
      shape.name === logTable && !isEndKnown(trees.get(logTable))
        ? withOpenEnd(rowsOfTable(shape), head!.row[1] as number)
        : rowsOfTable(shape),
  }));
  if (isSchemaLost && found.length > 0 && head !== undefined)
    tables.push({ ...headShape, rows: () => [head.row] });
  return { isSchemaLost, tables };
}

/** A row of the schema: type, name, table, root page and SQL. */
const isEntry = ({ values }: Row): boolean => values.length === 5 && typeof values[3] === "number";

/** The trees of the schema, and of each table and index by its name. Empty when the schema cannot be read. */
function treesOf(reader: BTrees): Map<string, Tree> {
  const schema = reader.treeAt(1);
  const rows = [...reader.rowsIn(schema.pages)];
  if (!schema.isWhole || rows.length === 0 || !rows.every(isEntry)) return new Map();
  const stored = rows.filter(({ values }) => values[3] !== 0);
  const trees = stored.map(
    ({ values }) => [values[1] as string, reader.treeAt(values[3] as number)] as const,
  );
  return new Map([["sqlite_schema", schema], ...trees]);
}

/** Logs that were set aside have heads too. Each log begins after all earlier ones. */
function newestHead(rows: Iterable<Value[]>): { row: Value[]; salt: number } | undefined {
  const heads = [...rows].flatMap((row) => {
    const head = decodeHead(row[0] as Buffer);
    return typeof head === "string" ? [] : [{ row, salt: head.salt, first: head.first }];
  });
  return heads.toSorted((a, b) => b.first - a.first)[0];
}

/** Adds an unreadable row after the last one, so that a log that may have lost its end is not taken for a shorter one. */
function* withOpenEnd(rows: Iterable<Value[]>, first: number): Generator<Value[]> {
  let next = first;
  for (const row of rows) {
    next = Math.max(next, (row[0] as number) + 1);
    yield row;
  }
  yield [next, Buffer.alloc(0)];
}
