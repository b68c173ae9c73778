/**
 * The limit of connections. Each takes a file descriptor, and a node without descriptors can neither write its files nor
 * reach its peers.
 *
 * Peers and probes use the same port as clients, and must get through when clients have taken all places. So a connection
 * above the limit may wait a moment in a reserve, until its first bytes show what it is. Any other gets status 503, and
 * none of its requests runs.
 *
 * A connection counts from its first moment, so also during a TLS handshake.
 */
import type { Server } from "node:http";
import type { Socket } from "node:net";
import { peerPath } from "../peers/handshake.ts";
import { errorBody, statusOf } from "../http/http.ts";

const connectionsMax = 10_000;
/** How long a connection above the limit has for its first bytes, and then for reading its refusal. */
const patienceMs = 1_000;
const reportEveryMs = 60_000;
/** The limit is looked up only when there are this many connections, because that takes some milliseconds. */
const certainlyAllowed = 16;

const urgent = new RegExp(`^(GET|HEAD) (${peerPath}|/livez|/readyz)[ ?]`);

/** Makes an accepted connection ready for HTTP, as TLS does, or closes it. */
type Open = (socket: Socket, ready: (opened: Socket) => void) => void;

interface Places {
  readonly files: number;
  readonly usual: number;
  readonly reserve: number;
}

export class ConnectionLimit {
  refused = 0;
  readonly #notice: (line: string) => void;
  readonly #open: Open;
  /** A connection is announced again after an offer to upgrade, and when the fast path hands it over. */
  readonly #admitted = new WeakSet<Socket>();
  readonly #usual = new Set<Socket>();
  /** Peers and probes above the limit. */
  readonly #urgent = new Set<Socket>();
  /** Connections above the limit that were not let in, oldest first, each with the way to refuse it. */
  readonly #waiting = new Map<Socket, () => void>();
  #found: Places | undefined;
  #reportedAt = -Infinity;

  constructor(notice: (line: string) => void, open: Open = (socket, ready) => ready(socket)) {
    this.#notice = notice;
    this.#open = open;
  }

  get count(): number {
    return this.#usual.size + this.#urgent.size;
  }

  get max(): number {
    return this.#places.usual;
  }

  /** Goes before all who listen for the server's connections. Call it again when somebody else has done the same. */
  guard(server: Server): void {
    const listeners = server.listeners("connection") as ((socket: Socket) => void)[];
    const serve = (opened: Socket) => {
      this.#admitted.add(opened);
      for (const listener of listeners) listener.call(server, opened);
    };
    server.removeAllListeners("connection").on("connection", (socket: Socket) => {
      if (this.#admitted.has(socket)) serve(socket);
      else if (this.#usual.size < certainlyAllowed || this.#usual.size < this.max) {
        keepIn(this.#usual, socket);
        this.#open(socket, serve);
      } else this.#examine(socket, serve);
    });
  }

  get #places(): Places {
    return (this.#found ??= placesFor(openFilesMax()));
  }

  #examine(socket: Socket, serve: (opened: Socket) => void): void {
    const { reserve } = this.#places;
    let opened: Socket | undefined;
    const refuse = () => {
      if ((opened ?? socket).writable) this.#countRefusal();
      if (opened === undefined) socket.destroy();
      else this.#answerBusy(opened);
    };
    const timer = setTimeout(refuse, patienceMs).unref();
    const sort = (ready: Socket, bytes: Buffer) => {
      clearTimeout(timer);
      const isUrgent = urgent.test(bytes.toString("latin1", 0, 32));
      if (!isUrgent || !ready.writable || this.#urgent.size >= reserve) return refuse();
      this.#waiting.delete(socket);
      keepIn(this.#urgent, socket);
      ready.pause().unshift(bytes);
      serve(ready);
      ready.resume();
    };
    this.#waiting.set(socket, refuse);
    socket.on("error", () => socket.destroy()).once("close", () => this.#waiting.delete(socket));
    this.#open(socket, (ready) => (opened = ready.once("data", (bytes: Buffer) => sort(ready, bytes))));
    if (this.#waiting.size <= reserve) return;
    const [oldest, refuseOldest] = this.#waiting.entries().next().value!;
    refuseOldest();
    this.#waiting.delete(oldest);
    oldest.destroy();
  }

  get #limit(): string {
    return `The node has ${this.#places.usual} connections, which is its limit`;
  }

  #answerBusy(socket: Socket): void {
    if (!socket.writable) return;
    const body = JSON.stringify(errorBody("busy", `${this.#limit}; close idle ones, or try again later.`));
    socket.end(
      `HTTP/1.1 ${statusOf.busy} Service Unavailable\r\nContent-Type: application/json\r\nContent-Length: ${body.length}\r\nRetry-After: 1\r\nConnection: close\r\n\r\n${body}`,
    );
    setTimeout(() => socket.destroy(), patienceMs).unref();
  }

  #countRefusal(): void {
    this.refused += 1;
    const { files, usual } = this.#places;
    if (performance.now() - this.#reportedAt < reportEveryMs) return;
    this.#reportedAt = performance.now();
    const raise = usual < connectionsMax ? `, or raise the limit of ${files} open files (ulimit -n)` : "";
    this.#notice(
      `${this.#limit}, so new clients are refused. Look for a client that leaks connections${raise}.`,
    );
  }
}

function keepIn(sockets: Set<Socket>, socket: Socket): void {
  sockets.add(socket);
  socket.once("close", () => sockets.delete(socket));
}

/** What clients may not take is for the two reserves, the node's files, and its own connections to peers. */
function placesFor(files: number): Places {
  const usual = Math.min(connectionsMax, files - Math.max(128, Math.ceil(Math.min(files, 2 ** 20) / 4)));
  const reserve = Math.min(256, Math.floor((files - Math.max(certainlyAllowed, usual)) / 4));
  return { files, usual: Math.max(certainlyAllowed, usual), reserve };
}

/** Infinity where the system has no such limit, as on Windows. */
function openFilesMax(): number {
  // Otherwise the report would look up the name of every connection's address.
  Object.assign(process.report, { excludeNetwork: true });
  const report = process.report.getReport() as { userLimits?: { open_files?: { soft?: unknown } } };
  const soft = report.userLimits?.open_files?.soft;
  return typeof soft === "number" ? soft : Infinity;
}
