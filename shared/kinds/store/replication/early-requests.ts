/**
 * Requests that wait because too few nodes count on the ring yet, while others are joining.
 *
 * A cluster that has just been started is in this state for a moment, and its first client should not notice that. Such
 * a request waits until enough nodes count, but not longer than any other request. If it fails, the error names the
 * nodes that it waited for.
 */
import type { NodeId, TimeMs } from "../../../ids.ts";
import { none } from "../../../lists.ts";
import type { OperationStart } from "./pending.ts";
import type { ClusterView, ReplicationConfig } from "./types.ts";

export class EarlyRequests {
  readonly #view: ClusterView;
  readonly #config: ReplicationConfig;
  #waiting: OperationStart[] = [];

  constructor(view: ClusterView, config: ReplicationConfig) {
    this.#view = view;
    this.#config = config;
  }

  get isEmpty(): boolean {
    return this.#waiting.length === 0;
  }

  get deadline(): TimeMs {
    if (this.isEmpty) return Infinity;
    return Math.min(...this.#waiting.map(({ since }) => since)) + this.#config.requestTimeout;
  }

  /**
   * The nodes that this request must wait for. Empty when it can begin, or when waiting would not help. `readsFirst`: it
   * is a write that needs a read quorum too.
   */
  waitedFor(start: OperationStart, readsFirst: boolean): readonly NodeId[] {
    const coming = this.#missing(start, start.request.op === "get");
    return readsFirst && coming.length === 0 ? this.#missing(start, true) : coming;
  }

  #missing(
    { quorum, placement: { owners, rebuilding = none, entering } }: OperationStart,
    isRead: boolean,
  ): readonly NodeId[] {
    // A node that is being refilled takes writes but answers no reads.
    const unread = entering === undefined ? rebuilding : [...rebuilding, ...entering];
    const absent = isRead ? unread : none;
    const needed = isRead ? quorum.r : quorum.w;
    const missing = needed - (owners.length - absent.length);
    if (missing <= 0) return none;
    const coming = [...absent, ...(this.#view.entering?.() ?? [])];
    return coming.length < missing ? [] : coming;
  }

  add(start: OperationStart): void {
    this.#waiting.push(start);
  }

  /** Removes and returns all waiting requests, so that they are checked again. */
  take(): readonly OperationStart[] {
    const taken = this.#waiting;
    this.#waiting = [];
    return taken;
  }

  isOver({ since }: OperationStart, now: TimeMs): boolean {
    return now >= since + this.#config.requestTimeout;
  }
}
