/**
 * The bytes of a snapshot, the same in a file, in a table and in memory: a prefix and then frames.
 *
 *     prefix   magic 8 · format version 4 · CRC32 of both 4
 *     frame    kind 4 · body length 4 · rows 4 · length before compression 4 · CRC32 of these 4 · body · CRC32 of it 4
 *
 * A snapshot has one HEAD (JSON), any number of ROWS (JSON, compressed when that is shorter) and one FOOT. Numbers are
 * little-endian.
 *
 * Each CRC32 continues from the one before it, so a frame is sound only after the very frames after which it was
 * written. A frame that is missing, repeated or left over from another snapshot is therefore found as surely as a
 * flipped bit. The CRC of a frame's first fields stands before the body, so that no length is trusted unchecked.
 *
 * The foot counts everything. The end of a file is the first thing to be lost, so the presence of the foot shows that
 * the snapshot is complete. Its own CRC continues from that of the head, so that a list of snapshots only reads both
 * ends of each.
 *
 * The prefix keeps its form in every version: it tells a newer snapshot from a damaged one.
 */
import { crc32 } from "node:zlib";
import { z } from "zod";
import { isVectorClock } from "../../../shared/clock/vector-clock.ts";
import type { NodeId } from "../../../shared/ids.ts";
import type { Mutation, Row } from "../../../shared/node/tables/types.ts";
import { compress, decompress } from "../compression.ts";
import type { LogOwner } from "../log/transaction-log.ts";
import type { SnapshotHead } from "./snapshot-store.ts";

/** Format 1 has the same frames, and differs only in the releases that refuse it. */
export const snapshotFormatVersion = 2;
const magic = Buffer.from("LCSNAP\r\n", "latin1");
export const prefixBytes = 16;
const frameHeadBytes = 20;
const checksumBytes = 4;
const footBodyBytes = 24;
const footBytes = frameHeadBytes + footBodyBytes + checksumBytes;
/** Rows are collected up to this size before they become a frame. A longer row gets a frame of its own. */
const bodyLettersMin = 64 * 1024;

const kinds = { head: 0x44414548, rows: 0x53574f52, foot: 0x544f4f46 };

const whole = z.number().int().min(0);
const headSchema = z.object({
  node: z.string(),
  cluster: z.string(),
  position: whole,
  clock: z.custom<SnapshotHead["clock"]>(isVectorClock),
  at: z.number(),
  versions: z.record(z.string(), whole),
  index: whole,
  replacesLog: z.literal(true).optional(),
});

/** Says what is wrong with the bytes, and from which offset on. */
export class FrameError extends Error {
  readonly kind: "damaged" | "newer_format";
  readonly offset: number;
  constructor(kind: "damaged" | "newer_format", offset: number, message: string) {
    super(message);
    this.name = "FrameError";
    this.kind = kind;
    this.offset = offset;
  }
}

/** Reads bytes from this offset on; returns fewer only at the end. */
export type ReadBytes = (offset: number, length: number) => Buffer;

export interface Foot {
  readonly rows: number;
  readonly bytes: number;
}

/** Makes the bytes of one snapshot, piece by piece. */
export class FrameEncoder {
  /** Size of the rows in the frames so far, before compression. */
  plainBytes = 0;
  #crc = 0;
  #headCrc = 0;
  #bytes = 0;
  #rows = 0;
  #frames = 0;
  #waiting: string[] = [];
  #waitingLetters = 0;

  begin(owner: LogOwner, head: SnapshotHead): Buffer {
    const prefix = Buffer.alloc(prefixBytes);
    magic.copy(prefix);
    prefix.writeUInt32LE(snapshotFormatVersion, magic.length);
    prefix.writeUInt32LE(crc32(prefix.subarray(0, 12)), 12);
    this.#crc = crc32(prefix);
    const { position, clock, at, versions, index, replacesLog } = head;
    const { node, cluster } = owner;
    const body = Buffer.from(
      JSON.stringify({ node, cluster, position, clock, at, versions, index, replacesLog }),
    );
    const bytes = Buffer.concat([prefix, this.#frame(kinds.head, 0, body, 0)]);
    this.#headCrc = this.#crc;
    this.#bytes = bytes.length;
    return bytes;
  }

  /** Yields the frames that these rows fill. */
  *add(rows: readonly Mutation[]): Generator<Buffer> {
    for (const row of rows) {
      const packed = packRow(row);
      this.#waiting.push(packed);
      this.#waitingLetters += packed.length;
      if (this.#waitingLetters >= bodyLettersMin) yield this.#flush();
    }
  }

  /** Yields the rest of the rows and the foot. */
  *end(): Generator<Buffer> {
    if (this.#waiting.length > 0) yield this.#flush();
    const body = Buffer.alloc(footBodyBytes);
    body.writeBigUInt64LE(BigInt(this.#rows), 0);
    body.writeUInt32LE(this.#frames, 8);
    body.writeBigUInt64LE(BigInt(this.#bytes + footBytes), 12);
    body.writeUInt32LE(crc32(body.subarray(0, 20), this.#headCrc), 20);
    yield this.#frame(kinds.foot, 0, body, 0);
  }

  get foot(): Foot {
    return { rows: this.#rows, bytes: this.#bytes + footBytes };
  }

  #flush(): Buffer {
    const plain = joinRows(this.#waiting);
    const short = compress(plain);
    const count = this.#waiting.length;
    const frame = this.#frame(kinds.rows, count, short ?? plain, short === null ? 0 : plain.length);
    this.#waiting = [];
    this.#waitingLetters = 0;
    this.#rows += count;
    this.#frames += 1;
    this.plainBytes += plain.length;
    this.#bytes += frame.length;
    return frame;
  }

  #frame(kind: number, rows: number, body: Buffer, plainBytes: number): Buffer {
    const frame = Buffer.allocUnsafe(frameHeadBytes + body.length + checksumBytes);
    frame.writeUInt32LE(kind, 0);
    frame.writeUInt32LE(body.length, 4);
    frame.writeUInt32LE(rows, 8);
    frame.writeUInt32LE(plainBytes, 12);
    const headCrc = crc32(frame.subarray(0, 16), this.#crc);
    frame.writeUInt32LE(headCrc, 16);
    body.copy(frame, frameHeadBytes);
    this.#crc = crc32(body, headCrc);
    frame.writeUInt32LE(this.#crc, frameHeadBytes + body.length);
    return frame;
  }
}

interface Frame {
  readonly kind: number;
  readonly rows: number;
  readonly plainBytes: number;
  readonly body: Buffer;
  readonly crc: number;
  /** Offset of the byte after it. */
  readonly end: number;
}

export interface DecodedHead {
  readonly owner: { readonly node: string; readonly cluster: string };
  readonly head: SnapshotHead;
  readonly crc: number;
  readonly end: number;
}

/** Throws FrameError. */
export function readHead(read: ReadBytes): DecodedHead {
  const prefix = read(0, prefixBytes);
  if (prefix.length < prefixBytes) throw damaged(prefix.length, "it ends inside its head");
  if (!prefix.subarray(0, magic.length).equals(magic)) throw damaged(0, "it does not begin like a snapshot");
  if (crc32(prefix.subarray(0, 12)) !== prefix.readUInt32LE(12))
    throw damaged(8, "the checksum of its head does not fit");
  const version = prefix.readUInt32LE(8);
  if (version > snapshotFormatVersion) {
    const upTo = `this Lightcone reads up to ${snapshotFormatVersion}`;
    throw new FrameError("newer_format", 8, `has format ${version} and ${upTo}`);
  }
  const frame = readFrame(read, prefixBytes, crc32(prefix));
  if (frame.kind !== kinds.head) throw damaged(prefixBytes, "its head is not where it should be");
  const parsed = headSchema.safeParse(JSON.parse(frame.body.toString()));
  if (!parsed.success) throw damaged(prefixBytes, "its head is malformed");
  const { node, cluster, replacesLog, ...rest } = parsed.data;
  const head = replacesLog === undefined ? rest : { ...rest, replacesLog };
  return { owner: { node, cluster }, head, crc: frame.crc, end: frame.end };
}

/** Reads only the last bytes. Throws FrameError. */
export function readFoot(read: ReadBytes, size: number, head: DecodedHead): Foot {
  const at = size - footBytes;
  const early = () => damaged(size, "it ends before its last record");
  if (at < head.end) throw early();
  const frame = read(at, footBytes);
  if (frame.length < footBytes || frame.readUInt32LE(0) !== kinds.foot) throw early();
  return footOf(frame.subarray(frameHeadBytes, frameHeadBytes + footBodyBytes), size, head.crc);
}

function footOf(body: Buffer, size: number, headCrc: number): Foot & { frames: number } {
  if (crc32(body.subarray(0, 20), headCrc) !== body.readUInt32LE(20))
    throw damaged(size - footBytes, "the checksum of its last record does not fit");
  const foot = {
    rows: Number(body.readBigUInt64LE(0)),
    frames: body.readUInt32LE(8),
    bytes: Number(body.readBigUInt64LE(12)),
  };
  if (foot.bytes !== size)
    throw damaged(Math.min(size, foot.bytes), `it should have ${foot.bytes} bytes and has ${size}`);
  return foot;
}

/**
 * Yields rows frame by frame, after checking each frame's checksum. Whether all rows are there is known only at the
 * end. Throws FrameError.
 */
export function* readRows(read: ReadBytes, size: number, head: DecodedHead): Generator<Mutation[]> {
  let { crc, end } = head;
  let rows = 0;
  let frames = 0;
  for (;;) {
    const start = end;
    const frame = readFrame(read, start, crc);
    ({ crc, end } = frame);
    if (frame.kind === kinds.foot) {
      const foot = footOf(frame.body, end, head.crc);
      if (foot.rows !== rows || foot.frames !== frames)
        throw damaged(start, `it should have ${foot.rows} rows and has ${rows}`);
      if (end !== size) throw damaged(end, "there are bytes after its last record");
      return;
    }
    if (frame.kind !== kinds.rows) throw damaged(start, "a record of an unknown kind");
    const list = rowsIn(frame.body, frame.plainBytes);
    if (list.length !== frame.rows) throw damaged(start, `a record of ${frame.rows} rows has ${list.length}`);
    rows += list.length;
    frames += 1;
    yield list;
  }
}

function readFrame(read: ReadBytes, at: number, crc: number): Frame {
  const head = read(at, frameHeadBytes);
  if (head.length < frameHeadBytes) throw damaged(at + head.length, "it ends before its last record");
  const headCrc = crc32(head.subarray(0, 16), crc);
  if (headCrc !== head.readUInt32LE(16)) throw damaged(at, "the checksum of a record's head does not fit");
  const length = head.readUInt32LE(4);
  const rest = read(at + frameHeadBytes, length + checksumBytes);
  if (rest.length < length + checksumBytes)
    throw damaged(at + frameHeadBytes + rest.length, "it ends inside a record");
  const body = rest.subarray(0, length);
  const bodyCrc = crc32(body, headCrc);
  if (bodyCrc !== rest.readUInt32LE(length)) throw damaged(at, "the checksum of a record does not fit");
  return {
    kind: head.readUInt32LE(0),
    rows: head.readUInt32LE(8),
    plainBytes: head.readUInt32LE(12),
    body,
    crc: bodyCrc,
    end: at + frameHeadBytes + length + checksumBytes,
  };
}

export interface IntactFrame {
  readonly start: number;
  readonly end: number;
  readonly rows: readonly Mutation[];
  readonly isFoot: boolean;
}

/**
 * Searches any part of a snapshot for frames whose body fits its checksum, also after damage. The chain of checksums is
 * not followed, so a frame may be left over from another snapshot: a person may read these rows, but a node must not.
 */
export function* intactFrames(bytes: Buffer): Generator<IntactFrame> {
  for (let at = 0; at + frameHeadBytes <= bytes.length;) {
    const frame = intactFrameAt(bytes, at);
    if (frame !== null) yield frame;
    at = frame?.end ?? at + 1;
  }
}

function intactFrameAt(bytes: Buffer, start: number): IntactFrame | null {
  const kind = bytes.readUInt32LE(start);
  if (kind !== kinds.head && kind !== kinds.rows && kind !== kinds.foot) return null;
  const end = start + frameHeadBytes + bytes.readUInt32LE(start + 4) + checksumBytes;
  if (end > bytes.length) return null;
  const body = bytes.subarray(start + frameHeadBytes, end - checksumBytes);
  if (crc32(body, bytes.readUInt32LE(start + 16)) !== bytes.readUInt32LE(end - checksumBytes)) return null;
  if (kind !== kinds.rows) return { start, end, rows: [], isFoot: kind === kinds.foot };
  try {
    return { start, end, rows: rowsIn(body, bytes.readUInt32LE(start + 12)), isFoot: false };
  } catch {
    return null; // The length before compression is damaged.
  }
}

const rowsIn = (body: Buffer, plainBytes: number): Mutation[] =>
  unpackRows(plainBytes > 0 ? decompress(body, plainBytes, plainBytes) : body);

const damaged = (offset: number, message: string) => new FrameError("damaged", offset, message);

/**
 * A row without field names, which would take half of the space.
 *
 * Rows are JSON, as in the log, for the same reasons: it reads back exactly what was written (MessagePack loses keys
 * named `__proto__` and lone surrogates), and the engine reads and writes it faster than JavaScript can any other format.
 */
type PackedRow = readonly [
  module: string,
  table: string,
  key: string,
  row: Row,
  index?: number,
  term?: number,
  op?: string,
  origin?: NodeId,
  replicas?: readonly NodeId[],
];

function packRow({ module, table, key, row, from }: Mutation): string {
  if (row === undefined) throw new Error(`a row that is gone cannot be in a snapshot: ${module}/${table}`);
  const packed: PackedRow =
    from === undefined
      ? [module, table, key, row]
      : [module, table, key, row, from.index, from.term, from.op, from.origin, from.replicas];
  return JSON.stringify(packed);
}

const joinRows = (packed: readonly string[]): Buffer => Buffer.from(`[${packed.join()}]`);

const sharedListsMax = 16;

/** Reads what `joinRows` made. */
function unpackRows(body: Buffer): Mutation[] {
  const rows = JSON.parse(body.toString()) as PackedRow[];
  // Rows stay in memory with their provenance, so they share equal lists.
  const lists: (readonly NodeId[])[] = [];
  const shared = (list: readonly NodeId[]) => {
    const known = lists.find(
      (one) => one.length === list.length && one.every((node, at) => node === list[at]),
    );
    if (known === undefined && lists.length < sharedListsMax) lists.push(list);
    return known ?? list;
  };
  return rows.map((row) => unpackRow(row, shared));
}

function unpackRow(
  [module, table, key, row, index, term, op, origin, replicas]: PackedRow,
  shared: (list: readonly NodeId[]) => readonly NodeId[],
): Mutation {
  if (index === undefined) return { module, table, key, row };
  const from = { index, term: term!, op: op!, origin: origin!, replicas: shared(replicas!) };
  return { module, table, key, row, from };
}
