/** The basics of the node's HTTP side: its errors, and the two ways to answer. */
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import { allowing } from "../../http/methods.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import type { Shortfall } from "../../../shared/shortfall.ts";

/** What is known of a request before its body is read. */
export type RequestHead = Pick<IncomingMessage, "method" | "url" | "headers" | "socket">;

/** What a request asks for. */
export interface Target {
  readonly path: string;
  /** The part after the question mark. */
  readonly query: string;
}

/** The part of a ServerResponse that an answer in one piece needs. */
export interface Responder {
  readonly destroyed: boolean;
  writeHead(status: number, headers: string[]): unknown;
  end(body: string | Buffer, encoding: "utf8"): unknown;
}

export type ErrorCode = keyof typeof statusOf;

export const statusOf = {
  /** The path, an option, a header or the body is wrong. */
  bad_input: 400,
  /** The request's `n`, `r` or `w` is not possible. */
  bad_quorum: 400,
  /** The context or causal session cannot be used in this cluster. Read again without it. */
  bad_context: 400,
  /** The node speaks only TLS. Use `https://`. */
  tls_required: 400,
  /** The access token is missing or unknown. */
  unauthorized: 401,
  /** The node does not accept requests from this machine, `Host` header or web page. */
  forbidden: 403,
  /** The access token lacks the right for this request. */
  missing_right: 403,
  /** The key has no value, or the path names nothing. */
  not_found: 404,
  /** The cluster has no such member. */
  no_such_member: 404,
  /** The path does not take this method. */
  method_not_allowed: 405,
  /** The request did not arrive whole in time. Send it again. */
  request_timeout: 408,
  /** The request is not possible in the cluster's present state. */
  refused: 409,
  /** The request is too large, or the key has too many siblings. */
  too_large: 413,
  /** The node cannot unpack this `Content-Encoding`. Use gzip, or none. */
  unsupported_encoding: 415,
  /** The path is a WebSocket. */
  upgrade_required: 426,
  /** The key has a value under a merging strategy. Read it, and send the context with the `PUT`. */
  context_required: 428,
  /** An unexpected failure of the node. */
  internal: 500,
  /** Reserved for a request that the node does not support. */
  not_implemented: 501,
  /** Too few replicas responded, or no leader took the request. */
  quorum_not_met: 503,
  /** The node cannot serve this now. Try again, or ask another. */
  unavailable: 503,
  /** The node is leaving the cluster. Ask another. */
  leaving: 503,
  /** The node is still reading its log. Try again. */
  replaying: 503,
  /** The request was not confirmed in time. A write may still take effect. */
  timed_out: 504,
  /** A strong request with `forward=false` reached a follower. Ask the node in `leader`. */
  not_leader: 421,
  /** The key does not have the value or version that `if` expects. */
  compare_failed: 412,
  /** No replica in reach has a write that the session or context names. Try again. */
  not_yet: 503,
  /** The value cannot be used, for example by the key's conflict strategy. */
  bad_value: 400,
  /** The node has too many connections or requests in flight, or its request queue is full. Try again later. */
  busy: 503,
  /** The node has no room for more data. Delete some, or give it a larger heap. */
  out_of_memory: 507,
} as const;

/** An answer that is an error: `message` is one sentence that says what to do. */
export class HttpError extends Error {
  readonly code: ErrorCode;
  readonly headers: readonly string[];
  /** The code that the client sees; it may be more specific than the one that determines the status. */
  readonly shown: string;
  /** False when the request may have had an effect. */
  readonly definite: boolean;
  readonly details: ErrorDetails;
  constructor(
    code: ErrorCode,
    message: string,
    headers: readonly string[] = [],
    shown: string = code,
    definite = true,
    details: ErrorDetails = {},
  ) {
    super(message);
    this.name = "HttpError";
    this.code = code;
    this.headers = headers;
    this.shown = shown;
    this.definite = definite;
    this.details = details;
  }
}

/** Fields that tell errors of one code apart. */
interface ErrorDetails {
  readonly reason?: "unknown_route";
  readonly shortfall?: Shortfall | undefined;
}

export const unknownRoute = (path: string, advice: string): HttpError =>
  new HttpError("not_found", `There is nothing at ${path}; ${advice}.`, [], "not_found", true, {
    reason: "unknown_route",
  });

export const notAllowed = (message: string, methods: readonly string[]) =>
  new HttpError("method_not_allowed", message, ["Allow", allowing(methods)]);

/** `definite` means that the operation certainly had no effect. */
export const errorBody = (code: string, message: string, definite = true, details?: ErrorDetails) => ({
  error: { code, message: shortened(message, messageCharsMax), definite, ...details },
});

/** A message may quote the request, which can have megabytes. */
const messageCharsMax = 2_000;

/** Leaves out the middle of a longer text. */
export const shortened = (text: string, charsMax: number): string =>
  text.length <= charsMax
    ? text
    : `${text.slice(0, charsMax / 2)}…${text.slice(-charsMax / 2)}`.toWellFormed();

export function sendJson(
  response: Responder,
  status: number,
  body: unknown,
  headers: readonly string[] = [],
): void {
  send(response, status, "application/json; charset=utf-8", `${JSON.stringify(body)}\n`, headers);
}

/** A longer text is sent as bytes, so that it waits for a slow client outside the heap. */
const textCharsMax = 64 * 1024;

/** Sends head and body in one write, when the body is a short text. Does nothing when the client has gone. */
export function send(
  response: Responder,
  status: number,
  contentType: string,
  content: string | Buffer,
  headers: readonly string[] = [],
): void {
  if (response.destroyed) return;
  const body = typeof content === "string" && content.length > textCharsMax ? Buffer.from(content) : content;
  response.writeHead(status, [
    "Content-Type",
    contentType,
    "Content-Length",
    String(Buffer.byteLength(body)),
    "Cache-Control",
    "no-store",
    "X-Content-Type-Options",
    "nosniff",
    ...headers,
  ]);
  response.end(body, "utf8");
}

export function sendError(response: Responder, error: unknown): void {
  if (error instanceof HttpError) {
    sendJson(
      response,
      statusOf[error.code],
      errorBody(error.shown, error.message, error.definite, error.details),
      error.headers,
    );
  } else {
    sendJson(
      response,
      500,
      errorBody("internal", `The node failed at this request: ${String(error)}`, false),
    );
  }
}

/** Answers with an error where there is no response to send it with, and closes the connection. */
export function refuseConnection(socket: Duplex, error: unknown): void {
  const code = error instanceof HttpError ? error.code : "internal";
  const body = JSON.stringify(errorBody(code, messageOf(error)));
  const headers = error instanceof HttpError ? error.headers : [];
  const lines = headers.map((text, at) => (at % 2 === 0 ? `${text}: ` : `${text}\r\n`)).join("");
  if (socket.writable) {
    socket.write(
      `HTTP/1.1 ${statusOf[code]} Refused\r\n${lines}Content-Type: application/json\r\nContent-Length: ${Buffer.byteLength(body)}\r\nConnection: close\r\n\r\n${body}`,
    );
  }
  closeConnection(socket);
}

/** Closing at once would reset the connection of a client that still sends, and it might lose the last answer. */
const lingerMs = 2_000;

/** Ends the node's side now, and closes the connection soon, whatever the client does. */
export function closeConnection(socket: Duplex): void {
  const timer = setTimeout(() => socket.destroy(), lingerMs).unref();
  socket.once("close", () => clearTimeout(timer)).end();
}
