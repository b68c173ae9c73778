/**
 * Reads records back: first it checks whether the bytes at a place are a sound record, then it decodes them.
 *
 * Nothing is taken from unchecked bytes. The order follows record.ts: marks and header check first, so that the length
 * can be trusted; then the length against the available bytes; then the CRC over header and body.
 */
import { crc32 } from "node:zlib";
import type { VectorClock } from "../../../shared/clock/vector-clock.ts";
import type { NodeId } from "../../../shared/ids.ts";
import type {
  Committed,
  Mutation,
  Position,
  Provenance,
  Row,
  SchemaVersions,
} from "../../../shared/node/tables/types.ts";
import { FieldReader, u32At } from "./fields.ts";
import {
  endMark,
  flag,
  flagsMax,
  headerBytes,
  headerCheck,
  recordBytesMax,
  recordBytesMin,
  recordType,
  recordTypeMax,
  seedOf,
  startMark,
  trailerBytes,
} from "./record.ts";

/** Reasons why a place holds no sound record. */
const unsound = {
  /** The header is missing or damaged, so its length means nothing. */
  header: 0,
  /** The header is sound, but the record reaches beyond the end. */
  short: -1,
  /** The header is sound, but the body is not what was written. */
  body: -2,
} as const;

/**
 * Returns the length of the sound record at `at`, or one of `unsound`, which are never positive. `place` is the offset
 * of `bytes[0]` in its file.
 */
export function soundAt(bytes: Buffer, at: number, end: number, salt: number, place: number): number {
  const length = headerAt(bytes, at, end, seedOf(salt, place + at));
  if (length === 0) return unsound.header;
  if (at + length > end) return unsound.short;
  return isBodySound(bytes, at, length, seedOf(salt, place + at)) ? length : unsound.body;
}

/** Returns the length of the record when its header is sound, otherwise 0. */
export function headerAt(bytes: Buffer, at: number, end: number, seed: number): number {
  if (bytes[at] !== startMark || at + headerBytes > end) return 0;
  const check = checkAt(bytes, at);
  const length = u32At(bytes, at + 4);
  if ((check ^ seed) >>> 0 !== u32At(bytes, at + 8)) return 0;
  const type = bytes[at + 1]!;
  const isPossible =
    type >= recordType.put && type <= recordTypeMax && bytes[at + 2]! <= flagsMax && bytes[at + 3] === 0;
  return isPossible && length >= recordBytesMin && length <= recordBytesMax ? length : 0;
}

function isBodySound(bytes: Buffer, at: number, length: number, seed: number): boolean {
  const crcAt = at + length - trailerBytes;
  return bytes[at + length - 1] === endMark && crc32(bytes.subarray(at, crcAt), seed) === u32At(bytes, crcAt);
}

function checkAt(bytes: Buffer, at: number): number {
  return headerCheck(
    u32At(bytes, at),
    u32At(bytes, at + 4),
    u32At(bytes, at + 12),
    u32At(bytes, at + 16),
    u32At(bytes, at + 20),
  );
}

/**
 * Finds the seed of the whole record that lies here, whatever place it was written for. Both checks of a record begin
 * from the seed: it is computed from the first, and must then fit the second. Null when there is no record.
 */
export function seedAt(bytes: Buffer, at: number, end: number): number | null {
  if (bytes[at] !== startMark || at + recordBytesMin > end) return null;
  const seed = (checkAt(bytes, at) ^ u32At(bytes, at + 8)) >>> 0;
  const length = headerAt(bytes, at, end, seed);
  return length > 0 && at + length <= end && isBodySound(bytes, at, length, seed) ? seed : null;
}

export const lengthAt = (bytes: Buffer, at: number) => u32At(bytes, at + 4);
export const typeAt = (bytes: Buffer, at: number) => bytes[at + 1]!;
export const flagsAt = (bytes: Buffer, at: number) => bytes[at + 2]!;
export const ordinalAt = (bytes: Buffer, at: number) => u32At(bytes, at + 12);
export const positionAt = (bytes: Buffer, at: number): Position =>
  u32At(bytes, at + 20) * 2 ** 32 + u32At(bytes, at + 16);

/** How far the log was flushed when the transaction that begins with this record was written. */
export function synced(bytes: Buffer, at: number): Position {
  flushed.from(bytes, at + headerBytes + 8);
  return positionAt(bytes, at) - flushed.varint();
}

const flushed = new FieldReader();

/** Fields that the first record of a transaction holds for all of them. */
export interface SharedFields {
  readonly at: number;
  readonly clock: VectorClock;
  /** Everything up to here was flushed when the transaction was written. */
  readonly synced: Position;
}

/** Decodes sound records. Names that occur again and again become one string each. */
export class RecordReader {
  readonly #fields = new FieldReader();
  /** The names of the previous record, in order: the next record mostly has the same ones. */
  readonly #guesses: string[] = [];
  #guess = 0;
  readonly #names = new Map<number, string>();
  /** Of the previous record. Rows stay in memory with their provenance, so they share equal lists. */
  #replicas: readonly NodeId[] = [];

  shared(bytes: Buffer, at: number): SharedFields {
    this.#guess = 0;
    this.#fields.from(bytes, at + headerBytes);
    const time = this.#fields.f64();
    const synced = positionAt(bytes, at) - this.#fields.varint();
    return { at: time, synced, clock: this.#readClock() };
  }

  /** Decodes the records from `at` to `end`, which must be one sound transaction. */
  transaction(bytes: Buffer, at: number, end: number, versions: SchemaVersions | null): Committed {
    const { at: time, clock } = this.shared(bytes, at);
    const mutations: Mutation[] = [];
    for (let record = at; record < end;) {
      const length = lengthAt(bytes, record);
      if (record !== at) this.#fields.from(bytes, record + headerBytes);
      if (typeAt(bytes, record) !== recordType.empty) mutations.push(this.#mutation(record, length));
      record += length;
    }
    return { position: positionAt(bytes, at), at: time, clock, mutations, versions };
  }

  /** Decodes the mutation of one record. */
  mutation(bytes: Buffer, at: number): Mutation {
    this.#fields.from(bytes, at + headerBytes);
    if ((flagsAt(bytes, at) & flag.first) !== 0) this.shared(bytes, at);
    return this.#mutation(at, lengthAt(bytes, at));
  }

  versions(bytes: Buffer, at: number): SchemaVersions {
    this.#fields.from(bytes, at + headerBytes);
    const end = at + lengthAt(bytes, at) - trailerBytes;
    return JSON.parse(this.#fields.text(end)) as SchemaVersions;
  }

  /** Decodes the rest of the record at `at`, after the header and the shared fields. */
  #mutation(at: number, length: number): Mutation {
    const fields = this.#fields;
    const { bytes } = fields;
    const module = this.#name();
    const table = this.#name();
    const key = fields.name();
    const from = (flagsAt(bytes, at) & flag.from) === 0 ? undefined : this.#provenance();
    const isPut = typeAt(bytes, at) === recordType.put;
    const row = isPut ? (JSON.parse(fields.text(at + length - trailerBytes)) as Row) : undefined;
    return from === undefined ? { module, table, key, row } : { module, table, key, row, from };
  }

  #provenance(): Provenance {
    const fields = this.#fields;
    const index = fields.varint();
    const term = fields.varint();
    const op = this.#name();
    const origin = this.#name() as NodeId;
    const count = fields.varint();
    let replicas = count < this.#replicas.length ? this.#replicas.slice(0, count) : this.#replicas;
    for (let i = 0; i < count; i++) {
      const replica = this.#name() as NodeId;
      if (replica !== replicas[i]) replicas = replicas.toSpliced(i, 1, replica);
    }
    this.#replicas = replicas;
    return { index, term, op, origin, replicas };
  }

  #readClock(): VectorClock {
    const fields = this.#fields;
    const clock: Record<string, number> = {};
    for (let left = fields.varint(); left > 0; left--) {
      const node = this.#name();
      clock[node] = fields.varint();
    }
    return clock;
  }

  /**
   * Reads a name of which a log has few different ones: modules, tables, nodes, operations. It is mostly the same as in
   * the record before.
   */
  #name(): string {
    const fields = this.#fields;
    const length = fields.varint();
    const { bytes, at } = fields;
    fields.at += length;
    const guess = this.#guess++ % guessesMax;
    const guessed = this.#guesses[guess];
    if (guessed !== undefined && isWritten(guessed, bytes, at, length)) return guessed;
    const name =
      length > internBytesMax ? bytes.toString("utf8", at, at + length) : this.#interned(at, length);
    this.#guesses[guess] = name;
    return name;
  }

  #interned(at: number, length: number): string {
    const { bytes } = this.#fields;
    let hash = length;
    for (let i = at; i < at + length; i++) hash = Math.imul(hash ^ bytes[i]!, 0x01000193);
    const known = this.#names.get(hash);
    if (known !== undefined && isWritten(known, bytes, at, length)) return known;
    const name = bytes.toString("utf8", at, at + length);
    if (this.#names.size < internedMax) this.#names.set(hash, name);
    return name;
  }
}

const internBytesMax = 64;
const internedMax = 4_096;
const guessesMax = 256;

/** Only for ASCII: other names are decoded each time. */
function isWritten(name: string, bytes: Buffer, at: number, length: number): boolean {
  if (name.length !== length) return false;
  for (let i = 0; i < length; i++) if (name.charCodeAt(i) !== bytes[at + i]) return false;
  return true;
}
