/**
 * The stream of events to one lab. Only a little waits in the socket; the rest waits in the node's recent events. When
 * the next event is gone from there, the lab is told the gap and goes on with the node's present state.
 *
 * It does not get the oldest events that are left, because a lab that is too slow would lose those again.
 */
import type { WebSocket } from "ws";
import type { FromNode } from "./protocol.ts";
import type { RecentEvents } from "./recent-events.ts";
import type { Trace } from "./trace.ts";

/** Pongs wait behind this much, so it is small. */
const pendingBytesMax = 256 * 1024;

export class Listener {
  readonly #socket: WebSocket;
  readonly #trace: Trace;
  readonly #events: RecentEvents;
  readonly #wake = () => this.#write(pendingBytesMax);
  /** Messages that must not overtake the event with this seq, oldest first. */
  readonly #behind: { readonly seq: number; readonly message: FromNode }[] = [];
  /** The lab has every seq up to here, as an event or in a gap. */
  #seq: number;
  #isClosed = false;

  constructor(socket: WebSocket, trace: Trace, after: number) {
    this.#socket = socket;
    this.#trace = trace;
    this.#seq = after;
    this.#events = trace.follow(this.#wake);
    this.#wake();
  }

  /** The number of messages that wait for events. */
  get waiting(): number {
    return this.#behind.length;
  }

  /** Sends the message at once. Events that found the socket full go on when it has left. */
  send(message: FromNode): void {
    this.#socket.send(JSON.stringify(message), this.#wake);
  }

  /** Sends the message when all events so far have been sent. */
  sendAfterEvents(message: FromNode): void {
    this.#behind.push({ seq: this.#events.last, message });
    this.#wake();
  }

  /** Writes all events that are left, because the process ends. */
  finish(): void {
    this.#write(Infinity);
  }

  close(mayReturn: boolean): void {
    this.#isClosed = true;
    this.#trace.leave(this.#wake, mayReturn);
  }

  #write(bytesMax: number): void {
    const socket = this.#socket;
    while (!this.#isClosed && socket.readyState === socket.OPEN && socket.bufferedAmount < bytesMax) {
      if (!this.#events.reaches(this.#seq)) this.#skipToPresent();
      while (this.#behind.length > 0 && this.#behind[0]!.seq <= this.#seq)
        this.send(this.#behind.shift()!.message);
      const batch = this.#events.after(this.#seq);
      if (batch === null) return;
      this.#seq = batch.last;
      socket.send(batch.bytes, { binary: false }, this.#wake);
    }
  }

  #skipToPresent(): void {
    const [from, to] = [this.#seq + 1, this.#trace.present() - 1];
    this.send({ kind: "gap", from, to, events: from > this.#events.beganAfter ? to - from + 1 : null });
    this.#seq = to;
  }
}
