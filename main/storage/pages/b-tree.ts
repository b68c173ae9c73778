/**
 * Reads rows from the B-tree pages of a damaged database. Each page is read by itself, so it needs no parent.
 *
 * Source: "Database File Format", sqlite.org/fileformat.html, §1.6 (B-tree pages) and §2.1 (records).
 */
import type { DatabasePages } from "./database-pages.ts";
import { headerBytes, reservedBytesOf } from "./header.ts";

export type Value = null | number | string | Buffer;

export interface Row {
  /** Null in an index, and in a table WITHOUT ROWID. */
  readonly rowid: number | null;
  readonly values: readonly Value[];
}

export interface Tree {
  /** The pages that can be reached from the root. */
  readonly pages: ReadonlySet<number>;
  /** False when one of them is not a B-tree page. */
  readonly isWhole: boolean;
  /** True when the last leaf was reached. */
  readonly hasEnd: boolean;
}

const pageTypes = { innerIndex: 2, innerTable: 5, leafIndex: 10, leafTable: 13 } as const;

interface TreePage {
  readonly bytes: Buffer;
  readonly type: number;
  readonly cells: readonly number[];
  /** Empty for a leaf. */
  readonly children: readonly number[];
}

export class BTrees {
  readonly #pages: DatabasePages;
  readonly #usableBytes: number;

  constructor(pages: DatabasePages) {
    this.#pages = pages;
    this.#usableBytes = pages.pageBytes - reservedBytesOf(pages.page(1));
  }

  treeAt(root: number): Tree {
    const pages = new Set<number>();
    let [isWhole, hasEnd] = [true, false];
    for (const next = [root]; next.length > 0;) {
      const number = next.pop()!;
      const page = pages.has(number) ? null : this.#read(number);
      hasEnd = page !== null;
      isWhole &&= hasEnd;
      if (page === null) continue;
      pages.add(number);
      next.push(...page.children.toReversed());
    }
    return { pages, isWhole, hasEnd };
  }

  isTreePage(number: number): boolean {
    return this.#read(number) !== null;
  }

  /** A cell that cannot be decoded has no values. */
  *rowsIn(numbers: Iterable<number>): Generator<Row> {
    for (const number of numbers) {
      const page = this.#read(number);
      if (page === null || page.type === pageTypes.innerTable) continue;
      for (const cell of page.cells)
        yield inBounds(() => this.#rowAt(page, cell)) ?? { rowid: null, values: [] };
    }
  }

  #read(number: number): TreePage | null {
    if (!this.#pages.has(number)) return null;
    const bytes = this.#pages.page(number);
    const start = number === 1 ? headerBytes : 0;
    const type = bytes[start]!;
    if (!Object.values<number>(pageTypes).includes(type)) return null;
    const isInner = type === pageTypes.innerIndex || type === pageTypes.innerTable;
    return inBounds(() => {
      const pointers = start + (isInner ? 12 : 8);
      const length = bytes.readUInt16BE(start + 3);
      const cells = Array.from({ length }, (_, index) => bytes.readUInt16BE(pointers + 2 * index));
      const children = isInner ? [...cells, start + 8].map((at) => bytes.readUInt32BE(at)) : [];
      return { bytes, type, cells, children };
    });
  }

  #rowAt({ bytes, type }: TreePage, cell: number): Row {
    const cursor = new Cursor(bytes, type === pageTypes.innerIndex ? cell + 4 : cell);
    const length = cursor.varint();
    const rowid = type === pageTypes.leafTable ? cursor.varint() : null;
    const local = this.#localBytes(length, rowid !== null);
    const pieces = [cursor.take(local)];
    const seen = new Set<number>();
    let next = local < length ? cursor.take(4).readUInt32BE() : 0;
    for (let left = length - local; left > 0; left -= this.#usableBytes - 4) {
      if (!this.#pages.has(next) || seen.has(next)) return { rowid, values: [] };
      seen.add(next);
      const overflow = this.#pages.page(next);
      pieces.push(overflow.subarray(4, Math.min(this.#usableBytes, 4 + left)));
      next = overflow.readUInt32BE(0);
    }
    return { rowid, values: valuesOf(Buffer.concat(pieces)) };
  }

  /** The part of a payload that is stored in its cell. The rest is in overflow pages. */
  #localBytes(length: number, isTable: boolean): number {
    const usable = this.#usableBytes;
    const most = isTable ? usable - 35 : Math.floor(((usable - 12) * 64) / 255) - 23;
    if (length <= most) return length;
    const least = Math.floor(((usable - 12) * 32) / 255) - 23;
    const fitted = least + ((length - least) % (usable - 4));
    return fitted <= most ? fitted : least;
  }
}

/** Returns null when `read` follows an offset that leads out of its buffer. */
function inBounds<Result>(read: () => Result): Result | null {
  try {
    return read();
  } catch (error) {
    if ((error as Error).name === "RangeError") return null;
    throw error;
  }
}

class Cursor {
  readonly #bytes: Buffer;
  at: number;

  constructor(bytes: Buffer, at: number) {
    this.#bytes = bytes;
    this.at = at;
  }

  varint(): number {
    let value = 0;
    for (let count = 0; count < 8; count++) {
      const byte = this.#bytes.readUInt8(this.at++);
      value = value * 128 + (byte & 127);
      if (byte < 128) return value;
    }
    return value * 256 + this.#bytes.readUInt8(this.at++);
  }

  take(length: number): Buffer {
    if (this.at + length > this.#bytes.length) throw new RangeError("a field ends after its record");
    return this.#bytes.subarray(this.at, (this.at += length));
  }
}

function valuesOf(record: Buffer): Value[] {
  const types = new Cursor(record, 0);
  const end = types.varint();
  const body = new Cursor(record, end);
  const values: Value[] = [];
  while (types.at < end) values.push(valueOf(types.varint(), body));
  return values;
}

function valueOf(type: number, body: Cursor): Value {
  if (type >= 12) {
    const bytes = body.take(Math.floor((type - 12) / 2));
    return type % 2 === 0 ? bytes : bytes.toString();
  }
  if (type === 0 || type >= 10) return null;
  if (type >= 8) return type - 8;
  if (type === 7) return body.take(8).readDoubleBE();
  if (type === 6) return Number(body.take(8).readBigInt64BE());
  const length = type === 5 ? 6 : type;
  return body.take(length).readIntBE(0, length);
}
