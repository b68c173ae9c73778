/**
 * Shows the records of a log as they lie there, sound or damaged, for commands and windows. Changes nothing, and works
 * while the node runs.
 *
 * A page of a long segment is requested by a place in it, which may only be a guess. Reading begins a little earlier,
 * at the first whole transaction found there; if there is none, at the beginning of the file.
 */
import type Database from "better-sqlite3";
import type { RecordMeaning } from "../../../shared/contract/log-contents.ts";
import type { Mutation } from "../../../shared/node/tables/types.ts";
import type { RecordView } from "../../../shared/contract/storage.ts";
import { truncated } from "../../../shared/text/phrases.ts";
import type { Disk } from "../disk/disk.ts";
import { readWhole } from "../disk/whole-file.ts";
import { saltFound } from "./reading.ts";
import {
  lengthAt,
  ordinalAt,
  positionAt,
  RecordReader,
  seedAt,
  type SharedFields,
  typeAt,
} from "./record-read.ts";
import { recordType, saltOf } from "./record.ts";
import { checkHead } from "./segment-files.ts";
import { headBytes } from "./segment-head.ts";
import { recordsIn, rowsAfter } from "./sqlite-rows.ts";
import { hasLogTables, type LogStatements, logTable, prepareLog } from "./sqlite-tables.ts";
import { headOf } from "./sqlite-scan.ts";
import { Walk } from "./walk.ts";

/** Place of a record. No two records of a file or table have the same. */
export interface RecordPlace {
  readonly offset: number;
  readonly ordinal: number;
}

export interface RecordPage {
  readonly records: readonly RecordView[];
  /** Place from which to request the next page; null at the end. */
  readonly next: RecordPlace | null;
}

/** Reads a row while it is whole: a view has only its beginning. */
export type MeaningOf = (mutation: Mutation) => RecordMeaning;

/** A longer row is truncated, unless the reader asks for another length. */
export const rowLettersMax = 2_000;
/** How far before the requested place reading begins. */
const runUpBytes = 128 * 1024;

const typeNames = Object.fromEntries(Object.entries(recordType).map(([name, type]) => [type, name]));

const isBehind = (view: RecordView, { offset, ordinal }: RecordPlace) =>
  view.offset > offset || (view.offset === offset && view.ordinal > ordinal);

/** The first `limit` of them. */
export function pageOf(records: Iterable<RecordView>, limit: number): RecordPage {
  const page: RecordView[] = [];
  for (const record of records) {
    const last = page.at(-1);
    if (page.length === limit && last !== undefined) {
      return { records: page, next: { offset: last.offset, ordinal: last.ordinal } };
    }
    page.push(record);
  }
  return { records: page, next: null };
}

/**
 * Records of a segment after a place. `file` is the name that they give for it. Throws LogError "foreign" or
 * "newer_format".
 */
export function* segmentRecords(
  disk: Disk,
  path: string,
  file: string,
  after: RecordPlace | null = null,
  meaningOf?: MeaningOf,
  { lettersMax = rowLettersMax }: { readonly lettersMax?: number } = {},
): Generator<RecordView> {
  const bytes = readWhole(disk, path);
  const head = checkHead(bytes, path, null, null);
  const salt = head?.salt ?? saltFound(bytes) ?? 0;
  const start = startBefore(bytes, salt, after?.offset ?? 0);
  const views = new Views(file, meaningOf, lettersMax);
  if (head === null && start === headBytes)
    yield views.damaged(0, headBytes, 0, "The head of the file is damaged.");
  const walk = new Walk(bytes, salt, start, start === headBytes && head !== null ? head.first - 1 : 0);
  for (let step = walk.step(); step !== "end"; step = walk.step()) {
    if (after !== null && walk.next <= after.offset) continue;
    for (const view of step === "unsound" ? [stretchView(views, walk)] : views.of(walk)) {
      if (after === null || isBehind(view, after)) yield view;
    }
  }
}

function stretchView(views: Views, { at, next, position }: Walk): RecordView {
  return views.damaged(at, next - at, position, "Not what was written.");
}

/** Finds an offset, at most `offset`, at which a transaction or another entry of the log begins. */
function startBefore(bytes: Buffer, salt: number, offset: number): number {
  const from = Math.min(offset, bytes.length) - runUpBytes;
  if (from <= headBytes) return headBytes;
  const walk = new Walk(bytes, salt, from, 0);
  for (let step = walk.step(); step !== "end" && walk.at <= offset; step = walk.step()) {
    if (step !== "unsound") return walk.at;
  }
  return headBytes;
}

/**
 * Records of a log in SQLite after a place, whose offset is a position. `prefix` selects a log that was set aside.
 * Throws LogError.
 */
export function* tableRecords(
  database: Database.Database,
  after: RecordPlace | null = null,
  meaningOf?: MeaningOf,
  {
    lettersMax = rowLettersMax,
    prefix = "",
  }: { readonly lettersMax?: number; readonly prefix?: string } = {},
): Generator<RecordView> {
  if (!hasLogTables(database, prefix)) return;
  const statements = prepareLog(database, prefix);
  const salt = headOf(database, null, prefix)?.salt ?? saltInRows(statements);
  const views = new Views(logTable, meaningOf, lettersMax);
  for (const row of rowsAfter(statements, (after?.offset ?? 0) - 1)) {
    const { position, records } = row;
    if (recordsIn(row, salt) === 0) {
      const view = views.damaged(position, records.length, position, "Not what was written.");
      if (after === null || isBehind(view, after)) yield view;
      continue;
    }
    const walk = new Walk(records, salt, 0, position - 1);
    walk.step();
    for (const view of views.of(walk)) {
      const inTable = { ...view, offset: position };
      if (after === null || isBehind(inTable, after)) yield inTable;
    }
  }
}

/** Finds the salt of a table whose head is damaged, from its first whole record. */
function saltInRows(statements: LogStatements): number {
  for (const { records } of rowsAfter(statements, 0)) {
    const seed = seedAt(records, 0, records.length);
    if (seed !== null) return saltOf(seed, 0);
  }
  return 0;
}

/** Turns the records that a walk has found into views. */
class Views {
  readonly #file: string;
  readonly #reader = new RecordReader();
  readonly #meaningOf: MeaningOf | undefined;
  readonly #lettersMax: number;

  constructor(file: string, meaningOf: MeaningOf | undefined, lettersMax: number) {
    this.#lettersMax = lettersMax;
    this.#meaningOf = meaningOf;
    this.#file = file;
  }

  *of({ bytes, at, next }: Walk): Generator<RecordView> {
    const type = typeAt(bytes, at);
    const isWord = type === recordType.versions || type === recordType.seal;
    const shared = isWord ? null : this.#reader.shared(bytes, at);
    for (let record = at; record < next; record += lengthAt(bytes, record)) {
      yield isWord ? this.#word(bytes, record) : this.#mutation(bytes, record, shared!);
    }
  }

  damaged(offset: number, bytes: number, position: number, problem: string): RecordView {
    return { ...emptyRecord, file: this.#file, offset, bytes, position, type: "damaged", problem };
  }

  #word(bytes: Buffer, at: number): RecordView {
    const isVersions = typeAt(bytes, at) === recordType.versions;
    return {
      ...this.#place(bytes, at),
      row: isVersions ? JSON.stringify(this.#reader.versions(bytes, at)) : "",
    };
  }

  #mutation(bytes: Buffer, at: number, { at: time, clock }: SharedFields): RecordView {
    const place = { ...this.#place(bytes, at), clock, at: time };
    if (typeAt(bytes, at) === recordType.empty) return place;
    const mutation = this.#reader.mutation(bytes, at);
    return {
      ...place,
      ...mutationFields(mutation, this.#lettersMax),
      ...(this.#meaningOf && { meaning: this.#meaningOf(mutation) }),
    };
  }

  #place(bytes: Buffer, at: number): RecordView {
    return {
      ...emptyRecord,
      file: this.#file,
      offset: at,
      bytes: lengthAt(bytes, at),
      position: positionAt(bytes, at),
      ordinal: ordinalAt(bytes, at),
      type: typeNames[typeAt(bytes, at)]!,
    };
  }
}

type MutationFields = Pick<
  RecordView,
  "module" | "table" | "key" | "row" | "origin" | "replicas" | "term" | "index"
>;

export const mutationFields = (
  { module, table, key, row, from }: Mutation,
  lettersMax: number,
): MutationFields => ({
  module,
  table,
  key,
  row: row === undefined ? "" : truncated(JSON.stringify(row), lettersMax),
  origin: from?.origin ?? null,
  replicas: [...(from?.replicas ?? [])],
  term: from?.term ?? 0,
  index: from?.index ?? 0,
});

export const emptyRecord: RecordView = {
  file: "",
  offset: 0,
  bytes: 0,
  position: 0,
  ordinal: 0,
  type: "",
  module: "",
  table: "",
  key: "",
  row: "",
  clock: {},
  at: 0,
  origin: null,
  replicas: [],
  term: 0,
  index: 0,
  problem: null,
};
