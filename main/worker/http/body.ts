/** Reads the bodies of requests: up to a limit, unpacked as `Content-Encoding` says, and decoded. */
import type { IncomingMessage } from "node:http";
import { gunzipSync } from "node:zlib";
import { TextError, tryDecodeText } from "../../../shared/text/decode.ts";
import { parseJson } from "../../../shared/text/json.ts";
import type { JsonLimits } from "../../../shared/text/json-size.ts";
import { HttpError } from "./http.ts";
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
  return decodeJson(bytes, expected, limits);
}

/** Like `readJson`, for a body that has arrived and is not packed. */
export function decodeJson(bytes: Buffer, expected: string, limits?: JsonLimits): unknown {
  if (bytes.length === 0) return undefined;
  const text = tryDecodeText(bytes, "The body", { ignoresLines: true });
  if (text instanceof TextError) throw new HttpError("bad_input", text.message);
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
