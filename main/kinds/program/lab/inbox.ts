/**
 * The messages that wait for the stdin of one process. They wait here and not in the stream, so that a message counts
 * as delivered only when it is written, and so that a kill can say which ones it has lost.
 *
 * Some programs parse each chunk that they read as whole lines. A pipe takes a write of up to 4,096 bytes whole or not
 * at all, so lines are written in such pieces, and a longer line by itself.
 */
import type { Writable } from "node:stream";
import { lineOfMessage } from "../../../../shared/kinds/program/host/message.ts";
import type { Envelope } from "./envelope.ts";
import { awakeNow } from "../../../standstill.ts";

const pieceBytes = 4_096;
/** A process that takes nothing for this long has stopped reading. */
const stalledMs = 5_000;
/** So much may wait for a process that is paused or has stopped reading. */
const stalledLimits = { count: 25_000, chars: 16 * 2 ** 20 };

export class Inbox {
  readonly #stdin: Writable;
  readonly #onDelivered: (envelope: Envelope, line: string) => void;
  /** The next message is the last of `#front`. When that is empty, `#back` is reversed into it. */
  #front: Envelope[] = [];
  #back: Envelope[] = [];
  #chars = 0;
  #isPaused = false;
  #isScheduled = false;
  #movedAt = awakeNow();

  constructor(stdin: Writable, onDelivered: (envelope: Envelope, line: string) => void) {
    this.#stdin = stdin;
    this.#onDelivered = onDelivered;
  }

  get hasStoppedReading(): boolean {
    return !this.#isPaused && this.#stdin.writableLength > 0 && awakeNow() - this.#movedAt > stalledMs;
  }

  /** The messages that the process is behind with. One that is paused or has stopped reading has none. */
  get unread(): number {
    return this.#isPaused || this.hasStoppedReading ? 0 : this.#front.length + this.#back.length;
  }

  /** Returns false when there is no room. */
  offer(envelope: Envelope): boolean {
    const count = this.#front.length + this.#back.length;
    const isLong = count >= stalledLimits.count || this.#chars >= stalledLimits.chars;
    if (!this.#stdin.writable || (isLong && (this.#isPaused || this.hasStoppedReading))) return false;
    this.#back.push(envelope);
    this.#chars += envelope.body.length;
    this.#schedule();
    return true;
  }

  setPaused(isPaused: boolean): void {
    this.#isPaused = isPaused;
    this.#movedAt = awakeNow();
    this.#schedule();
  }

  /** Removes the waiting messages, and returns them in their order. */
  takeAll(): Envelope[] {
    const all = this.#front.toReversed().concat(this.#back);
    [this.#front, this.#back, this.#chars] = [[], [], 0];
    return all;
  }

  /** All messages of one turn of the event loop share their writes. */
  #schedule(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    setImmediate(() => {
      this.#isScheduled = false;
      this.#write();
    });
  }

  readonly #onWritten = (): void => {
    if (this.#front.length + this.#back.length > 0) this.#schedule();
  };

  #write(): void {
    const stdin = this.#stdin;
    while (!this.#isPaused && stdin.writable && stdin.writableLength === 0) {
      const piece = this.#nextPiece();
      if (piece === "") return;
      this.#movedAt = awakeNow();
      stdin.write(piece, this.#onWritten);
    }
  }

  #nextPiece(): string {
    let [piece, bytes] = ["", 0];
    for (;;) {
      if (this.#front.length === 0) [this.#front, this.#back] = [this.#back.toReversed(), this.#front];
      const envelope = this.#front.at(-1);
      if (envelope === undefined) return piece;
      const line = lineOfMessage(envelope.id, envelope);
      bytes += Buffer.byteLength(line) + 1;
      if (bytes > pieceBytes && piece !== "") return piece;
      piece += `${line}\n`;
      this.#front.pop();
      this.#chars -= envelope.body.length;
      this.#onDelivered(envelope, line);
    }
  }
}
