/**
 * Flow control for one connection. Responses, events and the lab's state share its channel, so the channel must never
 * hold more than the window can process in a moment.
 *
 * The window acknowledges each batch that it has processed. While too many events are unacknowledged, later batches
 * wait here, and everything else overtakes them. If the window falls far behind, the waiting batches are dropped, except
 * for the newest of each session. The window sees the gap in the ids, and reads the present instead.
 *
 * States are acknowledged too, apart from the events. A state that waits is replaced by the next.
 *
 * Flow control begins with the first acknowledgement. A script sends none, and gets every event.
 */
import type { LabEvents, LabState } from "./contract.ts";

type Batch = LabEvents["events"];

/** A window processes so many events without a noticeable pause. A smaller gap is cheaper to read than to skip. */
export const inFlightEventsMax = 4_000;
/** Reading and drawing the present takes the rest of the 2 s that a picture may be old. */
const behindMsMax = 1_500;

interface Pushed {
  readonly batch: Batch;
  readonly at: number;
}

interface Sent {
  readonly seq: number;
  readonly events: number;
  readonly at: number;
}

export class EventFlow {
  readonly #send: (batch: Batch, seq: number) => void;
  readonly #now: () => number;
  /** Null until the first acknowledgement. */
  #inFlight: Sent[] | null = null;
  #waiting: Pushed[] = [];
  #seq = 0;

  /** `seq` counts the batches of this connection from 1. `now` is any clock in ms. */
  constructor(send: (batch: Batch, seq: number) => void, now: () => number) {
    this.#send = send;
    this.#now = now;
  }

  push(batch: Batch): void {
    this.#waiting.push({ batch, at: this.#now() });
    this.#release();
  }

  /** The window has processed all batches up to `seq`. */
  acknowledge(seq: number): void {
    this.#inFlight = (this.#inFlight ?? []).filter((sent) => sent.seq > seq);
    this.#release();
  }

  #release(): void {
    if (this.#isFarBehind()) {
      const bySession = Map.groupBy(this.#waiting, ({ batch }) => batch.session);
      this.#waiting = Array.from(bySession.values(), (batches) => batches.at(-1)!);
    }
    let room = inFlightEventsMax - (this.#inFlight ?? []).reduce((sum, { events }) => sum + events, 0);
    while (room > 0 && this.#waiting.length > 0) {
      const { batch, at } = this.#waiting.shift()!;
      this.#seq += 1;
      room -= batch.events.length;
      this.#inFlight?.push({ seq: this.#seq, events: batch.events.length, at });
      this.#send(batch, this.#seq);
    }
  }

  #isFarBehind(): boolean {
    const oldest = this.#inFlight?.[0] ?? this.#waiting[0];
    if (oldest === undefined || this.#now() - oldest.at < behindMsMax) return false;
    const dropped = this.#waiting.slice(0, -1);
    return dropped.reduce((sum, { batch }) => sum + batch.events.length, 0) > inFlightEventsMax;
  }
}

/** More than one, so that a change need not wait for a round trip. */
const inFlightStatesMax = 3;

export class StateFlow {
  readonly #send: (state: LabState, seq: number) => void;
  #processed = Number.POSITIVE_INFINITY;
  #waiting: LabState | null = null;
  #seq = 0;

  constructor(send: (state: LabState, seq: number) => void) {
    this.#send = send;
  }

  push(state: LabState): void {
    const isFull = this.#seq - this.#processed >= inFlightStatesMax;
    this.#waiting = isFull ? state : null;
    if (!isFull) this.#send(state, ++this.#seq);
  }

  /** 0 begins flow control. The window may have missed the states before it. */
  acknowledge(seq: number): void {
    this.#processed = seq === 0 ? this.#seq : seq;
    if (this.#waiting !== null) this.push(this.#waiting);
  }
}
