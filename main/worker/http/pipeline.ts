/**
 * The pipeline of a connection to Node's HTTP server: its requests run one after the other.
 *
 * Node parses all that a client has sent, and announces each request at once. It keeps only the answers in order. So a
 * read could overtake a write, the error of a later request could be taken for the answer to an earlier one, and a
 * client that does not read could pile up answers. Here, as on the fast path:
 *
 * - A request starts when the socket has taken the answer before it. While one waits, nothing more is read.
 * - A request that is malformed or too slow is refused in its turn, and then the connection is closed.
 * - A request that was refused never runs, and a request that has run is never refused.
 *
 * Source: RFC 9112, §9.3.2 (pipelining) and §9.6 (closing).
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { closeConnection, type HttpError, refuseConnection } from "./http.ts";
import { unreadAnswers } from "./unread-answers.ts";

const http = process.getBuiltinModule("node:http");

/** For the server's option `ServerResponse`. So the pipeline also knows the requests that Node answers by itself. */
export class PipelinedResponse<
  Request extends IncomingMessage = IncomingMessage,
> extends http.ServerResponse<Request> {
  constructor(...args: [request: Request]) {
    super(...args);
    pipelineOf(args[0].socket).add(this);
  }
}

const pipelines = new WeakMap<Socket, Pipeline>();
const openSockets = new Set<Socket>();

/** The number of connections that Node's server has read a request from. */
export const pipelineCount = (): number => openSockets.size;

export const hasPipeline = (socket: Socket): boolean => pipelines.has(socket);

/** The connections with a request whose answer has not left yet. */
export const answeringSockets = (): Socket[] =>
  [...openSockets].filter((socket) => pipelineOf(socket).isAnswering);

export function pipelineOf(socket: Socket): Pipeline {
  let pipeline = pipelines.get(socket);
  if (pipeline === undefined) pipelines.set(socket, (pipeline = new Pipeline(socket)));
  return pipeline;
}

class Pipeline {
  readonly #socket: Socket;
  /** The answers that the socket has not taken yet. It is the turn of the first. */
  readonly #open: ServerResponse[] = [];
  /** How to start each request that waits for its turn. */
  readonly #waiting = new Map<ServerResponse, () => void>();
  /** Only the newest request can be incomplete. */
  #newest: IncomingMessage | null = null;
  #refusal: HttpError | null = null;
  #isPaused = false;

  constructor(socket: Socket) {
    this.#socket = socket;
    if (socket.destroyed) return;
    openSockets.add(socket);
    socket.once("close", () => openSockets.delete(socket));
  }

  get isAnswering(): boolean {
    return this.#open.length > 0;
  }

  add(response: ServerResponse): void {
    this.#newest = response.req;
    if (this.#open.push(response) > 1) this.#hold();
    response.once("prefinish", () => {
      if (this.#socket.writableLength > 0)
        response.prependListener("finish", unreadAnswers.add(this.#socket));
    });
    response.once("close", () => {
      this.#open.shift();
      this.#goOn();
    });
  }

  /** Never calls `start` when the connection ends first. */
  inTurn(response: ServerResponse, start: () => void): void {
    this.#waiting.set(response, start);
    if (this.#open[0] === response) this.#goOn();
  }

  /** Refuses the request that is arriving. */
  refuse(error: HttpError): void {
    if (this.#refusal !== null) return;
    this.#refusal = error;
    this.#hold();
    this.#goOn();
  }

  /** Node's parser has let go of the connection, at an offer to upgrade. Whoever takes it next must be able to read. */
  letGo(): void {
    if (!this.#isPaused) return;
    this.#release();
    // The parser has read past the stream, which would wait for ever for its last read. An empty push ends that read.
    this.#socket.push(Buffer.alloc(0));
  }

  readonly #goOn = (): void => {
    const socket = this.#socket;
    if (!socket.writable) return;
    const response = this.#open[0];
    if (this.#refusal !== null && response?.req.complete !== true) return this.#end(this.#refusal, response);
    if (this.#refusal === null && this.#open.length <= 1) this.#readOn();
    const start = response && this.#waiting.get(response);
    if (start === undefined) return;
    this.#waiting.delete(response!);
    start();
  };

  /** All complete requests are answered. `response` is the open answer to the incomplete one. */
  #end(refusal: HttpError, response: ServerResponse | undefined): void {
    if (response !== undefined) {
      const { req: request, headersSent } = response;
      const hasNotRun = this.#waiting.has(response) || request.readableFlowing === true;
      // A route that needs no body may have run, so its own answer counts. Any other will ask for the body.
      if (headersSent || !hasNotRun) return void request.once("resume", this.#goOn);
    }
    const isAnswered = response === undefined && this.#newest?.complete === false;
    if (isAnswered) closeConnection(this.#socket);
    else refuseConnection(this.#socket, refusal);
    // After a time-out the parser would take the rest of the request. After any other error it drops all input.
    if (refusal.code !== "request_timeout") this.#readOn();
  }

  /** Node resumes the socket after each request that it has parsed, so one pause is not enough. */
  #hold(): void {
    if (this.#isPaused) return;
    this.#isPaused = true;
    this.#socket.on("resume", this.#pause);
    this.#pause();
  }

  #readOn(): void {
    if (!this.#isPaused) return;
    this.#release();
    this.#socket.resume();
  }

  #release(): void {
    this.#isPaused = false;
    this.#socket.off("resume", this.#pause);
  }

  /** The parser stops reading at the event, which a stream that is paused already would not emit. */
  readonly #pause = (): void => void this.#socket.pause().emit("pause");
}
