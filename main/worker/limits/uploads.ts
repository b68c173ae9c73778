/**
 * One budget for the large bodies of all requests. A body counts from the moment its length is known until its request is
 * answered, because its value is in memory that long. Small bodies do not count, so slow uploads cannot lock them out.
 * Bodies of all sizes also need room in the heap (./in-flight).
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { HttpError } from "../http/http.ts";
import { heapBytesMax, mebibyte, sizeText } from "./heap.ts";

export const smallBytesMax = 64 * 1024;

class Uploads {
  /** The largest body always fits. */
  readonly bytesMax = Math.floor(Math.min(256 * mebibyte, Math.max(8 * mebibyte, heapBytesMax() / 8)));
  bytes = 0;
  readonly #counted = new WeakMap<IncomingMessage, number>();

  /** Call it before the body is read. */
  open(request: IncomingMessage, response: ServerResponse): void {
    if (response.destroyed) return;
    this.#counted.set(request, 0);
    response.once("close", () => {
      this.bytes -= this.#counted.get(request)!;
      this.#counted.delete(request);
    });
  }

  /** The body has at least this many bytes. Returns the refusal when there is no room for them. */
  reserve(request: IncomingMessage, bytes: number): HttpError | null {
    const counted = this.#counted.get(request);
    if (counted === undefined || bytes <= Math.max(counted, smallBytesMax)) return null;
    if (this.bytes + bytes - counted > this.bytesMax) {
      const message = `The node is receiving other large requests, which are limited to ${sizeText(this.bytesMax)} in total; try again in a moment.`;
      return new HttpError("busy", message, ["Retry-After", "1"]);
    }
    this.bytes += bytes - counted;
    this.#counted.set(request, bytes);
    return null;
  }
}

/** One for the process, whose memory it protects. */
export const uploads = new Uploads();
