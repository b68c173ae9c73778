/** Reads the rows of a log in SQLite, one page at a time, and checks whether each is what was written. */
import type { Committed, Position, SchemaVersions } from "../../../shared/node/tables/types.ts";
import { damageIn, type FoundDamage } from "./damage.ts";
import { positionAt, RecordReader, seedAt } from "./record-read.ts";
import { type LogRow, type LogStatements, logTable } from "./sqlite-tables.ts";
import { compacted, VersionHistory } from "./log-state.ts";
import { LogError } from "./transaction-log.ts";
import { Walk } from "./walk.ts";

const pageRows = 128;

/** Returns the number of records when the row holds exactly the records of its transaction; 0 when it is damaged. */
export function recordsIn({ position, records }: LogRow, salt: number): number {
  const walk = new Walk(records, salt, 0, position - 1);
  if (walk.step() !== "transaction" || walk.position !== position || walk.next !== records.length) return 0;
  return walk.records;
}

/** Rows after a position. A stretch that SQLite cannot read becomes one row without bytes. */
export function* rowsAfter(statements: LogStatements, after: Position): Generator<LogRow> {
  let position = after;
  for (;;) {
    const { rows, isLast } = pageAfter(statements, position);
    yield* rows;
    if (isLast || rows.length === 0) return;
    const { position: from, through = from } = rows.at(-1)!;
    // No log gets that far: the number itself is damaged, and nothing can be counted on from there.
    if (!Number.isSafeInteger(through)) return;
    position = through;
  }
}

interface RowsPage {
  readonly rows: readonly LogRow[];
  /** Nothing after these rows can be read. */
  readonly isLast: boolean;
}

function pageAfter(statements: LogStatements, after: Position): RowsPage {
  const page = readable(() => statements.page.all(after, pageRows));
  return page === unreadable ? rowByRow(statements, after) : { rows: page, isLast: false };
}

const unreadableRows = (position: Position) => ({ position, records: Buffer.alloc(0) });

/** Reads the rows one by one, because the damaged page may hold only some of them. */
function rowByRow(statements: LogStatements, after: Position): RowsPage {
  const rows: LogRow[] = [];
  let from = after + 1;
  while (rows.length < pageRows) {
    const row = readable(() => statements.from.get(from));
    if (row === undefined) return { rows, isLast: true };
    if (row === unreadable) {
      const through = endOfUnreadable(statements, from);
      rows.push(through === null ? unreadableRows(from) : { ...unreadableRows(from), through });
      if (through === null) return { rows, isLast: true };
      from = through + 1;
      continue;
    }
    rows.push(row);
    if (!Number.isSafeInteger(row.position)) break;
    from = row.position + 1;
  }
  return { rows, isLast: false };
}

/**
 * How far to search after the first unreadable row when nobody knows where the rows end: more rows than one page of
 * pages holds.
 */
const searched = 2 ** 16;
/** One step of the search is at most 1/1024 of the distance covered, so a sound run shorter than that may be skipped. */
const finest = 1_024;

/**
 * Finds the last position of a stretch that cannot be read. Returns null when nothing after it can be read either: then
 * the first unreadable row stands for all of them, so that a log that has lost its end is never mistaken for a shorter
 * one.
 *
 * It searches row by row at first. The number of the newest row may be damaged too and suggest any length. So the steps
 * grow with the distance covered, and some ten thousand steps reach any number.
 */
function endOfUnreadable(statements: LogStatements, from: Position): Position | null {
  const isUnreadable = (position: Position) => readable(() => statements.from.get(position)) === unreadable;
  const newest = readable(() => statements.last.get()!.last ?? 0);
  const end = newest === unreadable ? from + searched : Math.min(newest, Number.MAX_SAFE_INTEGER);
  if (from > end) return null;
  let bad = from;
  let good: Position;
  for (;;) {
    if (bad >= end) return newest === unreadable ? null : bad;
    good = Math.min(end, bad + Math.max(1, Math.floor((bad - from) / finest)));
    if (!isUnreadable(good)) break;
    bad = good;
  }
  while (good - bad > 1) {
    const middle = Math.floor((bad + good) / 2);
    if (isUnreadable(middle)) bad = middle;
    else good = middle;
  }
  return bad;
}

export const unreadable = Symbol("unreadable");

/** Returns what `read` returns, or `unreadable` when the database is damaged there. */
export function readable<Result>(read: () => Result): Result | typeof unreadable {
  try {
    return read();
  } catch (error) {
    if (((error as { code?: string }).code ?? "").startsWith("SQLITE_CORRUPT")) return unreadable;
    throw error;
  }
}

export function holdsVersions(after: Position, records: Buffer, salt: number): boolean {
  const walk = new Walk(records, salt, 0, 0);
  return walk.step() === "versions" && walk.next === records.length && positionAt(records, 0) === after;
}

/** The versions that the log recorded. Damaged records are skipped and reported. */
export function versionsOf(
  statements: LogStatements,
  salt: number,
): { history: VersionHistory; damaged: Position[] } {
  const history = new VersionHistory();
  const damaged: Position[] = [];
  const reader = new RecordReader();
  const rows = readable(() => statements.versions.all());
  if (rows === unreadable) return { history, damaged: [0] };
  for (const { after, records } of rows) {
    if (holdsVersions(after, records, salt)) history.add(after, reader.versions(records, 0));
    else damaged.push(after);
  }
  return { history, damaged };
}

export interface RowsRead {
  readonly damage: readonly FoundDamage[];
  readonly records: number;
  readonly bytes: number;
  readonly last: Position;
}

/** Checks every row after a position, and yields the sound ones. `first` is the position at which the table begins. */
export function* checkRows(
  statements: LogStatements,
  salt: number,
  first: Position,
  after: Position,
): Generator<LogRow, RowsRead> {
  const damage: FoundDamage[] = [];
  const newest = readable(() => statements.last.get()!.last ?? first - 1);
  let last = Math.max(first - 1, newest === unreadable ? after : Math.min(after, newest));
  let expected = last + 1;
  let records = 0;
  let bytes = 0;
  for (const row of rowsAfter(statements, last)) {
    bytes += row.records.length;
    const count = recordsIn(row, salt);
    if (count > 0) for (const found of damage) found.before ??= row.position;
    if (row.position !== expected) damage.push(gap(expected, row.position, last, count > 0));
    expected = (row.through ?? row.position) + 1;
    records += count;
    if (count === 0) {
      damage.push(corruptRow(row, last));
      continue;
    }
    last = row.position;
    if (last > after) yield row;
  }
  return { damage, records, bytes, last };
}

function gap(from: Position, to: Position, after: Position, isSound: boolean): FoundDamage {
  const message = `Rows ${from} to ${to - 1} of ${logTable} are missing between others.`;
  return damageIn(logTable, "gap", after, message, { offset: from, before: isSound ? to : null });
}

function corruptRow({ position, records, through = position }: LogRow, after: Position): FoundDamage {
  const isStale = seedAt(records, 0, records.length) !== null;
  return {
    kind: isStale ? "stale" : "corrupt",
    file: logTable,
    offset: position,
    length: records.length,
    after,
    before: null,
    message: isStale
      ? `Row ${position} of ${logTable} holds a transaction that was written for another place.`
      : through > position
        ? `Rows ${position} to ${through} of ${logTable} cannot be read.`
        : `Row ${position} of ${logTable} is not what was written.`,
  };
}

/** The sound transactions after a position, damage between them skipped. */
export function* soundRows(statements: LogStatements, salt: number, after: Position): Generator<Committed> {
  const reader = new RecordReader();
  const { history } = versionsOf(statements, salt);
  for (const row of rowsAfter(statements, after)) {
    if (recordsIn(row, salt) > 0) yield decode(reader, row, history.of(row.position));
  }
}

export const decode = (reader: RecordReader, { records }: LogRow, versions: SchemaVersions | null) =>
  reader.transaction(records, 0, records.length, versions);

/**
 * Yields each transaction after a position, up to the one that is the last when it is reached. Throws LogError
 * "damaged" at a damaged transaction, and "compacted" at one that was dropped in the meantime.
 */
export function* readRows(
  statements: LogStatements,
  salt: number,
  after: Position,
  log: { readonly first: Position; readonly last: Position },
): Generator<Committed> {
  const reader = new RecordReader();
  const { history } = versionsOf(statements, salt);
  let position = after;
  for (const row of rowsAfter(statements, after)) {
    if (position >= log.last) return;
    if (row.position !== position + 1 || recordsIn(row, salt) === 0) break;
    position += 1;
    yield decode(reader, row, history.of(position));
    if (position === log.last) return;
  }
  if (position >= log.last) return;
  const missing = position + 1;
  if (missing < log.first) throw compacted(position, log.first);
  const wrong = corruptRow(unreadableRows(missing), position);
  throw new LogError(
    "damaged",
    `${wrong.message} Restart the node: it then recovers as its --recovery option says.`,
    [wrong],
  );
}
