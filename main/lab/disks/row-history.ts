/**
 * An index of a log by row: the values that each row had at each position. An answer costs one search of a B-tree for
 * each row in it. The index lies in a temporary database, which SQLite moves to the disk when it grows, and deletes.
 *
 * A record has the whole value of its row. So a gap in the log hides a row only up to its next record.
 */
import Database from "better-sqlite3";
import type { CommandParams } from "../../../shared/contract/contract.ts";
import {
  type DataChange,
  type FoundRecord,
  isSameRow,
  type ReplayedLog,
  type RowName,
  stepMsMax,
  type StoredValue,
  strongScope,
} from "../../../shared/contract/log-contents.ts";
import type { RecordView } from "../../../shared/contract/storage.ts";
import type { Position } from "../../../shared/node/tables/types.ts";

/** Nobody else reads it, so its one transaction never ends. The rows of the snapshot have no file. */
const schema = `
PRAGMA cache_size = -65536;
CREATE TABLE names (key TEXT, scope TEXT, PRIMARY KEY (key, scope)) WITHOUT ROWID;
CREATE TABLE changes (
  key TEXT, scope TEXT, position INTEGER, ordinal INTEGER, stored TEXT,
  file TEXT, offset INTEGER, counter INTEGER, at REAL,
  PRIMARY KEY (key, scope, position, ordinal)
) WITHOUT ROWID;
BEGIN;
`;

/** An ordinal behind all records of a transaction. The snapshot's rows have it. */
const behindAll = 2 ** 32;
const othersAtOnce = 50;
const spanLength = 1_000;
const recentNamesMax = 50_000;

/** A stretch of the log, with the lowest and the highest clock entry of the node in it. */
interface Span {
  readonly first: Position;
  lowest: number;
  highest: number;
}

type Place = NonNullable<FoundRecord["place"]>;

/** A strong key and an eventual key of the same name are two keys. */
const ofKey = `FROM changes WHERE key = :key AND (scope = '${strongScope}') = (:scope = '${strongScope}')
  AND position >= :first AND file IS NOT NULL`;

function prepare(database: Database.Database) {
  database.exec(schema);
  return {
    name: database.prepare("INSERT OR IGNORE INTO names VALUES (?, ?)"),
    change: database.prepare("INSERT OR REPLACE INTO changes VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)"),
    has: database.prepare("SELECT 1 FROM names WHERE key = ? AND scope = ?"),
    names: database.prepare<unknown[], RowName>(
      "SELECT key, scope FROM names WHERE (key, scope) > (?, ?) ORDER BY key, scope LIMIT ?",
    ),
    upTo: database.prepare<unknown[], { position: Position; stored: string }>(
      `SELECT position, stored FROM changes WHERE key = ? AND scope = ? AND (position, ordinal) <= (?, ?)
       ORDER BY position DESC, ordinal DESC LIMIT 1`,
    ),
    newest: database.prepare<unknown[], Place>(
      `SELECT file, offset, ordinal FROM changes WHERE key = ? AND scope = ? AND position >= ? AND file IS NOT NULL
       ORDER BY position DESC, ordinal DESC LIMIT 1`,
    ),
    listed: database.prepare<unknown[], Place>(
      `SELECT file, offset, ordinal ${ofKey} ORDER BY position DESC, ordinal DESC LIMIT :limit`,
    ),
    counted: database.prepare<unknown[], { count: number }>(`SELECT count(*) AS count ${ofKey}`),
    // A record is written a little after its step. Its clock entry alone is not enough, because a clock can be lost.
    until: database.prepare<unknown[], Place>(
      `SELECT file, offset, ordinal FROM changes
       WHERE position >= :first AND file IS NOT NULL
         AND (at < :at - 1 OR (counter <= :counter AND at < :at + ${stepMsMax}))
       ORDER BY position DESC, ordinal DESC LIMIT 1`,
    ),
    ofStep: database.prepare<unknown[], Place>(
      `SELECT file, offset, ordinal FROM changes
       WHERE key = :key AND scope IN (SELECT scope FROM names WHERE key = :key) AND position BETWEEN :first AND :last
         AND counter BETWEEN :from AND :to AND abs(at - :at) < ${stepMsMax}
         AND coalesce(stored ->> '$[0].version' = :version, TRUE)
       ORDER BY counter, scope, position, ordinal LIMIT 1`,
    ),
  };
}

export class RowHistory {
  /** The number of records and snapshot rows that were added. */
  added = 0;
  /** The log has dropped the records before this position. */
  first: Position = 1;
  readonly #database = new Database("");
  readonly #sql = prepare(this.#database);
  readonly #node: string;
  readonly #gaps: { readonly from: Position; readonly to: Position }[] = [];
  /** They narrow the search for a step, at far less cost than a second B-tree. */
  readonly #spans: Span[] = [];
  /** The scope of some keys that are in `names`. It saves a statement for most records. */
  readonly #recentNames = new Map<string, string>();
  #newest: RecordView | null = null;
  #snapshot: Position = 0;
  #names = 0;

  constructor(node: string) {
    this.#node = node;
  }

  /** The record that was added last. */
  get newest(): RecordView | null {
    return this.#newest;
  }

  get last(): Position {
    return Math.max(this.#newest?.position ?? this.first - 1, this.#snapshot);
  }

  addSnapshotRow(position: Position, { key, scope, values }: DataChange): void {
    this.added += 1;
    this.#addName(key, scope);
    this.#sql.change.run(key, scope, position, behindAll, JSON.stringify(values), null, null, null, null);
  }

  /** All rows of the snapshot were added, so any other row was absent at its position. */
  completeSnapshot(position: Position): void {
    this.#snapshot = position;
  }

  /** Takes the records of sound transactions, in the order of the log. */
  addRecord(record: RecordView): void {
    const { position, ordinal, file, offset, clock, at, meaning } = record;
    const expected = (this.#newest?.position ?? 0) + 1;
    if (position > expected) this.#gaps.push({ from: expected, to: position - 1 });
    this.#newest = record;
    this.added += 1;
    if (meaning?.kind !== "data") return;
    const { key, scope, values } = meaning;
    const counter = clock[this.#node] ?? 0;
    this.#addToSpan(position, counter);
    this.#addName(key, scope);
    this.#sql.change.run(key, scope, position, ordinal, JSON.stringify(values), file, offset, counter, at);
  }

  replay({
    position = this.last,
    rows = [],
    changes = [],
    othersAfter,
  }: CommandParams<"node.replay">): ReplayedLog {
    const replayed = ({ key, scope }: RowName) => ({
      key,
      scope,
      atPosition: this.#valuesOf({ key, scope }, position),
      atEnd: this.#valuesOf({ key, scope }, this.last),
    });
    const listed =
      othersAfter === undefined
        ? []
        : this.#sql.names.all(othersAfter.key, othersAfter.scope, rows.length + othersAtOnce + 1);
    const others = listed.filter((name) => !rows.some((row) => isSameRow(row, name)));
    const known = rows.filter(({ key, scope }) => this.#sql.has.get(key, scope) !== undefined);
    return {
      kind: "replayed",
      last: this.last,
      rows: rows.map(replayed),
      before: changes.map((change) => this.#valuesOf(change, change.position, change.ordinal - 1)),
      otherCount: this.#names - new Set(known.map(({ key, scope }) => `${scope}\n${key}`)).size,
      others: others.slice(0, othersAtOnce).map(replayed),
      hasMore: others.length > othersAtOnce,
    };
  }

  find({ key, scope = "", step, until, limit }: CommandParams<"node.findRecord">): FoundRecord {
    if (until !== undefined)
      return { kind: "found", place: this.#sql.until.get({ ...until, first: this.first }) ?? null };
    const place =
      step === undefined ? this.#sql.newest.get(key, scope, this.first) : this.#placeOfStep(key, step);
    if (limit === undefined) return { kind: "found", place: place ?? null };
    const wanted = { key, scope, first: this.first };
    const places = this.#sql.listed.all({ ...wanted, limit }).toReversed();
    return { kind: "found", place: place ?? null, places, count: this.#sql.counted.get(wanted)!.count };
  }

  close(): void {
    this.#database.close();
  }

  #addName(key: string, scope: string): void {
    if (this.#recentNames.get(key) === scope) return;
    if (this.#recentNames.size === recentNamesMax) this.#recentNames.clear();
    this.#recentNames.set(key, scope);
    this.#names += this.#sql.name.run(key, scope).changes;
  }

  #addToSpan(position: Position, counter: number): void {
    const span = this.#spans.at(-1);
    if (span === undefined || position >= span.first + spanLength)
      this.#spans.push({ first: position, lowest: counter, highest: counter });
    else if (counter > span.highest) span.highest = counter;
    else if (counter < span.lowest) span.lowest = counter;
  }

  #placeOfStep(key: string, step: NonNullable<CommandParams<"node.findRecord">["step"]>): Place | undefined {
    const wanted = { ...step, key, version: step.version ?? null };
    return this.#spans
      .values()
      .filter(({ lowest, highest }) => lowest <= step.to && highest >= step.from)
      .map(({ first }) =>
        this.#sql.ofStep.get({ ...wanted, first: Math.max(first, this.first), last: first + spanLength - 1 }),
      )
      .find((place) => place !== undefined);
  }

  /** Null when a record that cannot be read may have changed the row. */
  #valuesOf({ key, scope }: RowName, position: Position, ordinal = behindAll): StoredValue[] | null {
    const change = this.#sql.upTo.get(key, scope, position, ordinal);
    const whole = ordinal === behindAll ? position : position - 1;
    const knownAt = Math.max(change?.position ?? 0, this.#snapshot <= whole ? this.#snapshot : 0);
    const unread = { from: (this.#newest?.position ?? 0) + 1, to: Infinity };
    const isHidden = [...this.#gaps, unread].some(
      ({ from, to }) => Math.max(from, knownAt + 1) <= Math.min(to, position),
    );
    if (isHidden) return null;
    return change?.position === knownAt ? (JSON.parse(change.stored) as StoredValue[]) : [];
  }
}
