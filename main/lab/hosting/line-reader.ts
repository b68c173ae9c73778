/**
 * Reads the whole lines of a process's output. It takes a small slice in each turn of the event loop, so that a flood
 * from one process keeps neither the others nor the lab waiting.
 */
import type { Readable } from "node:stream";
import { awakeNow } from "../../standstill.ts";

const sliceBytes = 16_384;
const headBytes = 1_024;
const newline = 0x0a;

export interface LineListener {
  /** One or more lines, without the end of the last one. */
  onLines(bytes: Buffer): void;
  /** The beginning of a line that is too long. The rest of that line is skipped. */
  onLongLine(head: string): void;
}

export class LineReader {
  /** Resolves when no process has the stream open any more, and all was read. */
  readonly closed: Promise<void>;
  readonly #lineBytesMax: number;
  readonly #listener: LineListener;
  #parts: Buffer[] = [];
  #bytes = 0;
  #isSkipping = false;
  #readAt = 0;

  constructor(stream: Readable, lineBytesMax: number, listener: LineListener) {
    this.#lineBytesMax = lineBytesMax;
    this.#listener = listener;
    this.closed = new Promise((resolve) => stream.once("close", resolve));
    // A stream that fails also closes.
    stream.on("error", () => undefined);
    stream.on("data", (chunk: Buffer) => {
      if (chunk.length >= sliceBytes) {
        stream.pause();
        if (chunk.length > sliceBytes) stream.unshift(chunk.subarray(sliceBytes));
        setImmediate(() => stream.resume());
      }
      this.#take(chunk.subarray(0, sliceBytes));
    });
  }

  /** The beginning of the line that has no end yet; "" when there is none. */
  get unfinished(): string {
    return Buffer.concat(this.#parts, Math.min(this.#bytes, headBytes)).toString();
  }

  /** Whether a line was begun, and nothing has followed for this long. */
  isStuckFor(ms: number): boolean {
    return this.#bytes > 0 && awakeNow() - this.#readAt > ms;
  }

  /** Passes on the unfinished line as if it had ended. */
  finishLine(): void {
    if (this.#bytes > 0) this.#take(Buffer.of(newline));
  }

  #take(chunk: Buffer): void {
    this.#readAt = awakeNow();
    const from = this.#isSkipping ? chunk.indexOf(newline) + 1 : 0;
    if (this.#isSkipping && from === 0) return;
    this.#isSkipping = false;
    const end = chunk.lastIndexOf(newline);
    if (end >= from) {
      const lines = chunk.subarray(from, end);
      const parts = this.#parts;
      [this.#parts, this.#bytes] = [[], 0];
      this.#listener.onLines(parts.length === 0 ? lines : Buffer.concat([...parts, lines]));
    }
    if (end + 1 < chunk.length) this.#keep(chunk.subarray(end + 1));
  }

  #keep(part: Buffer): void {
    this.#parts.push(part);
    this.#bytes += part.length;
    // A program that prints byte by byte would otherwise cost a buffer for each.
    if (this.#parts.length > 4_096) this.#parts = [Buffer.concat(this.#parts)];
    if (this.#bytes <= this.#lineBytesMax) return;
    const head = this.unfinished;
    [this.#parts, this.#bytes, this.#isSkipping] = [[], 0, true];
    this.#listener.onLongLine(head);
  }
}
