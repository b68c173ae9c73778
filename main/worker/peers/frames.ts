/**
 * Frames: how values travel over a byte stream, between nodes and between a node and its lab.
 *
 * A frame has one byte for its kind, three for its length (most significant first), then one MessagePack value, plain
 * or compressed, or JSON. The frequent messages between nodes are flat lists (./compact), and travel as JSON: the
 * engine's own code reads and writes those faster than the library, and needs no time to warm up.
 *
 * A length is checked before it is trusted. A frame above {@link frameBytesMax} ends the stream with an error instead
 * of filling the memory, and so does a short one that would unpack to more than that.
 */
import { Packr, RESERVE_START_SPACE } from "msgpackr";
import { compress, compressAboveBytes, decompress } from "../../storage/compression.ts";

/**
 * Largest frame without its header: about the most that three bytes can express. The state of a key is smaller (see
 * replication/batch).
 */
export const frameBytesMax = (16 * 1024 - 64) * 1024;
const headerBytes = 4;
/** What a message takes on the heap besides its encoded size. */
export const messageBytes = 1_024;
/** The first byte of the header. */
const [plain, compressed, json] = [0, 1, 2];

export class FrameError extends Error {
  readonly kind: "too_large" | "malformed";
  constructor(kind: "too_large" | "malformed", message: string) {
    super(message);
    this.name = "FrameError";
    this.kind = kind;
  }
}

const packr = new Packr({ useRecords: false, mapsAsObjects: true });

/** Encodes one frame, ready to be written. Throws FrameError "too_large". */
export function encodeFrame(value: unknown): Buffer {
  const frame = packr.pack(value, RESERVE_START_SPACE | headerBytes);
  return headed(frame, plain);
}

/**
 * Compresses a frame of `encodeFrame` when that makes it shorter. For peers only: between a node and the lab on the same
 * machine, compression would be wasted work.
 */
export function shortFrame(frame: Buffer): Buffer {
  const short = compress(frame.subarray(headerBytes));
  if (short === null) return frame;
  return headed(Buffer.concat([frame.subarray(0, headerBytes), short]), compressed);
}

/** Encodes one frame of numbers and texts. Throws FrameError "too_large". */
export const encodeJsonFrame = (items: readonly unknown[]): Buffer =>
  headed(Buffer.from(headerRoom + JSON.stringify(items)), json);

const headerRoom = " ".repeat(headerBytes);

/** Fills in the header, for which the frame has left room. */
function headed(frame: Buffer, kind: number): Buffer {
  const length = frame.length - headerBytes;
  if (length > frameBytesMax) throw tooLarge(length);
  frame.writeUInt8(kind, 0);
  frame.writeUIntBE(length, 1, 3);
  return frame;
}

/** Splits a stream of chunks into values. */
export class FrameDecoder {
  /** The size of the last value that `next` returned, after decompression. */
  lastBytes = 0;
  readonly #bytesMax: number;
  #chunks: Buffer[] = [];
  /** Where the next frame begins in the first chunk. */
  #at = 0;
  #size = 0;
  /** Chunks are joined only when they have this many bytes: the next header, or its whole frame. */
  #needed = headerBytes;

  /** Use a smaller limit for a peer that has not proved its identity yet. */
  constructor(bytesMax = frameBytesMax) {
    this.#bytesMax = bytesMax;
  }

  /** Bytes that are not decoded yet. */
  get pendingBytes(): number {
    return this.#size;
  }

  /** Returns the values that this chunk completes. After a FrameError the stream cannot be used any more. */
  push(chunk: Buffer): unknown[] {
    this.add(chunk);
    const values: unknown[] = [];
    while (this.hasFrame()) values.push(this.next());
    return values;
  }

  /** Keeps the chunk without decoding it. */
  add(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#size += chunk.length;
  }

  /** Throws FrameError. */
  hasFrame(): boolean {
    if (this.#size < this.#needed) return false;
    if (this.#chunks.length > 1) {
      this.#chunks[0] = this.#chunks[0]!.subarray(this.#at);
      this.#chunks = [Buffer.concat(this.#chunks, this.#size)];
      this.#at = 0;
    }
    this.#needed = headerBytes + this.#lengthAt(this.#chunks[0]!, this.#at);
    return this.#size >= this.#needed;
  }

  /** Decodes one frame, right after `hasFrame` has returned true. Throws FrameError. */
  next(): unknown {
    const bytes = this.#chunks[0]!;
    const [kind, start, end] = [bytes[this.#at], this.#at + headerBytes, this.#at + this.#needed];
    this.#size -= this.#needed;
    this.#needed = headerBytes;
    this.#at = this.#size > 0 ? end : 0;
    if (this.#size === 0) this.#chunks = [];
    this.lastBytes = end - start;
    if (kind === json) return decodeJson(bytes.toString("utf8", start, end));
    if (kind === plain) return decode(bytes, start, end);
    const whole = this.#decompress(bytes.subarray(start, end));
    this.lastBytes = whole.length;
    return decode(whole);
  }

  #lengthAt(bytes: Buffer, at: number): number {
    const kind = bytes[at]!;
    const length = bytes.readUIntBE(at + 1, 3);
    if (kind > json) throw malformed(`begins with ${kind}, which means nothing`);
    if (length > this.#bytesMax) throw tooLarge(length, this.#bytesMax);
    return length;
  }

  #decompress(body: Buffer): Buffer {
    // The limit is that low only before the handshake is over, and this program never compresses such short frames.
    if (this.#bytesMax <= compressAboveBytes) throw malformed("is compressed and should not be");
    try {
      return decompress(body, this.#bytesMax);
    } catch (error) {
      if (error instanceof RangeError) {
        throw new FrameError("too_large", `A frame comes to more than the limit of ${this.#bytesMax} bytes.`);
      }
      throw malformed(`cannot be decompressed (${String(error)})`);
    }
  }
}

function decode(bytes: Buffer, start = 0, end = bytes.length): unknown {
  try {
    return packr.unpack(bytes, { start, end });
  } catch (error) {
    throw malformed(`is not MessagePack (${String(error)})`);
  }
}

function decodeJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw malformed(`is not JSON (${String(error)})`);
  }
}

const malformed = (what: string) => new FrameError("malformed", `A frame ${what}.`);

function tooLarge(length: number, max = frameBytesMax): FrameError {
  return new FrameError("too_large", `A frame of ${length} bytes is over the limit of ${max}.`);
}
