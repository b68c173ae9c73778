/**
 * Streams the node's events to the lab: in order, without gaps, and without filling the memory.
 *
 * Events are streamed as they are kept. When the lab reads too slowly (because it is paused, or busy drawing), only a
 * few megabytes are queued. Then the stream stops, and continues from the node's own file once the connection has
 * drained. Nothing is lost, because every event is in the file before it is streamed.
 */
import type { TraceEvent } from "../../shared/events/event.ts";
import type { TraceReader } from "../storage/trace-blobs.ts";

export interface TraceSink {
  readonly pendingBytes: number;
  write(events: readonly TraceEvent[]): void;
  onDrain(listener: () => void): void;
}

const pendingBytesMax = 4 * 1024 * 1024;
const catchUpEvents = 2_000;

export class TraceStream {
  readonly #life: number;
  readonly #sink: TraceSink;
  readonly #read: TraceReader;
  #streamed = 0;
  #behind = false;

  constructor(life: number, sink: TraceSink, read: TraceReader) {
    this.#life = life;
    this.#sink = sink;
    this.#read = read;
    sink.onDrain(() => this.#catchUp());
  }

  push(events: readonly TraceEvent[]): void {
    if (this.#behind) return;
    if (this.#sink.pendingBytes > pendingBytesMax) this.#behind = true;
    else this.#write(events);
  }

  #catchUp(): void {
    while (this.#behind && this.#sink.pendingBytes <= pendingBytesMax) {
      const events = this.#read(this.#life, this.#streamed, catchUpEvents);
      if (events.length === 0) this.#behind = false;
      else this.#write(events);
    }
  }

  #write(events: readonly TraceEvent[]): void {
    this.#streamed = events.at(-1)?.seq ?? this.#streamed;
    this.#sink.write(events);
  }
}
