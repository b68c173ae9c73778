/**
 * Reads one segment from beginning to end: what is sound, and each stretch that is damaged.
 *
 * It is pure: it takes bytes and returns findings, so that a test can flip every bit of a segment.
 */
import type { Committed, Position, SchemaVersions } from "../../../shared/node/tables/types.ts";
import { flagsAt, lengthAt, positionAt, RecordReader, seedAt, typeAt } from "./record-read.ts";
import { flag, recordType, saltOf, startMark } from "./record.ts";
import { headBytes } from "./segment-head.ts";
import { lacksSector } from "./tail.ts";
import { Walk } from "./walk.ts";

/** Bytes that are not what was written. A stretch without bytes means that transactions are missing there. */
export interface Stretch {
  /** Offset after the last whole transaction before the stretch. */
  readonly at: number;
  /** Offset of the next whole transaction, or the end of the data. */
  readonly next: number;
  /** The last whole transaction before the stretch. */
  readonly after: Position;
  /** The first whole transaction after the stretch in the same segment. */
  before: Position | null;
  /** The stretch begins with a whole record that was written for another place. */
  readonly isStale: boolean;
  /** The record that begins the stretch lacks a sector that was never written. */
  readonly lacksSector: boolean;
  /** How far the log was flushed, according to the transactions after the stretch. */
  syncedBehind: Position;
}

export interface Reading {
  readonly stretches: readonly Stretch[];
  readonly transactions: number;
  readonly records: number;
  /** Position of the first transaction; `last` is that of the last one. Null when there is none. */
  readonly first: Position | null;
  readonly last: Position | null;
  /** Offset after the last whole transaction or other entry of the log. */
  readonly end: number;
  /** Offset after the last transaction that a later one reports as flushed. */
  readonly flushed: number;
  /** Offset after the last byte that is not zero. */
  readonly dataEnd: number;
  readonly sealed: boolean;
  readonly versions: SchemaVersions | null;
}

/**
 * `bytes[0]` is the first byte of the file. `after` and `versions` are those with which the segment before it ended.
 */
export function readRecords(
  bytes: Buffer,
  salt: number,
  after: Position,
  versions: SchemaVersions | null,
): Reading {
  return new Findings(new Walk(bytes, salt, headBytes, after), salt, versions);
}

class Findings implements Reading {
  readonly stretches: Stretch[] = [];
  transactions = 0;
  records = 0;
  first: Position | null = null;
  last: Position | null = null;
  end: number;
  flushed: number;
  readonly dataEnd: number;
  sealed = false;
  versions: SchemaVersions | null;
  /** Offset after the newest transaction. */
  #behind: number;

  constructor(walk: Walk, salt: number, versions: SchemaVersions | null) {
    this.versions = versions;
    this.end = walk.next;
    this.flushed = walk.next;
    this.#behind = walk.next;
    this.dataEnd = walk.dataEnd;
    let position = walk.position;
    for (let step = walk.step(); step !== "end"; step = walk.step()) {
      if (step === "unsound") {
        this.#stretch(walk, salt);
        continue;
      }
      if (step === "transaction") this.#transaction(walk, position);
      if (step === "versions") this.versions = new RecordReader().versions(walk.bytes, walk.at);
      this.sealed = step === "seal";
      this.records += walk.records;
      this.end = walk.next;
      position = walk.position;
    }
    let synced = 0;
    for (const stretch of this.stretches.toReversed()) {
      synced = Math.max(synced, stretch.syncedBehind);
      stretch.syncedBehind = synced;
    }
  }

  #stretch(walk: Walk, salt: number): void {
    this.stretches.push({
      at: walk.at,
      next: walk.next,
      after: walk.position,
      before: null,
      isStale: seedAt(walk.bytes, walk.badAt, walk.bytes.length) !== null,
      lacksSector: lacksSector(walk.bytes, walk.badAt, salt),
      syncedBehind: 0,
    });
  }

  #transaction(walk: Walk, before: Position): void {
    const { position } = walk;
    const pending = this.stretches.at(-1);
    if (pending?.before === null) pending.before = position;
    else if (position !== before + 1) this.#gap(walk, before);
    const newest = this.stretches.at(-1);
    if (newest !== undefined) newest.syncedBehind = Math.max(newest.syncedBehind, walk.synced);
    // A flush covers everything written so far, and the first transaction after it reports this for all earlier ones.
    if (walk.synced >= before) this.flushed = this.#behind;
    this.#behind = walk.next;
    this.transactions += 1;
    this.first ??= position;
    this.last = position;
  }

  #gap({ at, position }: Walk, after: Position): void {
    this.stretches.push({
      at,
      next: at,
      after,
      before: position,
      isStale: false,
      lacksSector: false,
      syncedBehind: 0,
    });
  }
}

/**
 * The sound transactions after a position. The bytes were checked before, so they are not checked again. `before` holds
 * the versions with which the segment before it ended.
 */
export function* transactionsIn(
  bytes: Buffer,
  { stretches, end }: Pick<Reading, "stretches" | "end">,
  before: SchemaVersions | null,
  after: Position,
  reader: RecordReader,
): Generator<Committed> {
  let versions = before;
  let nth = 0;
  for (let at = headBytes; at < end;) {
    for (; stretches[nth]?.at === at; nth++) at = stretches[nth]!.next;
    const next = behindLast(bytes, at);
    const type = typeAt(bytes, at);
    if (type === recordType.versions) versions = reader.versions(bytes, at);
    else if (type !== recordType.seal && positionAt(bytes, at) > after) {
      yield reader.transaction(bytes, at, next, versions);
    }
    at = next;
  }
}

/** Offset after the whole transaction, or other entry of the log, that begins at `from`. */
function behindLast(bytes: Buffer, from: number): number {
  let at = from;
  while ((flagsAt(bytes, at) & flag.last) === 0) at += lengthAt(bytes, at);
  return at + lengthAt(bytes, at);
}

/**
 * The stretch with which the unfinished end of the newest segment begins (why: tail.ts). Whole transactions after it
 * belong to that end too, because they were never acknowledged either.
 */
export function tornStretch({ stretches }: Reading): Stretch | null {
  return stretches.find((stretch) => stretch.lacksSector && stretch.syncedBehind <= stretch.after) ?? null;
}

/** Finds the salt of a segment whose head is lost, from the first whole record in it. Null when there is none. */
export function saltFound(bytes: Buffer): number | null {
  for (let at = bytes.indexOf(startMark, headBytes); at >= 0; at = bytes.indexOf(startMark, at + 1)) {
    const seed = seedAt(bytes, at, bytes.length);
    if (seed !== null) return saltOf(seed, at);
  }
  return null;
}
