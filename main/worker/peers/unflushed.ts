/**
 * The messages that were written to a connection, and that the operating system has not taken yet. They are kept only to
 * report their loss if the connection breaks. A message keeps its values on the heap, however short its compressed frame
 * is, so the list is limited. Further messages are lost without notice, like those that the operating system has taken.
 */
import type { OutgoingMessage } from "../../../shared/node/types.ts";
import { messageBytes } from "./frames.ts";

const bytesMax = 2 * 1024 * 1024;

export class Unflushed {
  messages: OutgoingMessage[] = [];
  #sizes: number[] = [];
  #bytes = 0;

  /** `plainBytes` is the size of the encoded message before compression. */
  add(message: OutgoingMessage, plainBytes: number): void {
    if (this.#bytes >= bytesMax) return;
    this.messages.push(message);
    this.#sizes.push(messageBytes + plainBytes);
    this.#bytes += messageBytes + plainBytes;
  }

  clear(): void {
    // New arrays are cheaper than setting the length, and this runs in every turn.
    this.messages = [];
    this.#sizes = [];
    this.#bytes = 0;
  }

  /** Forgets the messages up to and including this one. */
  clearUpTo(last: OutgoingMessage): void {
    const count = this.messages.indexOf(last) + 1;
    this.messages.splice(0, count);
    for (const size of this.#sizes.splice(0, count)) this.#bytes -= size;
  }
}
