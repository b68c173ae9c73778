/**
 * The budget of all work in flight: whatever the data and the connections leave of the heap. A request that does not fit
 * is refused with 503 `busy`, so nothing is refused while the heap is safe. A small body first waits (./waiting-bodies).
 *
 * A request counts from its first bytes until the core has responded, also if its client has gone. The kind of node adds
 * what it keeps beyond that, such as a write that some replica has not acknowledged. The heap itself cannot be measured
 * for this, because it is full of garbage until a collection.
 *
 * Large bodies are refused first, and requests without a value last. A body that is still arriving lies outside the
 * heap. It counts only against other incomplete bodies, so stalled uploads cannot lock out complete requests.
 */
import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { HttpError } from "../http/http.ts";
import { ClosedConnections } from "./closed-connections.ts";
import { heapBytesMax, mebibyte, programBytes } from "./heap.ts";
import { smallBytesMax } from "./uploads.ts";
import { parsedBytesMax, WaitingBodies } from "./waiting-bodies.ts";

/** What a node holds besides its open requests, in bytes of the heap. */
export interface Holdings {
  readonly dataBytes: number;
  /** Rows on their way to the disk. They share their values with the open requests that wrote them. */
  readonly unsavedBytes: number;
  /** Operations that the core keeps for other nodes, or after their response. */
  readonly replicatingBytes: number;
  /** The part of the open requests that the other figures include. */
  readonly sharedBytes: number;
}

/** The rest is for the messages of peers (../peers/intake), snapshots and the garbage collector. */
const heapShare = 0.65;
/** A socket, and what Node's HTTP server adds to it. */
const connectionBytes = { socket: 3_500, server: 8_500 };
/** So much of any body may arrive, and does not wait: an operator's command must get through. */
const uncountedBytesMax = 4_096;
/** A parsed body is counted as twice its text, which allows for two bytes a character, plus this. */
const requestBytes = 4_096;

/** The share of the budget up to which a request with a body or value of this length is admitted. */
const shareFor = (length: number): number => (length > smallBytesMax ? 7 / 8 : length > 0 ? 1 : 9 / 8);

export class InFlight {
  holdings: Holdings = { dataBytes: 0, unsavedBytes: 0, replicatingBytes: 0, sharedBytes: 0 };
  /** All connections, and those of them that Node's HTTP server serves. */
  connections = {
    all: (): number => 0,
    served: (): number => 0,
    isServed: (_socket: Socket): boolean => false,
  };
  readonly closed = new ClosedConnections(
    (socket) => connectionBytes.socket + (this.connections.isServed(socket) ? connectionBytes.server : 0),
  );
  /** The messages of peers, beyond their own share of the heap. */
  intake: { readonly borrowedBytes: number } = { borrowedBytes: 0 };
  refused = 0;
  readonly #roomBytes: number;
  /** A full node still serves reads and deletes, and tells writers that it is full. */
  readonly #bytesMin: number;
  readonly #waiting: WaitingBodies;
  #openBytes = 0;
  #arrivingBytes = 0;
  readonly #bodies = new WeakMap<IncomingMessage, number>();

  constructor(heapBytes: number) {
    this.#roomBytes = Math.floor(heapShare * Math.max(heapBytes - programBytes, heapBytes / 4));
    this.#bytesMin = Math.floor(Math.max(8 * mebibyte, heapBytes / 16));
    this.#waiting = new WaitingBodies(Math.min(64 * mebibyte, heapBytes / 4), () => this.#freeBytes);
  }

  get bytes(): number {
    return this.#heapBytes + this.#arrivingBytes;
  }

  get bytesMax(): number {
    return Math.max(this.#bytesMin, this.#roomBytes - this.holdings.dataBytes - this.#connectionBytes);
  }

  /** True when the connections themselves endanger the heap, so that some must be closed. */
  get isCrowded(): boolean {
    const bytes = this.#connectionBytes;
    return bytes > this.#bytesMin && this.holdings.dataBytes + this.#heapBytes + bytes > this.#roomBytes;
  }

  /** True when no work should be taken from other nodes either. The node's own clients are refused before that. */
  get isExhausted(): boolean {
    return this.#heapBytes > this.bytesMax;
  }

  /** True when a complete body should `wait` before it is parsed. Only open requests are sure to make room for it. */
  lacksRoom(length: number): boolean {
    if (length <= uncountedBytesMax || length > smallBytesMax) return false;
    return !this.#waiting.isEmpty || (this.#openBytes > 0 && parsedBytesMax(length) > this.#freeBytes);
  }

  /** Resolves with whether the body fits. Returns undefined when too many wait; then `open` decides at once. */
  wait(length: number, socket: Socket): Promise<boolean> | undefined {
    const room = this.#waiting.add(length);
    void room?.then(this.closed.retain(socket));
    return room;
  }

  /** Counts a request until `close`. `length` is that of its body or value. Throws HttpError "busy". */
  open(bytes: number, length: number): void {
    const used = this.#heapBytes;
    if (used > 0 && used + bytes > shareFor(length) * this.bytesMax) throw this.refuse();
    this.#openBytes += bytes;
  }

  close(bytes: number): void {
    this.#openBytes -= bytes;
  }

  /**
   * The received part of an incomplete small body changes its size: to 0 when the body is complete or abandoned. Returns
   * false, with nothing changed, when there is no room.
   */
  arriving(fromBytes: number, toBytes: number): boolean {
    const added = toBytes - fromBytes;
    const isCounted = toBytes > uncountedBytesMax;
    if (isCounted && this.#arrivingBytes + added > Math.max(this.#freeBytes, this.#waiting.bytesMax))
      return false;
    this.#arrivingBytes += added;
    return true;
  }

  /** Runs the handler of a route. The body that it reads counts until it has finished. */
  async during<Result>(request: IncomingMessage, handler: () => Result): Promise<Awaited<Result>> {
    this.#bodies.set(request, 0);
    const release = this.closed.retain(request.socket);
    try {
      return await handler();
    } finally {
      this.close(this.#bodies.get(request)!);
      this.#bodies.delete(request);
      release();
    }
  }

  /** Call it before a body is parsed. Does nothing outside `during`. Throws HttpError "busy". */
  parsing(request: IncomingMessage, length: number): void {
    if (this.#bodies.get(request) !== 0) return;
    const bytes = requestBytes + 2 * length;
    this.open(bytes, length);
    this.#bodies.set(request, bytes);
  }

  refuse(headers: readonly string[] = []): HttpError {
    this.refused += 1;
    const message =
      "The node is overloaded: connections and requests in flight fill its memory. Try again in a moment, or send fewer requests at once.";
    return new HttpError("busy", message, ["Retry-After", "1", ...headers]);
  }

  get #freeBytes(): number {
    return this.bytesMax - this.#heapBytes;
  }

  get #connectionBytes(): number {
    const { all, served } = this.connections;
    return connectionBytes.socket * all() + connectionBytes.server * served() + this.closed.bytes;
  }

  get #heapBytes(): number {
    const { unsavedBytes, replicatingBytes, sharedBytes } = this.holdings;
    const takenBytes = this.#openBytes - sharedBytes + this.intake.borrowedBytes;
    return Math.max(takenBytes, unsavedBytes) + replicatingBytes;
  }
}

/** One for the process, whose memory it protects. */
export const inFlight = new InFlight(heapBytesMax());
