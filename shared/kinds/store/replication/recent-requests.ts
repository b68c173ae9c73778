/**
 * Remembers recent requests, so that a request that is delivered twice is carried out once.
 *
 * There are two generations of requests. With one large set, removing the oldest entry would each time have to pass the
 * places of all entries that were removed before.
 */
import type { RequestId } from "../../../ids.ts";

/** At least this many requests are remembered, and at most twice as many. */
const generation = 10_000;

export class RecentRequests {
  #younger = new Set<RequestId>();
  #older = new Set<RequestId>();

  /** Returns false when the request was seen before. */
  addIfNew(id: RequestId): boolean {
    if (this.#younger.has(id) || this.#older.has(id)) return false;
    if (this.#younger.size >= generation) {
      this.#older = this.#younger;
      this.#younger = new Set();
    }
    this.#younger.add(id);
    return true;
  }
}
