/**
 * The decoder of HTTP/1.1 (RFC 9112). A request is named by its method, and a response by its status. The text of a
 * response repeats its request, so that one pattern in `heartbeats` folds both. HTTP/2 and TLS get no names.
 */
import { hidePasswords } from "../passwords.ts";
import type { Decoded, Decoder } from "../types.ts";
import { decoded, decoderOf, demand, type Found, Input, type Parser, Unanswered } from "./input.ts";
import { readable } from "./text.ts";

interface Request {
  readonly method: string;
  readonly target: string;
}

/** `request`: missing when the decoder has lost track. `length`: of the body, where the head gives it. */
export interface Head {
  readonly request: Request | undefined;
  readonly status?: number;
  readonly length: number | "chunked" | "until-close";
  readonly message: Decoded;
}

/** What to make of one request or response: its message, and a parser that finds messages in its body. */
export interface Reading {
  readonly message?: Decoded;
  readonly body?: (input: Input, found: Found) => Parser;
}

const requestLine = /^([A-Z][A-Z_-]{0,19}) (\S+) HTTP\/1\.[01]$/u;
const statusLine = /^HTTP\/1\.[01] (\d{3})(?: (.*))?$/u;
const framingHeader = /^(content-length|transfer-encoding):(.*)$/iu;

/** `read` lets a protocol on top of HTTP give its own names. */
export function httpDecoder(read = ({ message }: Head): Reading => ({ message })): Decoder {
  const unanswered = new Unanswered<Request>();

  function* out(input: Input, found: Found): Parser {
    for (;;) {
      const [, method = "", target = ""] = yield* firstLine(input, requestLine);
      const request = { method, target: readable(hidePasswords(target)) };
      const length = (yield* headers(input)) ?? 0;
      unanswered.add(request);
      const message = decoded(method, `${method} ${request.target}`);
      yield* body(input, length, read({ request, length, message }), found);
    }
  }

  function* back(input: Input, found: Found): Parser {
    // Interim responses (1xx) come before the final one, and belong to the same request.
    let request: Request | undefined;
    for (;;) {
      const [, code = "", reason = ""] = yield* firstLine(input, statusLine);
      const status = Number(code);
      const declared = (yield* headers(input)) ?? "until-close";
      request ??= unanswered.answer();
      const isTunnel = status === 101 || (request?.method === "CONNECT" && code.startsWith("2"));
      const isEmpty =
        isTunnel || status < 200 || status === 204 || status === 304 || request?.method === "HEAD";
      const length = isEmpty ? 0 : declared;
      const said = readable(`${code} ${reason}`.trim());
      const message = decoded(code, request ? `${said} for ${request.method} ${request.target}` : said);
      yield* body(input, length, read({ request, status, length, message }), found);
      if (isTunnel) return;
      if (status >= 200) request = undefined;
    }
  }

  return decoderOf({ out, back });
}

function* firstLine(input: Input, shape: RegExp): Parser<RegExpExecArray> {
  let line = "";
  while (line === "") line = yield* input.line();
  const parts = shape.exec(line);
  demand(parts !== null);
  return parts;
}

/** Reads the headers, and returns what they say of the body's length. */
function* headers(input: Input): Parser<Head["length"] | undefined> {
  let length: number | undefined;
  let coding: string | undefined;
  for (let line = yield* input.line(); line !== ""; line = yield* input.line()) {
    const [, name, value = ""] = framingHeader.exec(line) ?? [];
    if (name?.toLowerCase() === "content-length") length = Number(value);
    else if (name !== undefined) coding = value.trim().toLowerCase();
  }
  if (coding !== undefined) return coding.endsWith("chunked") ? "chunked" : "until-close";
  demand(length === undefined || (Number.isSafeInteger(length) && length >= 0));
  return length;
}

/** A body without a length may be a stream that never ends, so its message counts as soon as the head is there. */
function* body(
  input: Input,
  length: Head["length"],
  { message, body: parse }: Reading,
  found: Found,
): Parser {
  const inner = parse && new Input((bytes) => parse(bytes, found));
  const see = inner && ((piece: Uint8Array) => void inner.feed(piece));
  if (typeof length === "number") yield* input.skip(length, see);
  if (message) found(message);
  if (length === "until-close") yield* input.skip(Infinity, see);
  if (length !== "chunked") return;
  for (;;) {
    const size = Number.parseInt(yield* input.line(), 16);
    demand(size >= 0);
    if (size === 0) break;
    yield* input.skip(size, see);
    demand((yield* input.line()) === "");
  }
  // The trailers.
  yield* headers(input);
}
