/**
 * Encodes numbers and names as bytes: the parts of records and heads.
 *
 * A counting number takes seven bits a byte, lowest first (LEB128), because most are small and all may grow to 2^53. A
 * name is its length and its UTF-8. Short ones are written by hand: a call into native code costs more than copying
 * five letters.
 */
import { LogError } from "./transaction-log.ts";

/** Longer strings are written by native code. */
const shortLetters = 24;
const utf8BytesPerLetterMax = 3;
const varintBytesMax = 8;
/** A name of up to this many letters fits into two words of 32 bits, with its length. */
const wordLetters = 7;
const usualMax = 256;

/** Like `Buffer.readUInt32LE`, without the checks of arguments that take longer than the read. */
export const u32At = (bytes: Uint8Array, at: number): number =>
  (bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)) >>> 0;

/** Writes the lowest 32 bits. The caller has made room for them. */
export function putU32(bytes: Uint8Array, at: number, value: number): void {
  bytes[at] = value;
  bytes[at + 1] = value >>> 8;
  bytes[at + 2] = value >>> 16;
  bytes[at + 3] = value >>> 24;
}

const viewOf = ({ buffer, byteOffset, length }: Buffer) => new DataView(buffer, byteOffset, length);

/** A buffer that grows as it is written to. */
export class FieldWriter {
  bytes: Buffer;
  length = 0;
  #view: DataView;
  /** The names that {@link usualName} wrote last, by their places, and their bytes. */
  readonly #usual: (string | null)[] = Array.from({ length: usualMax }, () => null);
  readonly #usualWords = new Int32Array(2 * usualMax);

  constructor(bytes = 64 * 1024) {
    this.bytes = Buffer.allocUnsafe(bytes);
    this.#view = viewOf(this.bytes);
  }

  /** Makes room for this many more bytes. */
  reserve(more: number): void {
    const needed = this.length + more;
    if (needed <= this.bytes.length) return;
    const larger = Buffer.allocUnsafe(Math.max(needed, this.bytes.length * 2));
    this.bytes.copy(larger, 0, 0, this.length);
    this.bytes = larger;
    this.#view = viewOf(larger);
  }

  /** The bytes written so far; valid until more are written. */
  view(): Buffer {
    return this.bytes.subarray(0, this.length);
  }

  u32(value: number): void {
    this.reserve(4);
    this.length = this.bytes.writeUInt32LE(value >>> 0, this.length);
  }

  u64(value: number): void {
    this.u32(value % 2 ** 32);
    this.u32(Math.floor(value / 2 ** 32));
  }

  f64(value: number): void {
    this.reserve(8);
    this.#view.setFloat64(this.length, value, true);
    this.length += 8;
  }

  varint(value: number, what: string): void {
    if (!Number.isSafeInteger(value) || value < 0) {
      throw new LogError("invalid", `${what} is ${value}, and a log keeps whole numbers from 0 to 2^53 - 1.`);
    }
    this.reserve(varintBytesMax);
    const { bytes } = this;
    let at = this.length;
    let rest = value;
    while (rest >= 0x80) {
      bytes[at++] = rest | 0x80;
      // A shift is much faster than a division, but it only has 32 bits.
      rest = rest < 2 ** 31 ? rest >> 7 : Math.floor(rest / 0x80);
    }
    bytes[at] = rest;
    this.length = at + 1;
  }

  name(text: string, what: string): void {
    if (text.length <= shortLetters && this.#shortName(text)) return;
    if (!text.isWellFormed()) {
      throw new LogError(
        "invalid",
        `${what} ${JSON.stringify(text)} is not well-formed Unicode, and could not be read back unchanged.`,
      );
    }
    this.varint(Buffer.byteLength(text), what);
    this.text(text);
  }

  /** Writes like {@link name}, but faster if the name is the same as the last one with this `place`. */
  usualName(place: number, text: string, what: string): void {
    const slot = place % usualMax;
    const at = this.length;
    this.reserve(wordLetters + 1);
    if (this.#usual[slot] === text) {
      this.#view.setInt32(at, this.#usualWords[2 * slot]!, true);
      this.#view.setInt32(at + 4, this.#usualWords[2 * slot + 1]!, true);
      this.length = at + 1 + text.length;
      return;
    }
    this.name(text, what);
    if (text.length > wordLetters || this.length !== at + 1 + text.length) return;
    this.#usual[slot] = text;
    this.#usualWords[2 * slot] = this.#view.getInt32(at, true);
    this.#usualWords[2 * slot + 1] = this.#view.getInt32(at + 4, true);
  }

  /** Writes UTF-8 without its length, for a text that reaches to the end of a record. */
  text(text: string): void {
    this.reserve(text.length * utf8BytesPerLetterMax);
    this.length += this.bytes.write(text, this.length);
  }

  /** Copies bytes that are already encoded. */
  raw(bytes: Uint8Array): void {
    this.reserve(bytes.length);
    this.bytes.set(bytes, this.length);
    this.length += bytes.length;
  }

  /** Writes a short ASCII name. Returns false, with nothing written, when it holds anything but ASCII. */
  #shortName(text: string): boolean {
    this.reserve(text.length + 1);
    const { bytes } = this;
    let at = this.length;
    bytes[at++] = text.length;
    for (let i = 0; i < text.length; i++) {
      const code = text.charCodeAt(i);
      if (code >= 0x80) return false;
      bytes[at++] = code;
    }
    this.length = at;
    return true;
  }
}

/** Reads what `FieldWriter` wrote. The bytes have passed their checksum, so they are trusted. */
export class FieldReader {
  bytes: Buffer = Buffer.alloc(0);
  at = 0;

  from(bytes: Buffer, at: number): void {
    this.bytes = bytes;
    this.at = at;
  }

  u32(): number {
    const value = this.bytes.readUInt32LE(this.at);
    this.at += 4;
    return value;
  }

  u64(): number {
    const low = this.u32();
    return this.u32() * 2 ** 32 + low;
  }

  f64(): number {
    const value = this.bytes.readDoubleLE(this.at);
    this.at += 8;
    return value;
  }

  varint(): number {
    if (this.bytes[this.at]! < 0x80) return this.bytes[this.at++]!;
    let value = 0;
    let scale = 1;
    for (;;) {
      const byte = this.bytes[this.at++]!;
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
      scale *= 0x80;
    }
  }

  name(): string {
    const length = this.varint();
    const from = this.at;
    this.at += length;
    return this.bytes.toString("utf8", from, this.at);
  }

  /** Reads UTF-8 up to this offset. */
  text(end: number): string {
    const from = this.at;
    this.at = end;
    return this.bytes.toString("utf8", from, end);
  }
}
