/**
 * A log in numbered segment files, designed so that a commit costs one write and one flush.
 *
 * The newest segment has its full size from the start, so that a flush need not make a length durable
 * (segment-files.ts). When the next transaction does not fit, the segment is ended by a seal and flushed, and the next
 * one is made: written completely, flushed, renamed, and its directory flushed. So everything in a segment that has a
 * successor was flushed, and only the newest one can have an unfinished end. A transaction never spans two segments;
 * one that is larger than a segment gets a segment of its own size.
 *
 * Everything is encoded before the first byte is written, so a list with an invalid transaction changes nothing. After
 * a failed write or flush the log is closed. When an old segment cannot be removed, it simply stays: no data was at
 * risk.
 */
import type { Committed, Position, SchemaVersions, Transaction } from "../../../shared/node/tables/types.ts";
import type { Disk, DiskFile } from "../disk/disk.ts";
import { join } from "node:path";
import { RecordWriter, recordBytesMin } from "./record.ts";
import { readSegments, type ReadableSegment } from "./segment-read.ts";
import { makeSegment, segmentName } from "./segment-files.ts";
import { headBytes, type SegmentHead } from "./segment-head.ts";
import { SparseIndex } from "./sparse-index.ts";
import { compacted, sameVersions, LogStatus } from "./log-state.ts";
import type { Durability, LogOwner, TransactionLog } from "./transaction-log.ts";

const sealBytes = recordBytesMin;

export interface FileLogOptions {
  readonly disk: Disk;
  readonly dir: string;
  readonly owner: LogOwner;
  /** Full size of a segment. */
  readonly segmentBytes: number;
  /** Returns another number each time, from 0 to 2^32 - 1. */
  readonly salt: () => number;
}

/** State of the log when it was found or made: its segments, and where it goes on in the last one. */
export interface FileLogState {
  readonly heads: readonly SegmentHead[];
  /** Offset after the last record of the last segment. */
  readonly at: number;
  readonly last: Position;
  readonly versions: SchemaVersions | null;
}

/** Records that go to one segment in one write. `head` is set when that segment is still to be made. */
interface Chunk {
  readonly head: SegmentHead | null;
  readonly bytes: Uint8Array;
  /** Position of the last transaction in it. */
  readonly last: Position;
}

export class FileLog implements TransactionLog {
  readonly #options: FileLogOptions;
  readonly #status: LogStatus;
  readonly #writer = new RecordWriter();
  readonly #sealer = new RecordWriter();
  readonly #segments: ReadableSegment[];
  #file: DiskFile;
  /** Offset of the next record. */
  #at: number;
  #last: Position;
  #durable: Position;
  #versions: SchemaVersions | null;
  #isFlushed = true;
  #isRemovalFlushed = true;

  /** Everything in `state` must be durable: whoever found it makes sure of that. */
  constructor(options: FileLogOptions, state: FileLogState) {
    this.#options = options;
    this.#status = new LogStatus(`The transaction log in ${options.dir}`);
    this.#segments = state.heads.map((head) => this.#readable(head, null));
    this.#at = state.at;
    this.#last = state.last;
    this.#durable = state.last;
    this.#versions = state.versions;
    this.#file = options.disk.open(this.#newest.path, "write");
    try {
      this.#file.sync();
    } catch (error) {
      this.#file.close();
      throw error;
    }
  }

  get first(): Position {
    return this.#segments[0]!.head.first;
  }

  get last(): Position {
    return this.#last;
  }

  get durable(): Position {
    return this.#durable;
  }

  get count(): number {
    return this.#last - this.first + 1;
  }

  /** Room that is left in the newest segment is not counted, so the log grows with each commit. */
  get bytes(): number {
    return this.#segments.reduce((sum, { head }) => sum + head.bytes, this.#at - this.#newest.head.bytes);
  }

  get versions(): SchemaVersions | null {
    return this.#versions;
  }

  append(transactions: readonly Transaction[], durability: Durability): Position {
    this.#status.assertOpen();
    const chunks = transactions.length === 0 ? [] : this.#plan(transactions);
    this.#write(() => {
      for (const chunk of chunks) this.#take(chunk, durability);
      if (durability === "synced") this.#flush();
    });
    return this.#last;
  }

  setVersions(versions: SchemaVersions): void {
    this.#status.assertOpen();
    if (sameVersions(versions, this.#versions)) return;
    const copy = { ...versions };
    const { head } = this.#newest;
    this.#writer.clear(head.salt, this.#at);
    this.#writer.versions(copy, this.#last);
    const bytes = this.#writer.view();
    this.#versions = copy;
    this.#write(() => {
      if (this.#at + bytes.length + sealBytes <= head.bytes) {
        this.#take({ head: null, bytes, last: this.#last });
        return;
      }
      const next = this.#nextHead(head.number + 1, this.#last + 1, bytes.length);
      this.#begin(next);
      this.#take({ head: next, bytes: this.#writer.view(), last: this.#last });
    });
  }

  read(after: Position): Iterable<Committed> {
    this.#status.assertOpen();
    if (after < this.first - 1) throw compacted(after, this.first);
    return readSegments(this.#options.disk, after, (position) => this.#with(position));
  }

  bytesBefore(position: Position): number {
    this.#status.assertOpen();
    const kept = this.#segments.findLastIndex(({ head }) => head.first <= position);
    return this.#segments.slice(0, Math.max(0, kept)).reduce((sum, { head }) => sum + head.bytes, 0);
  }

  dropBefore(position: Position): Position {
    this.#status.assertOpen();
    try {
      this.#flushRemoval();
      while (this.#segments.length > 1 && this.#segments[1]!.head.first <= position) {
        this.#options.disk.remove(this.#segments[0]!.path);
        this.#segments.shift();
        this.#isRemovalFlushed = false;
        this.#flushRemoval();
      }
    } catch (error) {
      throw this.#status.notDropped(error);
    }
    return this.first;
  }

  close(): void {
    if (this.#status.close()) this.#file.close();
  }

  get #newest(): ReadableSegment {
    return this.#segments.at(-1)!;
  }

  #readable(head: SegmentHead, versions: SchemaVersions | null): ReadableSegment {
    return {
      head,
      path: join(this.#options.dir, segmentName(head.number)),
      index: new SparseIndex({ at: headBytes, after: head.first - 1, versions }),
    };
  }

  /** The segment that holds the transaction after this position, and how far it goes; null when it was dropped. */
  #with(after: Position) {
    if (after >= this.#last) return "end";
    const index = this.#segments.findLastIndex(({ head }) => head.first <= after + 1);
    const segment = this.#segments[index];
    if (segment === undefined) throw compacted(after, this.first);
    const next = this.#segments[index + 1];
    return next === undefined
      ? { segment, end: this.#at, last: this.#last }
      : { segment, end: segment.head.bytes, last: next.head.first - 1 };
  }

  /** Encodes all transactions, for as many segments as necessary. Throws LogError "invalid" with nothing changed. */
  #plan(transactions: readonly Transaction[]): Chunk[] {
    const chunks: Chunk[] = [];
    const writer = this.#writer;
    let head: SegmentHead | null = null;
    let { salt, bytes: size, number } = this.#newest.head;
    let at = this.#at;
    writer.clear(salt, at);
    for (let i = 0; i < transactions.length; i++) {
      const position = this.#last + 1 + i;
      const before = writer.length;
      writer.transaction(transactions[i]!, position, this.#durable);
      if (at + writer.length + sealBytes <= size) continue;
      const needed = writer.length - before;
      writer.rewind(before);
      chunks.push({ head, bytes: Uint8Array.from(writer.view()), last: position - 1 });
      head = this.#nextHead(number + 1, position, needed);
      ({ salt, bytes: size, number } = head);
      at = headBytes;
      this.#begin(head);
      writer.transaction(transactions[i]!, position, this.#durable);
    }
    chunks.push({ head, bytes: writer.view(), last: this.#last + transactions.length });
    return chunks;
  }

  /** `needed` is the size of the first transaction in the segment, in bytes. */
  #nextHead(number: number, first: Position, needed: number): SegmentHead {
    this.#sealer.clear(0, 0);
    if (this.#versions !== null) this.#sealer.versions(this.#versions, first);
    const bytes = Math.max(this.#options.segmentBytes, headBytes + this.#sealer.length + needed + sealBytes);
    return { number, first, bytes, salt: this.#options.salt(), owner: this.#options.owner };
  }

  /** Each segment records the versions under which its rows were written. */
  #begin(head: SegmentHead): void {
    this.#writer.clear(head.salt, headBytes);
    if (this.#versions !== null) this.#writer.versions(this.#versions, head.first - 1);
  }

  #take({ head, bytes, last }: Chunk, durability: Durability = "synced"): void {
    if (head === null) {
      if (bytes.length > 0) this.#file.write(bytes, this.#at);
      this.#newest.index.note({ at: this.#at, after: this.#last, versions: this.#versions });
      this.#at += bytes.length;
      this.#isFlushed = this.#isFlushed && bytes.length === 0;
    } else {
      this.#seal();
      makeSegment(this.#options.disk, this.#options.dir, head, bytes, durability);
      this.#segments.push(this.#readable(head, null));
      this.#file = this.#options.disk.open(this.#newest.path, "write");
      this.#at = headBytes + bytes.length;
      this.#durable = last;
    }
    this.#last = last;
  }

  /** Ends the newest segment with a seal. */
  #seal(): void {
    const { head } = this.#newest;
    this.#sealer.clear(head.salt, this.#at);
    this.#sealer.seal(this.#last);
    this.#file.write(this.#sealer.view(), this.#at);
    this.#file.sync();
    this.#file.close();
    this.#isFlushed = true;
    this.#durable = this.#last;
  }

  #flush(): void {
    if (this.#isFlushed) return;
    this.#file.sync();
    this.#isFlushed = true;
    this.#durable = this.#last;
  }

  /** Flushes the last removal before the next one, so that a power cut never leaves a gap between two segments. */
  #flushRemoval(): void {
    if (this.#isRemovalFlushed) return;
    this.#options.disk.syncDirectory(this.#options.dir);
    this.#isRemovalFlushed = true;
  }

  #write(action: () => void): void {
    try {
      this.#status.guard(action);
    } catch (error) {
      this.#file.close();
      throw error;
    }
  }
}
