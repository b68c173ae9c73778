/**
 * `GET /ws`: the node's events as they happen, one JSON text per WebSocket message.
 *
 * The node neither waits for a slow reader nor buffers without limit for it: the reader misses events and is told how
 * many, as `{"dropped": 12}`. Clients that need every event read the trace.
 */
import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import type { WebSocket, WebSocketServer } from "ws";
import type { TraceEvent } from "../../../shared/events/event.ts";
import type { Grant, Right } from "../access/rights.ts";

const bufferedBytesMax = 1024 * 1024;

export class LiveFeed {
  readonly right = "read";
  /** For each reader, the number of events it has missed since it last kept up. */
  readonly #readers = new Map<WebSocket, number>();
  #server: WebSocketServer | undefined;

  get hasReaders(): boolean {
    return this.#readers.size > 0;
  }

  /** The WebSocket library is loaded by the first reader: most nodes never have one. */
  async accept(request: IncomingMessage, socket: Duplex, head: Buffer, grant: Grant): Promise<void> {
    if (this.#server === undefined) {
      const library = await import("ws");
      this.#server ??= new library.WebSocketServer({ noServer: true, maxPayload: 1024 });
    }
    this.#server.handleUpgrade(request, socket, head, (reader) => {
      this.#readers.set(reader, 0);
      closeWithRight(reader, grant, this.right);
      reader.on("error", () => reader.terminate());
      reader.on("close", () => this.#readers.delete(reader));
    });
  }

  push(events: readonly TraceEvent[]): void {
    if (!this.hasReaders) return;
    const texts = events.map((event) => JSON.stringify(event));
    for (const [reader, dropped] of this.#readers) {
      if (reader.bufferedAmount > bufferedBytesMax) {
        this.#readers.set(reader, dropped + texts.length);
        continue;
      }
      if (dropped > 0) {
        reader.send(JSON.stringify({ dropped }));
        this.#readers.set(reader, 0);
      }
      for (const text of texts) reader.send(text);
    }
  }

  close(): void {
    for (const reader of this.#readers.keys()) reader.terminate();
  }
}

/** Tells a reader why its WebSocket ends. ./server cuts the connection in any case. */
export function closeWithRight(reader: WebSocket, grant: Grant, right: Right): void {
  const policyViolation = 1008;
  const stop = grant.watch(() => {
    if (!grant.has(right)) reader.close(policyViolation, "the access token was removed");
  });
  reader.once("close", stop);
}
