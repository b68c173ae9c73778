/**
 * The request queue of a node with a capacity: it admits so many client requests a second, first come first served.
 * Both hosts use it. It is a model of a busy server, and uses no CPU time.
 *
 * A request stays in the queue when its client gives up, as in most servers. That wasted work is what keeps a retry storm
 * going after its trigger has ended.
 *
 * While messages are delivered by hand, the nodes' time stands. The queue then holds its requests, and new ones pass it.
 *
 * Source: Bronson, Aghayev, Charapko and Zhu 2021, "Metastable Failures in Distributed Systems", §2.1.
 */
import type { NodeEventDetails } from "../events/names.ts";
import type { TimeMs } from "../ids.ts";
import type { HostTime } from "./node-time.ts";
import type { Emitted } from "./types.ts";

export interface Capacity {
  /** Client requests that each node admits a second. */
  readonly rate: number;
  /** The most requests that wait at a node. */
  readonly queue: number;
}

/** One of the two is called, once, unless the process ends first. */
export interface QueuedRequest {
  admit(queuedMs: number): void;
  reject(): void;
}

export interface QueueTime extends HostTime {
  /** Whether the nodes' time stands. */
  readonly isStopped?: () => boolean;
}

export const busyError = {
  code: "busy",
  message: "The node's request queue has no room for this request; try again later, or use another node.",
  definite: true,
} as const;

const reportEveryMs = 1_000;
/** A late timer is made up for, but not a pause: the node does no work meanwhile. */
const lateMsMax = 100;
/** How often a queue that is held checks whether the nodes' time runs again. */
const heldMs = 100;

export class RequestQueue {
  readonly #time: QueueTime;
  readonly #emit: (event: Emitted) => void;
  readonly #waiting: { readonly request: QueuedRequest; readonly since: TimeMs }[] = [];
  #capacity: Capacity | null = null;
  /** When the next request may be admitted. */
  #freeAt = -Infinity;
  #cancelAdmission: (() => void) | null = null;
  #cancelReport: (() => void) | null = null;
  #report: NodeEventDetails["queue"] = { longest: 0, rejected: 0 };

  /** The timers of `time` must not fire while the node is paused. */
  constructor(time: QueueTime, emit: (event: Emitted) => void) {
    this.#time = time;
    this.#emit = emit;
  }

  get isLimited(): boolean {
    return this.#capacity !== null;
  }

  get length(): number {
    return this.#waiting.length;
  }

  /** Rejects the newest requests that no longer fit. Without a capacity there is no queue, so none fits. */
  set(capacity: Capacity | null): void {
    this.#capacity = capacity;
    for (const { request } of this.#waiting.splice(capacity?.queue ?? 0)) this.#reject(request);
    this.#cancelAdmission?.();
    this.#cancelAdmission = null;
    this.#freeAt = Math.min(this.#freeAt, this.#time.now() + (capacity === null ? 0 : 1_000 / capacity.rate));
    if (capacity === null) this.#sendReport();
    else this.#admitDue();
  }

  offer(request: QueuedRequest): void {
    const capacity = this.#capacity;
    if (capacity === null || this.#time.isStopped?.() === true) return request.admit(0);
    const now = this.#time.now();
    if (this.#waiting.length === 0 && this.#freeAt <= now) {
      this.#freeAt = now + 1_000 / capacity.rate;
      return request.admit(0);
    }
    if (this.#waiting.length >= capacity.queue) return this.#reject(request);
    this.#waiting.push({ request, since: now });
    this.#noteLength();
    this.#awaitTurn();
  }

  #reject(request: QueuedRequest): void {
    this.#report.rejected += 1;
    this.#noteLength();
    request.reject();
  }

  #awaitTurn(): void {
    if (this.#waiting.length === 0) return;
    // A timer of less than a microsecond would not advance a simulation.
    this.#cancelAdmission ??= this.#time.after(Math.max(0.001, this.#freeAt - this.#time.now()), () => {
      this.#cancelAdmission = null;
      this.#admitDue();
    });
  }

  #admitDue(): void {
    const now = this.#time.now();
    if (this.#waiting.length > 0 && this.#time.isStopped?.() === true) this.#freeAt = now + heldMs;
    else if (now - this.#freeAt > lateMsMax) this.#freeAt = now;
    while (this.#capacity !== null && this.#waiting.length > 0 && this.#freeAt <= now) {
      const { request, since } = this.#waiting.shift()!;
      this.#freeAt += 1_000 / this.#capacity.rate;
      request.admit(Math.round((now - since) * 1_000) / 1_000);
    }
    this.#awaitTurn();
  }

  #noteLength(): void {
    this.#report.longest = Math.max(this.#report.longest, this.#waiting.length);
    this.#cancelReport ??= this.#time.after(reportEveryMs, () => this.#sendReport());
  }

  #sendReport(): void {
    if (this.#cancelReport === null) return;
    this.#cancelReport();
    this.#cancelReport = null;
    const detail = this.#report;
    this.#report = { longest: 0, rejected: 0 };
    this.#emit({ at: this.#time.now(), type: "local", op: "internal", name: "queue", clock: null, detail });
    if (this.#waiting.length > 0) this.#noteLength();
  }
}
