/**
 * A session is one SQLite file: every event of every lane, in the order in which the lab learned of it. Anyone can read
 * it with sqlite3.
 *
 * While it is recorded, the file is in WAL mode, so that a batch needs no fsync and a crash of the lab loses at most
 * the batch being collected. At the end the log is moved into the file, which then gets a checksum. This class moves
 * the log, and not SQLite by itself, because only this class checks first whether the file is still ours
 * (./file-watch.ts).
 *
 * Events of earlier releases are upgraded as they are read (shared/trace/upgrade.ts). Their rows stay as they are.
 *
 * Guarantee: `id` runs 1, 2, 3 … without gaps, in the order of recording.
 */
import { closeSync, existsSync, openSync, rmSync, truncateSync } from "node:fs";
import { randomBytes } from "node:crypto";
import Database from "better-sqlite3";
import { emptyDeck } from "../../shared/contract/added-slides.ts";
import {
  type Annotations,
  noAnnotations,
  parseAnnotations,
  problemOfNotes,
  withDeck,
} from "../../shared/contract/annotations.ts";
import { LabError } from "../../shared/contract/errors.ts";
import { parseSource, type Source } from "../../shared/contract/source.ts";
import type { SessionInfo } from "../../shared/contract/state.ts";
import {
  noStoredDeck,
  parseDeck,
  type StoredDeck,
  storedTextOf,
} from "../../shared/contract/stored-slides.ts";
import { type RecordedEvent, type TraceEvent, traceVersion, labLane } from "../../shared/events/event.ts";
import type { SessionIndex } from "../../shared/trace/state/session-index.ts";
import { type Upgrade, upgradeOf } from "../../shared/trace/upgrade.ts";
import { rename } from "../files/rename.ts";
import { disposable } from "../files/with-file.ts";
import { loadSqlite } from "../storage/sqlite-binary.ts";
import { endNotes, endOf, openEnd, type SessionEnd } from "./end.ts";
import { type Loss, FileWatch } from "./file-watch.ts";
import {
  assertSqlite,
  badSession,
  type CheckProgress,
  columns,
  validateSessionFile,
  validateRows,
  readMeta,
  type SessionMeta,
} from "./validate.ts";
import { isChecksumValid, writeChecksum } from "./checksum.ts";

export type { SessionMeta };

const schema = `
  CREATE TABLE meta (key TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID;
  CREATE TABLE events (
    id INTEGER PRIMARY KEY,
    node TEXT NOT NULL,
    life INTEGER NOT NULL,
    seq INTEGER NOT NULL,
    at REAL NOT NULL,
    type TEXT NOT NULL,
    op TEXT NOT NULL,
    name TEXT NOT NULL,
    clock TEXT,
    message TEXT,
    peer TEXT,
    key TEXT,
    request TEXT,
    detail TEXT,
    UNIQUE (node, life, seq)
  );
`;

interface Row {
  id: number;
  node: string;
  life: number;
  seq: number;
  at: number;
  type: string;
  op: string;
  name: string;
  clock: string | null;
  message: string | null;
  peer: string | null;
  key: string | null;
  request: string | null;
  detail: string | null;
}

/** What `rewriteTo` changes. */
interface Rewriting {
  readonly last: number;
  /** Gets the share that is done. */
  readonly pause: (share: number) => Promise<void>;
  /** The new text of a key of the table `meta`, or null to leave it out. */
  readonly meta: (key: string, stored: string) => string | null;
  /** Only events with such a name are parsed, and passed to `event`. Only their detail can change. */
  readonly concerns: (name: string) => boolean;
  readonly event: (event: RecordedEvent) => RecordedEvent;
}

/** Files that belong to a session that was not closed. */
export const companions = ["-wal", "-shm"];
/** Readable only by the user who recorded it, because it holds every key and value of the cluster. */
const ownMode = 0o600;
/** About this many events collect in the write-ahead log before they are moved into the file. */
const walEventsMax = 5_000;
/** Each move waits for the disk twice, so a flood of events must not cause one after the other. */
const checkpointGapMs = 500;
/** One statement for so many rows takes a third less time than one for each. */
const rowsAtOnce = 20;
/** A lab goes on with its other work after so many rows of an export. */
const rewrittenAtOnce = 2_000;
/** How long a reader waits while somebody else writes. */
const busyMs = 5_000;

export class SessionFile {
  readonly path: string;
  readonly meta: SessionMeta;
  /** Why nothing can be written at the moment, although this session is being recorded. */
  trouble: string | null = null;
  /** Grows with the session while a lab records it. */
  index: SessionIndex | null = null;
  /** False when a check has found that the file is not as it was closed. */
  isChecksumValid = true;
  /** True while a file from elsewhere is read before its check has ended. Then `page` checks the rows that it reads. */
  isUnchecked = false;
  readonly #db: Database.Database;
  readonly #insert: Database.Statement;
  readonly #insertMany: Database.Statement;
  readonly #page: Database.Statement<[number, number], Row>;
  readonly #events: Database.Statement<[string], Row>;
  /** Null unless the session is being recorded here. */
  #watch: FileWatch | null = null;
  #end: SessionEnd = "closed";
  /** True when the checksum was removed for a change. It is written again when the file is closed. */
  #needsChecksum = false;
  #last: number;
  /** The slides as they were last read. */
  #parsed: { readonly text: string; readonly stored: StoredDeck } | null = null;
  #upgrade: Upgrade = this.#newUpgrade();
  #walEvents = 0;
  #checkpointedAt = Number.NEGATIVE_INFINITY;

  private constructor(path: string, db: Database.Database, meta: SessionMeta) {
    this.path = path;
    this.meta = meta;
    this.#db = db;
    const row = `(${columns.map(() => "?").join(", ")})`;
    this.#insert = db.prepare(`INSERT INTO events VALUES ${row}`);
    // A failure rolls the whole batch back, so the statement needs no journal of its own.
    this.#insertMany = db.prepare(
      `INSERT OR FAIL INTO events VALUES ${Array(rowsAtOnce).fill(row).join(", ")}`,
    );
    this.#page = db.prepare("SELECT * FROM events WHERE id > ? ORDER BY id LIMIT ?");
    this.#events = db.prepare(
      "SELECT events.* FROM json_each(?) AS ids CROSS JOIN events ON events.id = ids.value",
    );
    this.#last = db.prepare("SELECT coalesce(max(id), 0) FROM events").pluck().get() as number;
  }

  /** Makes a new, empty session that is ready for recording. There must be no file with this name. */
  static create(path: string, meta: SessionMeta, source: Source | null = null): SessionFile {
    closeSync(openSync(path, "wx", ownMode));
    return SessionFile.#record(path, (db) => {
      db.exec(schema);
      writeMeta(db, { version: String(traceVersion), ...meta, createdAt: String(meta.createdAt) });
      if (source !== null) writeMeta(db, { source: JSON.stringify(source) });
      return meta;
    });
  }

  /** Continues a complete session that nobody else has open. */
  static resume(path: string): SessionFile {
    return SessionFile.#record(path, (db) => readMeta(path, db));
  }

  /** If it fails, on a full disk for example, no file remains. */
  static #record(path: string, prepare: (db: Database.Database) => SessionMeta): SessionFile {
    let db: Database.Database | undefined;
    try {
      db = new Database(path);
      db.pragma("journal_mode = WAL");
      db.pragma("synchronous = NORMAL");
      db.pragma("wal_autocheckpoint = 0");
      db.pragma("user_version = 0");
      const file = new SessionFile(path, db, prepare(db));
      writeMeta(db, { end: openEnd(path) });
      // Everything that the file says about itself is in the main file from the start, so that a copy of that file
      // alone has it too.
      db.pragma("wal_checkpoint(TRUNCATE)");
      file.#end = "recording";
      file.#watch = new FileWatch(path, () => holdsSession(path, file.meta.id));
      return file;
    } catch (error) {
      db?.close();
      for (const companion of ["", ...companions]) rmSync(path + companion, { force: true });
      throw error;
    }
  }

  /**
   * Opens a recorded session. With `check`, the whole file is checked first. Throws LabError that says what is wrong.
   * `wasChecked` is asked if the checksum shows no change. If it says yes, the rows are not checked again.
   */
  static open(
    path: string,
    check: boolean,
    wasChecked?: (file: SessionFile) => boolean,
    onProgress?: CheckProgress,
  ): SessionFile {
    assertSqlite(path);
    loadSqlite();
    let db: Database.Database | undefined;
    try {
      const isSound =
        !check || isChecksumValid(path, (share) => onProgress?.({ words: "Verifying the checksum", share }));
      db = new Database(path, { fileMustExist: true, timeout: busyMs });
      db.pragma("trusted_schema = OFF");
      const { end, ...meta } = readMeta(path, db);
      const file = new SessionFile(path, db, meta);
      const isKnown =
        isSound && wasChecked?.(file) === true && db.pragma("user_version", { simple: true }) !== 0;
      if (check && !isKnown) validateSessionFile(path, db, onProgress);
      file.isChecksumValid = isSound;
      file.#end = endOf(path, end, () => !file.#checkpointAll());
      return file;
    } catch (error) {
      db?.close();
      if (error instanceof LabError) throw error;
      throw badSession(path, "it is damaged or cut short");
    }
  }

  /** How the recording in a file ended; null when it cannot be opened. */
  static endAt(path: string): SessionEnd | null {
    try {
      const file = SessionFile.open(path, false);
      file.close();
      return file.end;
    } catch {
      return null;
    }
  }

  get last(): number {
    return this.#last;
  }

  get end(): SessionEnd {
    return this.#end;
  }

  /** Says in sentences why this may not be everything, or not as it was recorded; null when there is nothing to say. */
  get note(): string | null {
    // The lab asks often about the session that it records, whose slides and notes it has written itself.
    if (this.#watch !== null) return this.noteOnEvents;
    const [{ problem, isLater }, ofNotes] = [this.storedDeck, this.problemOfNotes];
    const sentences = [
      this.noteOnEvents ?? [],
      problem === null ? [] : [problem, ...(isLater ? [] : [keptNote("slides", "slides")])],
      ofNotes === null ? [] : [ofNotes, keptNote("notes", "annotations")],
    ];
    return sentences.flat().join(" ") || null;
  }

  /** The note without what it says about the slides and notes. */
  get noteOnEvents(): string | null {
    const notes = [
      this.meta.note,
      this.trouble,
      this.#watch === null ? endNotes[this.#end] : null,
      this.isChecksumValid ? null : checksumNote,
    ].filter((note) => note !== null && note !== undefined);
    return notes.length === 0 ? null : notes.join(" ");
  }

  info(): SessionInfo {
    const pages = this.#db.pragma("page_count", { simple: true }) as number;
    const pageBytes = this.#db.pragma("page_size", { simple: true }) as number;
    const { path, note } = this;
    const { id, name, createdAt } = this.meta;
    const recording = this.#end === "recording" && this.trouble === null;
    const bytes = pages * pageBytes;
    return {
      id,
      name,
      path,
      createdAt,
      events: this.#last,
      bytes,
      recording,
      ...(note !== null && { note }),
      ...(this.isUnchecked && { isUnchecked: true }),
    };
  }

  /** The scenario or sketch that this session was made from. */
  get source(): Source | null {
    return parseSource(this.#db.prepare("SELECT value FROM meta WHERE key = 'source'").pluck().get());
  }

  get annotations(): Annotations {
    const stored = this.#textOf("annotations");
    return withDeck(stored === undefined ? noAnnotations : parseAnnotations(stored), this.storedDeck.deck);
  }

  get problemOfNotes(): string | null {
    const stored = this.#textOf("annotations");
    return stored === undefined ? null : problemOfNotes(stored);
  }

  /** Another program may have written a blob. */
  #textOf(key: AnnotationKey): string | undefined {
    const text = this.#db.prepare("SELECT CAST(value AS TEXT) FROM meta WHERE key = ?").pluck().get(key);
    return typeof text === "string" ? text : undefined;
  }

  get storedDeck(): StoredDeck {
    const text = this.#textOf("slides");
    if (text === undefined) return noStoredDeck;
    if (this.#parsed?.text !== text) this.#parsed = { text, stored: parseDeck(text) };
    return this.#parsed.stored;
  }

  /**
   * Replaces the annotations. The text of damaged slides or notes is first copied to another key. Throws LabError when
   * the file cannot be written.
   */
  annotate({ deck = emptyDeck, ...annotations }: Annotations): void {
    const [slides, before] = [storedTextOf(deck), this.storedDeck];
    const changesSlides = slides !== storedTextOf(before.deck);
    if (changesSlides && before.isLater)
      throw new LabError(
        "refused",
        "A later version of Lightcone has added slides here: use it to change them.",
      );
    try {
      // The text of a removed note would otherwise stay in a free page.
      this.#db.pragma("secure_delete = ON");
      this.#db.transaction(() => {
        if (changesSlides && before.problem !== null) keepDamaged(this.#db, "slides");
        if (this.problemOfNotes !== null) keepDamaged(this.#db, "annotations");
        writeMeta(this.#db, { annotations: JSON.stringify(annotations), ...(changesSlides && { slides }) });
        // A wrong checksum stays, so that a note does not hide damage.
        if (this.isChecksumValid) this.#db.pragma("user_version = 0");
      })();
      this.#needsChecksum = this.isChecksumValid;
    } catch (error) {
      throw new LabError(
        "refused",
        `The change cannot be saved in ${this.path} (${(error as Error).message}): check the file's permissions and the free space on its disk.`,
      );
    }
  }

  /** Writes all events in one transaction, or none of them. Returns them with their ids. */
  append(events: readonly TraceEvent[]): RecordedEvent[] {
    const recorded = events.map((event, index) => {
      const numbered = { id: 0, ...event };
      // An event of another session comes with its id there.
      numbered.id = this.#last + index + 1;
      return numbered;
    });
    this.#db.exec("BEGIN");
    try {
      for (let from = 0; from < recorded.length;) {
        const count = recorded.length - from < rowsAtOnce ? 1 : rowsAtOnce;
        (count === 1 ? this.#insert : this.#insertMany).run(...valuesOf(recorded, from, count));
        from += count;
      }
      this.#db.exec("COMMIT");
    } catch (error) {
      if (this.#db.inTransaction) this.#db.exec("ROLLBACK");
      throw error;
    }
    this.#last += events.length;
    this.#upgrade = this.#newUpgrade();
    this.index?.take(recorded);
    this.#walEvents += events.length;
    if (this.#walEvents >= walEventsMax && performance.now() >= this.#checkpointedAt + checkpointGapMs)
      ignoringDiskErrors(() => this.#checkpoint());
    return recorded;
  }

  /** Events with an id above `after`, in the order of their ids. */
  page(after: number, limit: number): RecordedEvent[] {
    try {
      if (this.isUnchecked && after < this.#last)
        validateRows(this.path, this.#db, after, Math.min(this.#last, after + limit));
      return this.#page.all(after, limit).map(eventOf).map(this.#upgrade);
    } catch (error) {
      if (error instanceof LabError) throw error;
      throw badSession(this.path, `the events after number ${after} are damaged`);
    }
  }

  /** All events, a page at a time. */
  *pages(): Generator<RecordedEvent[]> {
    for (let after = 0; after < this.last;) {
      const page = this.page(after, 10_000);
      yield page;
      after = page.at(-1)?.id ?? this.last;
    }
  }

  /** Events with first ≤ id ≤ last that contain all these words, roughly: some others may be among them. */
  *containing(
    words: readonly string[],
    first: number,
    last: number,
    backward: boolean,
  ): Generator<RecordedEvent> {
    const fields = "node, name, key, peer, request, detail";
    // SQLite ignores the case of ASCII letters only.
    const sought = words.filter((word) => /^[\x20-\x7e]+$/.test(word));
    const conditions = sought.map(() => `AND concat_ws(' ', ${fields}) LIKE ? ESCAPE '~'`).join(" ");
    const order = backward ? "DESC" : "ASC";
    const rows = this.#db
      .prepare<unknown[], Row>(
        `SELECT * FROM events WHERE id BETWEEN ? AND ? ${conditions} ORDER BY id ${order}`,
      )
      .iterate(first, last, ...sought.map((word) => `%${word.replace(/[%_~]/g, "~$&")}%`));
    for (const row of rows) yield this.#upgrade(eventOf(row));
  }

  /** The lab's events that have one of these names and an id above `after`. The index spares it the nodes' events. */
  ofLab(names: readonly string[], after: number): RecordedEvent[] {
    return this.#storedOfLab(names, after).map(this.#upgrade);
  }

  #newUpgrade(): Upgrade {
    return upgradeOf((names) => this.#storedOfLab(names, 0));
  }

  #storedOfLab(names: readonly string[], after: number): RecordedEvent[] {
    try {
      return this.#db
        .prepare<unknown[], Row>(
          "SELECT * FROM events WHERE node = ? AND +id > ? AND name IN (SELECT value FROM json_each(?)) ORDER BY +id",
        )
        .all(labLane, after, JSON.stringify(names))
        .map(eventOf);
    } catch {
      throw badSession(this.path, "some of its events are damaged");
    }
  }

  /** The events with these ids, in that order. One statement reads them all, because each one locks the file anew. */
  events(ids: readonly number[]): RecordedEvent[] {
    try {
      return this.#events.all(JSON.stringify(ids)).map(eventOf).map(this.#upgrade);
    } catch {
      throw badSession(this.path, "some of its events are damaged");
    }
  }

  /** For the session being recorded: what happened to its file; null while it is there and is ours. */
  poll(): Loss | null {
    const loss = this.#watch?.poll() ?? null;
    if (loss === null && this.#watch?.hasLog === false) ignoringDiskErrors(() => this.#restartLog());
    return loss;
  }

  /** Writes a complete copy for the lab's own use, page by page, while recording goes on. */
  copyTo(path: string, meta: SessionMeta): Promise<void> {
    return this.#writeCopy(path, async (unfinished) => {
      await this.#db.backup(unfinished);
      using copy = disposable(new Database(unfinished));
      writeMeta(copy, { id: meta.id, name: meta.name, end: this.#endOfCopy });
      copy.pragma("journal_mode = DELETE");
    });
  }

  /** Writes the rows into a new database. So it has no free pages, in which deleted text could be found. */
  rewriteTo(path: string, rewriting: Rewriting): Promise<void> {
    const { last, pause, meta } = rewriting;
    return this.#writeCopy(path, async (unfinished) => {
      using copy = disposable(new Database(unfinished));
      // Only databases with the same encoding can be attached.
      const encoding = this.#db.pragma("encoding", { simple: true }) as string;
      copy.exec(`PRAGMA encoding = '${encoding}'; PRAGMA journal_mode = MEMORY; ${schema}`);
      const stored = this.#db.prepare<[], [string, string]>("SELECT key, CAST(value AS TEXT) FROM meta");
      const written = {
        ...Object.fromEntries(
          stored
            .raw()
            .all()
            .flatMap(([key, text]) => {
              const rewritten = key === "end" ? null : meta(key, text);
              return rewritten === null ? [] : [[key, rewritten]];
            }),
        ),
        end: this.#endOfCopy,
      };
      for (let after = 0; after < last; after += rewrittenAtOnce) {
        await pause(after / last);
        this.#rewriteRows(unfinished, after, Math.min(last, after + rewrittenAtOnce), rewriting);
      }
      // This commit flushes the rows too.
      copy.transaction(() => writeMeta(copy, written))();
    });
  }

  /** SQLite copies the rows itself. The copy is attached only meanwhile, because pragmas of the recording would act on it too. */
  #rewriteRows(path: string, after: number, last: number, { concerns, event }: Rewriting): void {
    const db = this.#db;
    db.function("concerns", { directOnly: true }, (name) => Number(concerns(name as string)));
    db.function("rewritten", { directOnly: true, varargs: true }, (...values) => {
      const row = Object.fromEntries(
        columns.map((column, index) => [column, values[index]]),
      ) as unknown as Row;
      const before = eventOf(row);
      const changed = event(before);
      return changed === before ? row.detail : JSON.stringify(changed.detail);
    });
    const detail = `iif(detail IS NOT NULL AND concerns(name), rewritten(${columns.join()}), detail)`;
    const values = columns.map((column) => (column === "detail" ? detail : column));
    db.prepare("ATTACH ? AS copy").run(path);
    try {
      db.exec("PRAGMA copy.journal_mode = MEMORY; PRAGMA copy.synchronous = OFF");
      db.prepare(
        `INSERT OR FAIL INTO copy.events SELECT ${values.join()} FROM main.events WHERE id > ? AND id <= ? ORDER BY id`,
      ).run(after, last);
    } finally {
      db.exec("DETACH copy");
    }
  }

  get #endOfCopy(): SessionEnd {
    return this.#end === "recording" ? "closed" : this.#end;
  }

  /** `path` appears completely or not at all, and replaces what was there. */
  async #writeCopy(path: string, write: (unfinished: string) => Promise<void>): Promise<void> {
    const unfinished = `${path}.${randomBytes(4).toString("hex")}.part`;
    try {
      closeSync(openSync(unfinished, "wx", ownMode));
      await write(unfinished);
      if (this.isChecksumValid) writeChecksum(unfinished);
      rename(unfinished, path);
    } finally {
      for (const companion of ["", ...companions]) rmSync(unfinished + companion, { force: true });
    }
  }

  /**
   * Moves the write-ahead log into the file, so that one file remains. If that is not possible, because somebody else
   * has it open or the disk is full, the log stays beside the file, and the two together are just as good.
   */
  close(note?: string): void {
    if (!this.#db.open) return;
    const isRecorded = this.#watch !== null;
    let isWhole = false;
    try {
      if (isRecorded) writeMeta(this.#db, { end: "closed", ...(note !== undefined && { note }) });
      isWhole = this.#checkpointAll();
    } catch (error) {
      if (!(error instanceof Database.SqliteError)) throw error;
    } finally {
      this.#db.close();
    }
    if (isWhole && (isRecorded || (this.#needsChecksum && existsSync(this.path)))) writeChecksum(this.path);
  }

  /**
   * Gives up a recording whose file is not at its path any more. If the file was moved, it is completed first,
   * wherever it is now. If somebody wrote over it, the new contents belong to them, and nothing is moved there from our
   * log.
   */
  abandon(loss: Loss): void {
    const log = `${this.path}-wal`;
    const isOurLog = this.#watch?.hasLog === true;
    try {
      if (loss === "overwritten") truncateSync(log);
      else {
        writeMeta(this.#db, { end: "closed" });
        this.#db.pragma("wal_checkpoint(TRUNCATE)");
      }
    } catch {
      // The disk is full, or the log is gone as well: the file stays as it is.
    }
    this.#db.close();
    if (isOurLog) for (const companion of companions) rmSync(this.path + companion, { force: true });
  }

  /** Writes into the file how its recording ended, so that copies of it say the same. */
  keepEnd(end: SessionEnd): void {
    this.#end = end;
    writeMeta(this.#db, { end });
  }

  /** Moves the log into the file, if the file is still ours. If that is not possible now, it is done later. */
  #checkpoint(): void {
    if (this.poll() !== null) return;
    this.#db.pragma("wal_checkpoint(PASSIVE)");
    this.#checkpointedAt = performance.now();
    this.#walEvents = 0;
  }

  /** Makes the session a single file. Returns false when somebody else has it open. */
  #checkpointAll(): boolean {
    this.#db.pragma("busy_timeout = 0");
    try {
      this.#db.pragma("journal_mode = DELETE");
      return true;
    } catch (error) {
      if (error instanceof Database.SqliteError && error.code.startsWith("SQLITE_BUSY")) return false;
      throw error;
    } finally {
      this.#db.pragma(`busy_timeout = ${busyMs}`);
    }
  }

  /** The log was removed, but not the file: the contents of the log can still be moved into it. */
  #restartLog(): void {
    this.#db.pragma("journal_mode = DELETE");
    this.#db.pragma("journal_mode = WAL");
    writeMeta(this.#db, { end: openEnd(this.path) });
    this.#watch = new FileWatch(this.path, () => holdsSession(this.path, this.meta.id));
  }
}

const checksumNote =
  "It has changed since it was closed: a bit has flipped on the disk, or another program has written to it.";

type AnnotationKey = "slides" | "annotations";

const keptNote = (what: string, key: AnnotationKey): string =>
  `If you change the ${what}, the file keeps their old text under the meta key ${key}-damaged.`;

/** The copy of an earlier damage stays too: the key then gets a number. */
function keepDamaged(db: Database.Database, key: AnnotationKey): void {
  const taken = db.prepare("SELECT 1 FROM meta WHERE key = ?");
  let copy = `${key}-damaged`;
  for (let number = 2; taken.get(copy) !== undefined; number++) copy = `${key}-damaged-${number}`;
  db.prepare("INSERT INTO meta SELECT ?, value FROM meta WHERE key = ?").run(copy, key);
}

function writeMeta(db: Database.Database, meta: Readonly<Record<string, string>>): void {
  const put = db.prepare("INSERT OR REPLACE INTO meta VALUES (?, ?)");
  for (const [key, value] of Object.entries(meta)) put.run(key, value);
}

/** Runs `act`, and ignores errors of the disk: it is retried later, and nothing is lost. */
function ignoringDiskErrors(act: () => void): void {
  try {
    act();
  } catch (error) {
    if (!(error instanceof Database.SqliteError)) throw error;
  }
}

/** Returns false only when the file certainly holds something else. */
function holdsSession(path: string, id: string): boolean {
  let db: Database.Database | undefined;
  try {
    db = new Database(path, { readonly: true });
    return db.prepare<[], string>("SELECT value FROM meta WHERE key = 'id'").pluck().get() === id;
  } catch (error) {
    const code = error instanceof Database.SqliteError ? error.code : "";
    return !["SQLITE_NOTADB", "SQLITE_CORRUPT", "SQLITE_ERROR"].includes(code);
  } finally {
    db?.close();
  }
}

/** The columns of `count` events, one row after the other. */
function valuesOf(events: readonly RecordedEvent[], from: number, count: number): unknown[] {
  const values: unknown[] = [];
  for (let index = from; index < from + count; index++) {
    const { id, node, life, seq, at, type, op, name, clock, message, peer, key, request, detail } =
      events[index]!;
    values.push(id, node, life, seq, at, type, op, name, clock === null ? null : JSON.stringify(clock));
    values.push(message ?? null, peer ?? null, key ?? null, request ?? null);
    values.push(detail === undefined ? null : JSON.stringify(detail));
  }
  return values;
}

function eventOf(row: Row): RecordedEvent {
  return {
    id: row.id,
    node: row.node,
    life: row.life,
    seq: row.seq,
    at: row.at,
    type: row.type,
    op: row.op,
    name: row.name,
    clock: row.clock === null ? null : (JSON.parse(row.clock) as unknown),
    ...(row.message !== null && { message: row.message }),
    ...(row.peer !== null && { peer: row.peer }),
    ...(row.key !== null && { key: row.key }),
    ...(row.request !== null && { request: row.request }),
    ...(row.detail !== null && { detail: JSON.parse(row.detail) as unknown }),
  } as RecordedEvent;
}
