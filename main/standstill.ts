/**
 * Notices when the lab itself has stood still for seconds, and keeps a clock that leaves such times out.
 *
 * A frozen process, or a machine that sleeps on macOS or Windows, finds that its clock has run on. But a late timer does
 * not show that: the event loop may have been busy, or held by a debugger, while the nodes went on. So a thread that does
 * nothing else notes the time four times a second. Only a time in which neither thread has run is a standstill.
 *
 * When a Linux machine sleeps, that clock stops too. Then the wall clock has jumped, and so has the system's uptime,
 * which tells a sleep from a wall clock that was set.
 */
import { uptime } from "node:os";
import { Worker } from "node:worker_threads";
import type { LabEventDetails } from "../shared/events/names.ts";
import { now, origin } from "./time.ts";

type Standstill = LabEventDetails["stood-still"];

/** A busy machine delays a thread that mostly sleeps by much less. */
const standstillMsMin = 2_000;
const beatMs = 250;
/** A standstill keeps this far from the readings of the clock around it, so that none of them falls into it. */
const marginMs = 1;

/** What the clocks show at one moment, in milliseconds. */
export interface Reading {
  readonly at: number;
  readonly wall: number;
  /** The other thread's latest beat. Its creation counts as the first. */
  readonly beat: number;
  /** The latest time of seconds between two of its beats. */
  readonly silence: readonly [from: number, to: number];
}

/** `sleptMs`: how much more the uptime has grown than `at`. It is asked only when the wall clock has jumped. */
export function standstillBetween(before: Reading, after: Reading, sleptMs: () => number): Standstill | null {
  // After a standstill, this thread may run first.
  const isStillSilent = after.at - after.beat >= standstillMsMin;
  const silence = isStillSilent ? [after.beat, after.at] : after.silence;
  const from = Math.max(silence[0], before.at) + marginMs;
  const to = Math.min(silence[1], after.at) - marginMs;
  if (to - from >= standstillMsMin) return { from, to, ms: Math.round(to - from) };
  const jumpMs = after.wall - before.wall - (after.at - before.at);
  const ms = jumpMs < standstillMsMin ? 0 : Math.round(sleptMs());
  return ms < standstillMsMin ? null : { from: after.at, to: after.at, ms };
}

/** The thread writes its beat and the two ends of its silence. It is a text, so that it needs no file in a build. */
const beating = `
const { times, origin } = require("node:worker_threads").workerData;
function beat() {
  const [last, now] = [times[0], BigInt(Math.round(origin + Number(process.hrtime.bigint()) / 1e6))];
  if (now - last >= ${standstillMsMin}) {
    Atomics.store(times, 1, last);
    Atomics.store(times, 2, now);
  }
  Atomics.store(times, 0, now);
}
beat();
setInterval(beat, ${beatMs});`;

/** The first beat is now, so that a freeze shows even if it comes before the thread has started. */
function sharedTimes(): BigInt64Array {
  const times = new BigInt64Array(new SharedArrayBuffer(3 * BigInt64Array.BYTES_PER_ELEMENT));
  times[0] = BigInt(Math.round(now()));
  return times;
}

const uptimeLeadMs = (): number => uptime() * 1_000 - now();

class Watch {
  readonly #times = sharedTimes();
  readonly #thread: Worker;
  readonly #timer = setInterval(awakeNow, beatMs).unref();
  #last = this.#read();
  #uptimeLeadMs = uptimeLeadMs();
  #hasFailed = false;

  constructor() {
    const workerData = { times: this.#times, origin };
    this.#thread = new Worker(beating, { eval: true, workerData, execArgv: [], env: {} });
    // Without the thread, a busy event loop would look like a standstill.
    for (const end of ["error", "exit"]) this.#thread.on(end, () => (this.#hasFailed = true));
    this.#thread.unref();
  }

  /** Returns the time, and the standstill since the last look if there was one. */
  look(): { readonly at: number; readonly standstill: Standstill | null } {
    const [before, after] = [this.#last, this.#read()];
    this.#last = after;
    const standstill = this.#hasFailed ? null : standstillBetween(before, after, () => this.#takeSleptMs());
    return { at: after.at, standstill };
  }

  close(): void {
    clearInterval(this.#timer);
    void this.#thread.terminate();
  }

  #read(): Reading {
    const at = now();
    const time = (index: number) => Number(Atomics.load(this.#times, index));
    return { at, wall: Date.now(), beat: time(0), silence: [time(1), time(2)] };
  }

  #takeSleptMs(): number {
    const before = this.#uptimeLeadMs;
    this.#uptimeLeadMs = uptimeLeadMs();
    return this.#uptimeLeadMs - before;
  }
}

const listeners = new Set<(standstill: Standstill) => void>();
let watch: Watch | null = null;
let stoodMs = 0;

/** Returns a function that ends the listening. Standstills are noticed only while somebody listens. */
export function onStandstill(listener: (standstill: Standstill) => void): () => void {
  watch ??= new Watch();
  listeners.add(listener);
  return () => {
    listeners.delete(listener);
    if (listeners.size > 0) return;
    watch?.close();
    watch = null;
  };
}

/** Like `now`, but it stops while the lab stands still. Deadlines count in this time. */
export function awakeNow(): number {
  if (watch === null) return now() - stoodMs;
  const { at, standstill } = watch.look();
  if (standstill !== null) {
    stoodMs += standstill.to - standstill.from;
    // The caller may be in the middle of something that a listener uses too.
    queueMicrotask(() => listeners.forEach((listener) => listener(standstill)));
  }
  return at - stoodMs;
}

/** How far `awakeNow` was behind `now` at its latest reading. */
export const stoodStillMs = (): number => stoodMs;

/** Like `setTimeout`, but a standstill does not count. Returns a function that cancels it. `ref`: it keeps the process alive. */
export function afterAwake(ms: number, action: () => void, { ref = true } = {}): () => void {
  const due = awakeNow() + ms;
  let timer: NodeJS.Timeout;
  const set = (leftMs: number) => {
    const stoodBefore = stoodMs;
    timer = setTimeout(() => {
      const restMs = due - awakeNow();
      if (stoodMs > stoodBefore && restMs > 0) set(restMs);
      else action();
    }, leftMs);
    if (!ref) timer.unref();
  };
  set(ms);
  return () => clearTimeout(timer);
}
