/**
 * Recognises plain requests: PUT, GET or DELETE of a key in HTTP/1.1, with a short body of a stated length.
 *
 * This is not a parser of HTTP. It accepts a small part of what Node's parser accepts, and reads that part in the same
 * way. It refuses nothing: whatever is unusual, doubtful or wrong is "other", and Node's parser decides about it.
 */
import { timingSafeEqual } from "node:crypto";
import { dataPath } from "../../../../worker/http/keys.ts";
import { isCondition } from "../../../../worker/http/request-head.ts";

type PlainHeaders = Readonly<Record<string, string>>;

export interface PlainRequest {
  readonly method: string;
  readonly url: string;
  /** By their names in lower case. */
  readonly headers: PlainHeaders;
  /** Where the body begins and ends in the bytes. They may end before it does. */
  readonly bodyAt: number;
  readonly end: number;
}

/** Half of Node's limit. */
const headBytesMax = 8 * 1024;
/** Beside a longer body, the time for the head does not matter. */
const bodyBytesMax = 64 * 1024;
const keptBodyBytesMax = 512;

const requestLine = new RegExp(`^(PUT|GET|DELETE) (${dataPath}[!-~]+) HTTP/1\\.1\\r\\n`);
const headerLine = /^([A-Za-z][A-Za-z0-9-]*): ?([!-~](?:[ -~]*[!-~])?)$/;
/** These change how a request is read, or what becomes of its connection. */
const unusual = ["transfer-encoding", "content-encoding", "expect", "upgrade", "proxy-connection"];

/** Reads the requests of one connection. */
export class PlainRequests {
  /** The header lines of the previous request: a client mostly sends the same ones again. */
  #lines = "";
  #headers: PlainHeaders | null = null;
  /** Those lines as bytes, if they hold an access token. Behind a proxy, the next request may be another client's. */
  #withToken: Buffer | null = null;

  /** Returns the request at the beginning of the bytes; null when it is not plain, or when its head is not complete. */
  read(bytes: Buffer): PlainRequest | null {
    let text = bytes.toString("latin1", 0, headBytesMax);
    const headEnd = text.indexOf("\r\n\r\n");
    // The connection keeps a part of the text, and with it the whole.
    if (text.length > headEnd + keptBodyBytesMax) text = bytes.toString("latin1", 0, headEnd + 4);
    const line = requestLine.exec(text);
    if (line === null || headEnd === -1) return null;
    const from = line[0].length;
    const lines = text.slice(from, headEnd);
    if (!this.#isRepeated(lines, bytes, from)) {
      this.#headers = headersIn(lines, bytes, from);
      this.#withToken = this.#headers?.["authorization"] === undefined ? null : Buffer.from(lines, "latin1");
    }
    this.#lines = lines;
    const headers = this.#headers;
    if (headers === null) return null;
    const bodyAt = headEnd + 4;
    const end = bodyAt + Number(headers["content-length"] ?? 0);
    return { method: line[1]!, url: line[2]!, headers, bodyAt, end };
  }

  #isRepeated(lines: string, bytes: Buffer, from: number): boolean {
    const before = this.#withToken;
    if (before === null) return lines === this.#lines;
    return (
      lines.length === before.length && timingSafeEqual(before, bytes.subarray(from, from + lines.length))
    );
  }
}

/** The lines begin at `from` in the bytes. */
function headersIn(lines: string, bytes: Buffer, from: number): PlainHeaders | null {
  const headers: Record<string, string> = {};
  let at = from;
  for (const line of lines.split("\r\n")) {
    const found = headerLine.exec(line);
    if (found === null) return null;
    const name = found[1]!.toLowerCase();
    if (name in headers || unusual.includes(name) || isCondition(name)) return null;
    const end = at + line.length;
    // A part of the text would keep the whole request in memory, and an Idempotency-Key stays with its key.
    headers[name] = bytes.toString("latin1", end - found[2]!.length, end);
    at = end + 2;
  }
  const { host, connection = "keep-alive", "content-length": length = "0" } = headers;
  const isShort = /^\d{1,5}$/.test(length) && Number(length) <= bodyBytesMax;
  return host !== undefined && connection.toLowerCase() === "keep-alive" && isShort ? headers : null;
}
