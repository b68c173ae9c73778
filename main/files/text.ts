/**
 * Reads the text files of users: scenarios, histories, cluster files, merge functions, secrets. Where large files are
 * usual, they may be packed with gzip or Zstandard.
 */
import { readSync } from "node:fs";
import { constants, gunzipSync } from "node:zlib";
import {
  decodeBeginning,
  decodeText,
  type DecodingOptions,
  TextDecoding,
  TextError,
} from "../../shared/text/decode.ts";
import { type Packing, packingOf, unpacked } from "./unpack.ts";
import { withFile } from "./with-file.ts";

export { TextError };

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
    if (isGzipUsual && packingOf(bytes) === "gzip")
      bytes = gunzipSync(bytes, { maxOutputLength: bytesMax + 1 });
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
    throw error instanceof TextError ? error : unreadable(name, error, packing);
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
    const bytes =
      packingOf(read) === "gzip" ? gunzipSync(read, { finishFlush: constants.Z_SYNC_FLUSH }) : read;
    return decodeBeginning(bytes);
  } catch {
    return "";
  }
}

const headBytes = 16;

export const isSqlite = (path: string): boolean =>
  readAtMost(path, headBytes).toString("latin1") === "SQLite format 3\0";

const packingOfFile = (path: string) => packingOf(readAtMost(path, headBytes));
