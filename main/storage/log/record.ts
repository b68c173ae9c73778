/**
 * The record: the smallest unit of a log. It holds one mutation, or an entry about the log itself.
 *
 * A transaction is a run of records with one position and the ordinals 0, 1, 2, …. The last record is marked, so that a
 * run without its end is recognised as torn, and none of it is applied. The first record holds what they all share: the
 * time, the clock, and how far the log was flushed when the transaction was written (why: tail.ts).
 *
 *     0  u8   mark            24     body
 *     1  u8   type          n-5  u32 CRC32 of bytes 0 to n-5
 *     2  u8   flags         n-1  u8  end mark
 *     3  u8   0
 *     4  u32  length n      All little-endian. Both checks begin from a number made of the segment's salt and the
 *     8  u32  header check  record's own place in its file. A record of an earlier use of the file, of another file,
 *    12  u32  ordinal       or one that was moved within its file, is not valid at its place. So the valid records
 *    16  u64  position      of a file are always in the order in which they were written.
 *
 * The header has a check of its own, because the length must be trusted before the CRC can be computed. Neither mark is
 * zero, so that a sector that holds only the first or last few bytes of a record is never all zeros.
 *
 * The row is JSON text. Of all formats that were measured, only JSON reads back exactly what was written (MessagePack
 * loses keys named `__proto__` and lone surrogates), and the engine reads and writes it faster than JavaScript can any
 * other format.
 *
 * Source: Mohan et al. 1992, "ARIES", §3 (log records and their numbers); SQLite's write-ahead log (salted checksums).
 */
import { crc32 } from "node:zlib";
import type {
  Mutation,
  Position,
  Provenance,
  SchemaVersions,
  Transaction,
} from "../../../shared/node/tables/types.ts";
import { FieldWriter, putU32 } from "./fields.ts";
import { LogError } from "./transaction-log.ts";

export const recordType = { put: 1, delete: 2, empty: 3, versions: 4, seal: 5 } as const;
export type RecordType = (typeof recordType)[keyof typeof recordType];
export const recordTypeMax = recordType.seal;

export const flag = {
  /** The first record of its transaction: the shared fields follow the header. */
  first: 1,
  /** The last record of its transaction. */
  last: 2,
  /** A mutation that names its origin. */
  from: 4,
} as const;
export const flagsMax = 7;

export const startMark = 0xa7;
export const endMark = 0x5a;
export const headerBytes = 24;
/** The CRC and the end mark. */
export const trailerBytes = 5;
export const recordBytesMin = headerBytes + trailerBytes;
export const recordBytesMax = 64 * 2 ** 20;
/** Limited, because a transaction is read and written as a whole. */
const transactionBytesMax = 256 * 2 ** 20;

const seedFactor = 0x9e3779b1;
/** `seedFactor` times `seedInverse` is 1 modulo 2^32. */
const seedInverse = 0xe8b2f51;

/** The number from which both checks of a record begin. It differs for any two places under one salt. */
export function seedOf(salt: number, place: number): number {
  const seed = Math.imul(salt ^ place, seedFactor);
  return (seed ^ (seed >>> 15)) >>> 0;
}

/** The salt under which a place has this seed. Needed when the head of a file is lost. */
export function saltOf(seed: number, place: number): number {
  const product = seed ^ (seed >>> 15) ^ (seed >>> 30);
  return (Math.imul(product, seedInverse) ^ place) >>> 0;
}

/**
 * A check over the fields of the header. Each of its steps can be undone, so no single field can change without
 * changing the check. Takes the first four bytes as one number.
 */
export function headerCheck(
  start: number,
  length: number,
  ordinal: number,
  low: number,
  high: number,
): number {
  let hash = Math.imul(start ^ (start >>> 15), 0x85ebca6b) ^ length;
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35) ^ ordinal;
  hash = Math.imul(hash ^ (hash >>> 16), 0x27d4eb2f) ^ low;
  hash = Math.imul(hash ^ (hash >>> 15), 0x85ebca6b) ^ high;
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}

/** Writes records one after the other into one buffer, which is used again after `clear`. */
export class RecordWriter {
  readonly #fields: FieldWriter;
  #salt = 0;
  #place = 0;
  /** Counts the names of a transaction. */
  #names = 0;

  /** `bytes` is the initial size of the buffer. */
  constructor(bytes?: number) {
    this.#fields = new FieldWriter(bytes);
  }

  /** Begins anew, for records that will stand at this place of a file with this salt. */
  clear(salt: number, place: number): void {
    this.#fields.length = 0;
    this.#salt = salt;
    this.#place = place;
  }

  get length(): number {
    return this.#fields.length;
  }

  /** The bytes written so far; valid until the next `clear`. */
  view(): Buffer {
    return this.#fields.view();
  }

  /** Removes everything written after this length. */
  rewind(length: number): void {
    this.#fields.length = length;
  }

  /** `synced`: everything up to that position is known to be on the disk. Throws LogError "invalid". */
  transaction(transaction: Transaction, position: Position, synced: Position): void {
    const { mutations } = transaction;
    const from = this.length;
    const last = mutations.length - 1;
    if (last < 0) {
      const at = this.#begin(recordType.empty, flag.first | flag.last, 0, position);
      this.#shared(transaction, position - synced);
      this.#end(at, 0, position);
    }
    for (let ordinal = 0; ordinal <= last; ordinal++) {
      const mutation = mutations[ordinal]!;
      const flags =
        (ordinal === 0 ? flag.first : 0) |
        (ordinal === last ? flag.last : 0) |
        (mutation.from === undefined ? 0 : flag.from);
      const at = this.#begin(
        mutation.row === undefined ? recordType.delete : recordType.put,
        flags,
        ordinal,
        position,
      );
      if (ordinal === 0) this.#shared(transaction, position - synced);
      this.#mutation(mutation);
      this.#end(at, ordinal, position);
    }
    if (this.length - from > transactionBytesMax) {
      throw tooLarge("transaction", this.length - from, transactionBytesMax);
    }
  }

  /** Writes a transaction that will be stored by itself, at place 0. Its bytes are valid until the next `clear`. */
  row(transaction: Transaction, position: Position, synced: Position): Uint8Array {
    const from = this.length;
    this.#place = -from;
    this.transaction(transaction, position, synced);
    return this.#fields.bytes.subarray(from, this.length);
  }

  /** Written after the transaction at `position`, and valid for all that follow. */
  versions(versions: SchemaVersions, position: Position): void {
    const at = this.#begin(recordType.versions, flag.first | flag.last, 0, position);
    this.#fields.text(JSON.stringify(versions));
    this.#end(at, 0, position);
  }

  /** Ends a file whose last transaction is the one at `position`. */
  seal(position: Position): void {
    this.#end(this.#begin(recordType.seal, flag.first | flag.last, 0, position), 0, position);
  }

  #begin(type: RecordType, flags: number, ordinal: number, position: Position): number {
    const fields = this.#fields;
    fields.reserve(headerBytes);
    const at = fields.length;
    const { bytes } = fields;
    bytes[at] = startMark;
    bytes[at + 1] = type;
    bytes[at + 2] = flags;
    bytes[at + 3] = 0;
    putU32(bytes, at + 12, ordinal);
    putU32(bytes, at + 16, position >>> 0);
    putU32(bytes, at + 20, Math.floor(position / 2 ** 32));
    fields.length = at + headerBytes;
    return at;
  }

  #end(at: number, ordinal: number, position: Position): void {
    const fields = this.#fields;
    fields.reserve(trailerBytes);
    const { bytes } = fields;
    const length = fields.length + trailerBytes - at;
    if (length > recordBytesMax) throw tooLarge("record", length, recordBytesMax);
    putU32(bytes, at + 4, length);
    const seed = seedOf(this.#salt, this.#place + at);
    const start = startMark | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16);
    const check = headerCheck(start, length, ordinal, position >>> 0, Math.floor(position / 2 ** 32));
    putU32(bytes, at + 8, check ^ seed);
    putU32(bytes, fields.length, crc32(bytes.subarray(at, fields.length), seed));
    bytes[fields.length + 4] = endMark;
    fields.length += trailerBytes;
  }

  #shared({ at, clock }: Transaction, unsynced: number): void {
    const fields = this.#fields;
    fields.f64(at);
    fields.varint(unsynced, "The distance to what was flushed");
    fields.varint(Object.keys(clock).length, "The number of a clock's entries");
    this.#names = 0;
    for (const node in clock) {
      this.#name(node, "The node");
      fields.varint(clock[node]!, "A clock's entry");
    }
  }

  #mutation({ module, table, key, row, from }: Mutation): void {
    this.#name(module, "The module");
    this.#name(table, "The table");
    this.#fields.name(key, "The key");
    if (from !== undefined) this.#provenance(from);
    if (row === undefined) return;
    const text = JSON.stringify(row);
    if (text === undefined) {
      throw new LogError("invalid", `The row of ${module}.${table} at "${key}" cannot be written as JSON.`);
    }
    this.#fields.text(text);
  }

  #provenance(from: Provenance): void {
    const fields = this.#fields;
    fields.varint(from.index, "The index of an entry");
    fields.varint(from.term, "The term of an entry");
    this.#name(from.op, "The operation");
    this.#name(from.origin, "The origin");
    fields.varint(from.replicas.length, "The number of replicas");
    for (const replica of from.replicas) this.#name(replica, "A replica");
  }

  /** Modules, tables, nodes and operations are mostly the same as in the transaction before. */
  #name(text: string, what: string): void {
    this.#fields.usualName(this.#names++, text, what);
  }
}

/** Encodes a single record; see `RecordWriter.versions`. */
export function versionsRecord(
  versions: SchemaVersions,
  position: Position,
  salt: number,
  place: number,
): Buffer {
  const writer = new RecordWriter(recordBytesSmall);
  writer.clear(salt, place);
  writer.versions(versions, position);
  return writer.view();
}

const recordBytesSmall = 1_024;

function tooLarge(what: string, bytes: number, max: number): LogError {
  return new LogError(
    "invalid",
    `A ${what} of ${bytes} bytes is too large for the log, which takes at most ${max}; write it in smaller parts.`,
  );
}
