/**
 * Reads the bodies of requests: up to a limit, unpacked and decoded.
 *
 * Programs, editors and shells encode text in several ways. A body is decoded as it says (by its byte order mark,
 * `Content-Encoding` and `charset`). If it cannot be read for certain, it is refused with a message that names the
 * reason, and never guessed at.
 */
import { isAscii } from "node:buffer";
import type { IncomingMessage } from "node:http";
import { gunzipSync } from "node:zlib";
import { parseJson } from "../../../shared/text/json.ts";
import type { JsonLimits } from "../../../shared/text/json-size.ts";
import { decodeText, TextError } from "../../files/text.ts";
import { HttpError, type RequestHead } from "./http.ts";
import { inFlight } from "../limits/in-flight.ts";
import { jsonProblem } from "../limits/json.ts";
import { smallBytesMax, uploads } from "../limits/uploads.ts";

/**
 * After a body was refused, how long the rest of it is read and thrown away, so that the client sees the answer before
 * the connection is cut.
 */
const discardMs = 2_000;

/** Length of the body as the request announces it. */
export const announcedBytes = ({ headers }: IncomingMessage) => Number(headers["content-length"] ?? 0);

/** Throws HttpError. */
function textOf(request: RequestHead, bytes: Buffer): string {
  const { charset, mark } = charsetOf(request);
  if (charset !== null && !isAscii(bytes)) {
    throw new HttpError("unsupported_encoding", `The body is declared as ${charset}: send it in UTF-8.`);
  }
  try {
    return decodeText(
      mark === null || bytes.indexOf(mark) === 0 ? bytes : Buffer.concat([mark, bytes]),
      "The body",
    );
  } catch (error) {
    if (error instanceof TextError) throw new HttpError("bad_input", error.message);
    throw error;
  }
}

/**
 * Reads the body as JSON; undefined when there is none. `expected` says what the body must look like. `bytesMax`
 * limits both the bytes that are sent and the bytes that they unpack to. Throws HttpError.
 */
export async function readJson(
  request: IncomingMessage,
  bytesMax: number,
  expected: string,
  limits?: JsonLimits,
): Promise<unknown> {
  const isPacked = isGzip(request);
  const sent = await readBytes(request, bytesMax);
  const bytes = isPacked && sent.length > 0 ? unpack(sent, bytesMax) : sent;
  const refusal = uploads.reserve(request, bytes.length);
  if (refusal !== null) throw refusal;
  // Bodies that time out together would all be parsed before the first of them is refused.
  if (inFlight.lacksRoom(bytes.length) && (await inFlight.wait(bytes.length, request.socket)) === false)
    throw inFlight.refuse();
  inFlight.parsing(request, bytes.length);
  return decodeJson(request, bytes, expected, limits);
}

/** Like `readJson`, for a body that has arrived and is not packed. */
export function decodeJson(
  request: RequestHead,
  bytes: Buffer,
  expected: string,
  limits?: JsonLimits,
): unknown {
  if (bytes.length === 0) return undefined;
  const text = textOf(request, bytes);
  if (text.trim() === "") return undefined;
  const problem = jsonProblem(text, limits);
  // Not 413: a malformed body gets the same code whether or not the heap is large enough to parse it.
  if (problem !== null) throw new HttpError("bad_input", `The body ${problem}. ${expected}`);
  const json = parseJson(text);
  if (json === undefined) throw new HttpError("bad_input", expected);
  return json;
}

/**
 * Refuses a body above the limit, or beyond the budget of all uploads: before reading it, or, if the request did not
 * announce its length, while reading. A small body counts as its bytes arrive.
 */
export function readBytes(request: IncomingMessage, bytesMax: number): Promise<Buffer> {
  const refusalAt = (bytes: number) =>
    bytes > bytesMax ? overLimit(bytesMax) : uploads.reserve(request, bytes);
  const announced = announcedBytes(request);
  const early = refusalAt(announced);
  if (early !== null) {
    discard(request);
    return Promise.reject(early);
  }
  return new Promise((resolve, reject) => {
    let chunks: Buffer[] = [];
    let size = 0;
    let counted = 0;
    const count = (bytes: number): HttpError | null => {
      if (!inFlight.arriving(counted, bytes)) return inFlight.refuse();
      counted = bytes;
      return null;
    };
    const take = (chunk: Buffer) => {
      size += chunk.length;
      chunks.push(chunk);
      const isCounted = size !== announced && Math.max(size, announced) <= smallBytesMax;
      const refusal = refusalAt(size) ?? count(isCounted ? size : 0);
      if (refusal === null) return;
      count(0);
      discard(request);
      chunks = [];
      request.off("data", take);
      reject(refusal);
    };
    request.on("data", take);
    request.on("end", () => {
      count(0);
      // The listeners live as long as the request, and must not keep its bytes.
      const all = chunks.splice(0);
      resolve(all.length === 1 ? all[0]! : Buffer.concat(all));
    });
    request.on("error", reject);
    request.on("close", () => {
      count(0);
      if (!request.complete) reject(new HttpError("bad_input", "The request ended before its body did."));
    });
  });
}

const overLimit = (bytesMax: number) =>
  new HttpError("too_large", `The body is over the limit of ${bytesMax} bytes.`);

function discard(request: IncomingMessage): void {
  const timer = setTimeout(() => request.destroy(), discardMs);
  timer.unref();
  request.once("close", () => clearTimeout(timer));
  request.resume();
}

/** Throws HttpError for a content encoding other than gzip. */
function isGzip(request: IncomingMessage): boolean {
  const coding = request.headers["content-encoding"]?.trim().toLowerCase() ?? "";
  if (coding === "" || coding === "identity") return false;
  if (coding === "gzip" || coding === "x-gzip") return true;
  discard(request);
  throw new HttpError(
    "unsupported_encoding",
    `The body is encoded as ${coding}: send it uncompressed, or with Content-Encoding: gzip.`,
    ["Accept-Encoding", "gzip, identity"],
  );
}

function unpack(bytes: Buffer, bytesMax: number): Buffer {
  try {
    return gunzipSync(bytes, { maxOutputLength: bytesMax });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ERR_BUFFER_TOO_LARGE") throw overLimit(bytesMax);
    throw new HttpError(
      "bad_input",
      "The body is declared as gzip, but cannot be decompressed: it is truncated, damaged, or not compressed.",
    );
  }
}

/** Byte order marks, for texts in UTF-16 whose charset names the byte order instead. */
const marks: Readonly<Record<string, Buffer>> = {
  "utf-16le": Buffer.from([0xff, 0xfe]),
  "utf-16be": Buffer.from([0xfe, 0xff]),
};

/** `charset` is one that can only be read where it agrees with UTF-8; null for all others. */
function charsetOf({ headers }: RequestHead): { charset: string | null; mark: Buffer | null } {
  const [, named] = /;\s*charset\s*=\s*"?([^\s";]+)/i.exec(headers["content-type"] ?? "") ?? [];
  if (named === undefined) return { charset: null, mark: null };
  const charset = named.toLowerCase();
  const mark = Object.hasOwn(marks, charset) ? marks[charset]! : null;
  const isRead = mark !== null || ["utf-8", "utf8", "utf-16"].includes(charset);
  return { charset: isRead ? null : charset, mark };
}
