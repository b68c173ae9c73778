/**
 * Reads every text that comes from a user: scenarios, histories, cluster files, merge functions, secrets, bodies of
 * requests.
 *
 * People, Windows and spreadsheets save text in several ways. The marks of a file are trusted: UTF-8 with or without a
 * byte order mark, UTF-16 with one, and gzip or Zstandard where large files are usual. If lines end only with carriage returns, as
 * old programs write them, these count as line ends. Anything else is refused with its name, because a guess could make
 * two different texts equal, and a verdict about them wrong.
 */
import { isAscii } from "node:buffer";
import { readSync } from "node:fs";
import { constants, gunzipSync } from "node:zlib";
import { type Packing, packingOf, unpacked } from "./unpack.ts";
import { withFile } from "./with-file.ts";

/** `message` is one sentence with the file's name: what the file is, and what to do. */
export class TextError extends Error {}

/** The file is an SQLite database. */
class DatabaseError extends TextError {}

type Encoding = "utf-8" | "utf-16le" | "utf-16be";

const marks: readonly { readonly bytes: readonly number[]; readonly encoding: Encoding }[] = [
  { bytes: [0xef, 0xbb, 0xbf], encoding: "utf-8" },
  { bytes: [0xff, 0xfe], encoding: "utf-16le" },
  { bytes: [0xfe, 0xff], encoding: "utf-16be" },
];

const gzip = [0x1f, 0x8b];
const sqlite = [...Buffer.from("SQLite format 3\0")];

/** First bytes of files that are certainly not texts, and what to do about them. */
const foreign: readonly { readonly bytes: readonly number[]; readonly is: string }[] = [
  { bytes: gzip, is: "is packed with gzip: unpack it first" },
  {
    bytes: [0x50, 0x4b, 0x03, 0x04],
    is: "is a zip archive or an office document: unpack it, or save it as text",
  },
  { bytes: [0x28, 0xb5, 0x2f, 0xfd], is: "is packed with Zstandard: unpack it first" },
  { bytes: [0x42, 0x5a, 0x68], is: "is packed with bzip2: unpack it first" },
  { bytes: [0xfd, 0x37, 0x7a, 0x58, 0x5a], is: "is packed with xz: unpack it first" },
  { bytes: [0xff, 0xfe, 0x00, 0x00], is: "is saved as UTF-32: save it as UTF-8" },
  { bytes: [0x00, 0x00, 0xfe, 0xff], is: "is saved as UTF-32: save it as UTF-8" },
  { bytes: sqlite, is: "is an SQLite database, not a text" },
  { bytes: [...Buffer.from("%PDF-")], is: "is a PDF, not a text" },
];

const begins = (bytes: Uint8Array, with_: readonly number[]) => with_.every((byte, at) => bytes[at] === byte);

/**
 * Describes a file that is not a text, by its first bytes, in words that follow its name; null when it may be a text.
 */
export const foreignKind = (head: Uint8Array): string | null =>
  foreign.find(({ bytes }) => begins(head, bytes))?.is ?? null;

const encodingOf = (bytes: Uint8Array): Encoding =>
  marks.find((mark) => begins(bytes, mark.bytes))?.encoding ?? "utf-8";

interface DecodingOptions {
  /** Passes zero bytes on instead of refusing the text, for a caller that skips damaged lines. */
  readonly keepsZeros?: boolean;
}

/**
 * Decodes a text that arrives in pieces. `push` and `end` throw TextError with `name`, and with the line if a byte
 * cannot be read.
 */
export class TextDecoding {
  readonly #name: string;
  readonly #keepsZeros: boolean;
  /** The first bytes, collected until there are enough to recognise the encoding. */
  #head: Buffer | null = Buffer.alloc(0);
  #decoder = new TextDecoder("utf-8", { fatal: true });
  #encoding: Encoding = "utf-8";
  #lines = 1;
  #isLineBegun = true;
  /** Whether lines end with carriage returns only. The first line end decides; undefined until then. */
  #hasReturnsOnly: boolean | undefined;
  /** Carriage returns at the end of a piece, held back until the next character decides what they mean. */
  #pendingReturns = "";

  constructor(name: string, { keepsZeros = false }: DecodingOptions = {}) {
    this.#name = name;
    this.#keepsZeros = keepsZeros;
  }

  push(bytes: Buffer): string {
    if (this.#head === null) return this.#decode(bytes, true);
    this.#head = Buffer.concat([this.#head, bytes]);
    return this.#head.length < headBytes ? "" : this.#begin(true);
  }

  end(): string {
    return (this.#head === null ? "" : this.#begin(true)) + this.#decode(Buffer.alloc(0), false);
  }

  #begin(stream: boolean): string {
    const head = this.#head!;
    this.#head = null;
    const found = foreignKind(head);
    if (begins(head, sqlite)) throw new DatabaseError(`${this.#name} ${found}.`);
    if (found !== null) throw new TextError(`${this.#name} ${found}.`);
    this.#encoding = encodingOf(head);
    this.#decoder = new TextDecoder(this.#encoding, { fatal: true });
    return this.#decode(head, stream);
  }

  #decode(bytes: Buffer, stream: boolean): string {
    let text: string;
    try {
      text = this.#decoder.decode(bytes, { stream });
    } catch {
      throw new TextError(this.#notText(bytes));
    }
    if (!this.#keepsZeros && text.includes("\0")) throw new TextError(this.#withZeros(text));
    text = this.#withLineEnds(text, stream);
    this.#lines += countLines(text);
    return this.#withoutMarks(text);
  }

  /** `isMore` means that the text continues after this piece. */
  #withLineEnds(piece: string, isMore: boolean): string {
    if (this.#hasReturnsOnly === false) return piece;
    const text = this.#pendingReturns + piece;
    this.#pendingReturns = "";
    if (this.#hasReturnsOnly === undefined) {
      const found = /\r*\n|\r+/.exec(text);
      if (found === null) return text;
      const [end] = found;
      if (isMore && !end.endsWith("\n") && found.index + end.length === text.length) {
        this.#pendingReturns = end;
        return text.slice(0, -end.length);
      }
      this.#hasReturnsOnly = !end.endsWith("\n");
    }
    return this.#hasReturnsOnly ? text.replaceAll("\r", "\n") : text;
  }

  /**
   * Removes byte order marks at the beginning of lines, where files were joined: they are invisible, but would become
   * part of a name or word.
   */
  #withoutMarks(text: string): string {
    if (text === "") return text;
    const isBegun = this.#isLineBegun;
    this.#isLineBegun = text.endsWith("\n");
    return text.includes("\uFEFF") ? text.replace(isBegun ? /^\uFEFF+/gm : /(?<=\n)\uFEFF+/g, "") : text;
  }

  #notText(bytes: Buffer): string {
    if (this.#encoding !== "utf-8")
      return `${this.#name} is damaged or cut short: it begins as UTF-16, but the rest is not valid UTF-16.`;
    const before = bytes.toString("latin1", 0, soundBytes(bytes));
    const line = this.#lines + countLines(before.includes("\n") ? before : before.replaceAll("\r", "\n"));
    return `${this.#name} is not valid UTF-8: line ${line} has an invalid byte. Save it as UTF-8.`;
  }

  /** To a reader of UTF-8, UTF-16 looks like text in which every second byte is zero. */
  #withZeros(text: string): string {
    const zeros = text.split("\0").length - 1;
    return zeros * 3 > text.length
      ? `${this.#name} looks like UTF-16 without a byte order mark: save it as UTF-8.`
      : `${this.#name} is not a text: line ${this.#lines + countLines(text.slice(0, text.indexOf("\0")))} holds a zero byte.`;
  }
}

const headBytes = 16;

const countLines = (text: string) => text.split("\n").length - 1;

/** Number of bytes from the beginning that are whole UTF-8 characters. */
function soundBytes(bytes: Buffer): number {
  let sound = 0;
  let bad = bytes.length;
  while (bad - sound > 1) {
    const middle = (sound + bad) >> 1;
    try {
      new TextDecoder("utf-8", { fatal: true }).decode(bytes.subarray(0, middle), { stream: true });
      sound = middle;
    } catch {
      bad = middle;
    }
  }
  return sound;
}

/** True for text in plain ASCII, as in nearly all requests: it needs no decoding and is read much faster. */
const isPlain = (bytes: Buffer) =>
  isAscii(bytes) &&
  !bytes.includes(0) &&
  // With carriage returns, the first line end must decide what they mean.
  !bytes.includes(0x0d) &&
  !foreign.some((other) => other.bytes[0] === bytes[0] && begins(bytes, other.bytes));

/** Decodes the bytes; `name` is used in messages. Throws TextError. */
export function decodeText(bytes: Buffer, name: string): string {
  if (isPlain(bytes)) return bytes.toString("latin1");
  const decoding = new TextDecoding(name);
  return decoding.push(bytes) + decoding.end();
}

/**
 * Checks a text from the command line or the environment. Node has decoded it, and has replaced everything that was not
 * UTF-8 by the same character, so two different texts would be equal. Throws TextError.
 */
export function typedText(text: string, name: string): string {
  if (!text.includes("\uFFFD")) return text;
  throw new TextError(
    `${name} contains a character that is not UTF-8: set the terminal to UTF-8, or use a file.`,
  );
}

export interface TextLimits {
  /** Size limit of the text, after unpacking. */
  readonly bytesMax: number;
  /** Whether to accept texts packed with gzip. */
  readonly gzip?: boolean;
  /** Name of the file in messages; by default its path. */
  readonly name?: string;
}

/** Reads a whole file of the user. Throws TextError, also when the file is missing or too large. */
export function readText(
  path: string,
  { bytesMax, gzip: isGzipUsual = false, name = path }: TextLimits,
): string {
  let bytes: Buffer;
  try {
    bytes = readAtMost(path, bytesMax + 1);
    if (isGzipUsual && begins(bytes, gzip)) bytes = gunzipSync(bytes, { maxOutputLength: bytesMax + 1 });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ERR_BUFFER_TOO_LARGE") throw tooLarge(name, bytesMax);
    throw unreadable(name, error, "gzip");
  }
  if (bytes.length > bytesMax) throw tooLarge(name, bytesMax);
  return decodeText(bytes, name);
}

const reasons: Readonly<Record<string, string>> = {
  ENOENT: "there is no such file",
  EISDIR: "it is a folder",
  EACCES: "this user may not read it",
};

function unreadable(name: string, error: unknown, packing: Packing | null): TextError {
  const { code = "", message } = error as NodeJS.ErrnoException;
  const reason = /^Z(STD)?_/.test(code)
    ? `it is packed with ${packing}, and ${code === "Z_BUF_ERROR" ? "cut short" : "damaged"}`
    : (reasons[code] ?? message);
  return new TextError(`${name} cannot be read: ${reason}.`);
}

const tooLarge = (name: string, bytesMax: number) =>
  new TextError(`${name} is larger than ${formatLimit(bytesMax)}.`);

const formatLimit = (bytes: number) =>
  bytes >= 2 ** 20 ? `${Math.floor(bytes / 2 ** 20)} MiB` : `${Math.floor(bytes / 2 ** 10)} KiB`;

/** Reads the file up to this length, so that a huge file does not fill the memory. */
export function readAtMost(path: string, length: number): Buffer {
  return withFile(path, "r", (file) => {
    const chunks: Buffer[] = [];
    let filled = 0;
    for (let read = -1; read !== 0 && filled < length; filled += read) {
      const chunk = Buffer.alloc(Math.min(1 << 16, length - filled));
      read = readSync(file, chunk, 0, chunk.length, null);
      chunks.push(chunk.subarray(0, read));
    }
    return Buffer.concat(chunks);
  });
}

/** Reads a large text piece by piece, packed with gzip or Zstandard or not. Throws TextError. */
export async function* textOf(path: string, name: string, options?: DecodingOptions): AsyncGenerator<string> {
  const decoding = new TextDecoding(name, options);
  const packing = packingOfFile(path);
  try {
    for await (const bytes of unpacked(path, packing)) yield decoding.push(bytes);
  } catch (error) {
    if (!(error instanceof TextError)) throw unreadable(name, error, packing);
    throw packing !== null && error instanceof DatabaseError
      ? new TextError(`${name} is a database packed with ${packing}: unpack it first.`)
      : error;
  }
  yield decoding.end();
}

/** The first bytes of a file, unpacked. Empty if they cannot be read. */
export async function headOf(path: string): Promise<Buffer> {
  const pieces = unpacked(path, packingOfFile(path));
  const first = await pieces.next().catch(() => null);
  await pieces.return(undefined);
  return first?.done === false ? first.value : Buffer.alloc(0);
}

/** The beginning of a text that may be packed with gzip, to tell its kind. Empty if it cannot be read. */
export function beginningOf(path: string): string {
  try {
    const read = readAtMost(path, 2 ** 16);
    const bytes = begins(read, gzip) ? gunzipSync(read, { finishFlush: constants.Z_SYNC_FLUSH }) : read;
    return new TextDecoder(encodingOf(bytes)).decode(bytes);
  } catch {
    return "";
  }
}

export const isSqlite = (path: string): boolean => begins(readAtMost(path, headBytes), sqlite);

const packingOfFile = (path: string) => packingOf(readAtMost(path, headBytes));
