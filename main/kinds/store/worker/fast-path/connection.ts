/**
 * One connection on the fast path. It answers plain requests one after the other, and hands itself over to Node's
 * server at the first request that it does not take, with all bytes from that request on.
 */
import type { Socket } from "node:net";
import type { Responder } from "../../../../worker/http/http.ts";
import { unreadAnswers } from "../../../../worker/http/unread-answers.ts";
import { inFlight } from "../../../../worker/limits/in-flight.ts";
import { type PlainRequest, PlainRequests } from "./plain-request.ts";

const { STATUS_CODES } = process.getBuiltinModule("node:http");

export interface ConnectionOwner {
  /** A connection is closed when it has not begun a request for this long. */
  readonly idleMs: number;
  /** A request that has begun must arrive whole within this time. */
  readonly arrivalMs: number;
  /** Whether the node may keep the body of this request until all of it has arrived. */
  admits(socket: Socket, request: PlainRequest): boolean;
  /** Returns false, with nothing done, when the request is not for the fast path. Otherwise it must be answered. */
  take(socket: Socket, request: PlainRequest, body: Buffer, responder: Responder): boolean;
  /** The socket is paused, and holds the bytes that were not answered. */
  handOver(socket: Socket): void;
  /** A body was cut short or came too late. `code` is what Node's server calls that. Must end the socket at once. */
  refuse(socket: Socket, code: "HPE_INVALID_EOF_STATE" | "ERR_HTTP_REQUEST_TIMEOUT"): void;
}

/** Node's server, too, closes a little later than it announces: a request may be on its way just then. */
const idleGraceMs = 1_000;

export class Connection implements Responder {
  readonly #socket: Socket;
  readonly #owner: ConnectionOwner;
  readonly #requests = new PlainRequests();
  readonly #idle: NodeJS.Timeout;
  /** The beginning of a request whose body has not arrived completely. */
  #begun: Buffer | null = null;
  /** The time limit of that request. */
  #arrival: NodeJS.Timeout | undefined;
  /** True from a request until its answer was taken by the socket. */
  #isBusy = false;
  /** True when the next request has waited for room already. */
  #hasWaited = false;
  #head = "";

  constructor(socket: Socket, owner: ConnectionOwner) {
    this.#socket = socket;
    this.#owner = owner;
    this.#idle = setTimeout(this.#timedOut, owner.idleMs + idleGraceMs).unref();
    socket.on("data", this.#received).on("end", this.#ended).on("error", this.#failed);
    socket.once("close", () => {
      this.#takeBegun();
      clearTimeout(this.#idle);
      clearTimeout(this.#arrival);
    });
  }

  get destroyed(): boolean {
    return !this.#socket.writable;
  }

  /** True from the head of a request until its answer has left. */
  get isAnswering(): boolean {
    return this.#isBusy || this.#begun !== null;
  }

  /** `headers` has names and values in turn. They are the node's own, and are not checked. */
  writeHead(status: number, headers: string[]): void {
    let head = `HTTP/1.1 ${status} ${STATUS_CODES[status]}\r\n`;
    for (let at = 0; at < headers.length; at += 2) head += `${headers[at]}: ${headers[at + 1]}\r\n`;
    const seconds = this.#owner.idleMs / 1_000;
    this.#head = `${head}Date: ${httpDate()}\r\nConnection: keep-alive\r\nKeep-Alive: timeout=${seconds}\r\n\r\n`;
  }

  end(body: string | Buffer): void {
    const socket = this.#socket;
    if (typeof body !== "string") socket.write(this.#head);
    if (socket.write(typeof body === "string" ? this.#head + body : body)) this.#goOn();
    else socket.once("drain", unreadAnswers.add(socket)).once("drain", this.#goOn);
  }

  readonly #received = (chunk: Buffer): void => {
    if (this.destroyed) return;
    if (this.#isBusy) return this.#putBack(chunk);
    const bytes = this.#begun === null ? chunk : Buffer.concat([this.#takeBegun()!, chunk]);
    const request = this.#requests.read(bytes);
    if (request === null) return this.#handOver(bytes);
    const { bodyAt, end } = request;
    if (end > bytes.length) {
      if (this.#arrival === undefined && !this.#owner.admits(this.#socket, request))
        return this.#handOver(bytes);
      // Node's server meets the same lack of room, and refuses the request.
      if (!inFlight.arriving(0, bytes.length)) return this.#handOver(bytes);
      this.#begun = bytes;
      this.#arrival ??= setTimeout(this.#tooLate, this.#owner.arrivalMs).unref();
      return;
    }
    clearTimeout(this.#arrival);
    this.#arrival = undefined;
    this.#isBusy = true;
    const mayWait =
      !this.#hasWaited && inFlight.lacksRoom(end - bodyAt) && this.#owner.admits(this.#socket, request);
    const room = mayWait ? inFlight.wait(end - bodyAt, this.#socket) : undefined;
    this.#hasWaited = room !== undefined;
    if (room !== undefined) {
      this.#putBack(bytes);
      return void room.then(this.#goOn);
    }
    if (!this.#owner.take(this.#socket, request, bytes.subarray(bodyAt, end), this)) this.#handOver(bytes);
    else if (end < bytes.length) this.#putBack(bytes.subarray(end));
  };

  readonly #goOn = (): void => {
    const socket = this.#socket;
    this.#isBusy = false;
    this.#idle.refresh();
    if (socket.readableEnded) socket.end();
    else if (socket.isPaused()) socket.resume();
  };

  readonly #ended = (): void => {
    if (this.#begun !== null) this.#owner.refuse(this.#socket, "HPE_INVALID_EOF_STATE");
    else if (!this.#isBusy) this.#socket.end();
  };

  readonly #timedOut = (): void => {
    if (!this.#isBusy && this.#begun === null) this.#socket.destroy();
  };

  readonly #tooLate = (): void => this.#owner.refuse(this.#socket, "ERR_HTTP_REQUEST_TIMEOUT");

  readonly #failed = (): void => void this.#socket.destroy();

  #takeBegun(): Buffer | null {
    const begun = this.#begun;
    inFlight.arriving(begun?.length ?? 0, 0);
    this.#begun = null;
    return begun;
  }

  /** The socket keeps the bytes, and stops reading when it has many. It reports its end only after them. */
  #putBack(bytes: Buffer): void {
    this.#socket.pause().unshift(bytes);
  }

  #handOver(bytes: Buffer): void {
    clearTimeout(this.#idle);
    clearTimeout(this.#arrival);
    this.#putBack(bytes);
    this.#socket.off("data", this.#received).off("end", this.#ended).off("error", this.#failed);
    this.#owner.handOver(this.#socket);
  }
}

let date = { second: 0, text: "" };

function httpDate(): string {
  const second = Math.floor(Date.now() / 1_000);
  if (second !== date.second) date = { second, text: new Date(second * 1_000).toUTCString() };
  return date.text;
}
