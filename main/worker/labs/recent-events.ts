/**
 * The newest events of a node, already encoded as messages for labs. All labs read from this one list, each at its own
 * speed, so a slow lab costs neither time nor more memory. The oldest events make room for new ones.
 */
import type { TraceEvent } from "../../../shared/events/event.ts";
import { lowerBound } from "../../../shared/trace/event-log.ts";

/** The message "events" with the seqs from `first` to `last`. */
export interface Batch {
  readonly first: number;
  readonly last: number;
  readonly bytes: Buffer;
}

/** A larger batch is split, unless it has only one event. */
const batchBytesMax = 256 * 1024;
/** What a batch takes on the heap, besides its bytes. */
const overheadBytes = 200;

const batchOf = (events: readonly TraceEvent[]): Batch => ({
  first: events[0]!.seq,
  last: events.at(-1)!.seq,
  bytes: Buffer.from(JSON.stringify({ kind: "events", events })),
});

export class RecentEvents {
  /** The seq of the last event before this list began. */
  readonly beganAfter: number;
  readonly #bytesMax: number;
  /** The dropped batches at the beginning are null, until they are half of the list. */
  #batches: (Batch | null)[] = [];
  #dropped = 0;
  #bytes = 0;
  /** The events up to this seq are gone. */
  #goneUpTo: number;
  #last: number;

  constructor(beganAfter: number, bytesMax: number) {
    this.beganAfter = this.#goneUpTo = this.#last = beganAfter;
    this.#bytesMax = bytesMax;
  }

  /** The seq of the newest event that was added. */
  get last(): number {
    return this.#last;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Takes events in program order, without gaps. Those from before the list began are ignored. */
  add(events: readonly TraceEvent[]): void {
    const wanted = events[0]!.seq > this.#last ? events : events.filter(({ seq }) => seq > this.#last);
    if (wanted.length > 0) this.#append(wanted);
    while (this.#bytes > this.#bytesMax) this.#dropOldest();
  }

  /** Whether no event after this seq is gone. */
  reaches(seq: number): boolean {
    return seq >= this.#goneUpTo;
  }

  /** The events that directly follow a seq that the list `reaches`; null when there are none yet. */
  after(seq: number): Batch | null {
    if (seq >= this.#last) return null;
    const batch = this.#batches[lowerBound(this.#batches, (each) => each === null || each.last <= seq)]!;
    if (batch.first > seq) return batch;
    const { events } = JSON.parse(batch.bytes.toString()) as { events: TraceEvent[] };
    return batchOf(events.slice(seq + 1 - batch.first));
  }

  #append(events: readonly TraceEvent[]): void {
    const batch = batchOf(events);
    const parts = Math.min(events.length, Math.ceil(batch.bytes.length / batchBytesMax));
    if (parts > 1) {
      const size = Math.ceil(events.length / parts);
      for (let first = 0; first < events.length; first += size)
        this.#append(events.slice(first, first + size));
      return;
    }
    this.#batches.push(batch);
    this.#bytes += batch.bytes.length + overheadBytes;
    this.#last = batch.last;
  }

  #dropOldest(): void {
    const { last, bytes } = this.#batches[this.#dropped]!;
    this.#batches[this.#dropped++] = null;
    this.#bytes -= bytes.length + overheadBytes;
    this.#goneUpTo = last;
    if (this.#dropped * 2 < this.#batches.length) return;
    this.#batches = this.#batches.slice(this.#dropped);
    this.#dropped = 0;
  }
}
