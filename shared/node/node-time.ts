/**
 * The nodes' time: the time by which cores and time-outs wait. It is the host's time, until a lab stops it to deliver
 * messages by hand. From then on it lags behind. The lab and all its nodes have the same setting.
 */
import type { TimeMs } from "../ids.ts";

/** Whole milliseconds, so that conversions are exact. */
export type TimeSetting = { readonly stoppedAt: TimeMs } | { readonly lagMs: number };

export interface HostTime {
  now(): TimeMs;
  /** Calls `action` after about `ms`. Returns a function that cancels it. */
  after(ms: number, action: () => void): () => void;
}

interface Timer {
  readonly at: TimeMs;
  readonly action: () => void;
  disarm: (() => void) | null;
}

export class NodeTime {
  readonly host: HostTime;
  readonly #timers = new Set<Timer>();
  #setting: TimeSetting;
  #latest = -Infinity;

  constructor(host: HostTime, setting: TimeSetting = { lagMs: 0 }) {
    this.host = host;
    this.#setting = setting;
  }

  get setting(): TimeSetting {
    return this.#setting;
  }

  get isStopped(): boolean {
    return "stoppedAt" in this.#setting;
  }

  /** When the next timer of `after` is due; Infinity without one. */
  get deadline(): TimeMs {
    return this.#timers.values().reduce((earliest, { at }) => Math.min(earliest, at), Infinity);
  }

  /** It never runs backwards, although a node hears of a stop a little late. */
  now(hostNow = this.host.now()): TimeMs {
    const setting = this.#setting;
    const now = "stoppedAt" in setting ? setting.stoppedAt : hostNow - setting.lagMs;
    return (this.#latest = Math.max(this.#latest, now));
  }

  /** The host's time at which `at` is reached. Null when that needs another setting. */
  reachedAt(at: TimeMs): TimeMs | null {
    if ("lagMs" in this.#setting) return at + this.#setting.lagMs;
    return at <= this.now() ? this.host.now() : null;
  }

  set(setting: TimeSetting): void {
    this.#setting = setting;
    for (const timer of this.#timers) this.#arm(timer);
  }

  /** Like that of the host, but in the nodes' time. */
  readonly after: HostTime["after"] = (ms, action) => {
    const timer: Timer = { at: this.now() + ms, action, disarm: null };
    this.#timers.add(timer);
    this.#arm(timer);
    return () => {
      this.#timers.delete(timer);
      timer.disarm?.();
    };
  };

  #arm(timer: Timer): void {
    timer.disarm?.();
    const at = this.reachedAt(timer.at);
    if (at === null) return;
    timer.disarm = this.host.after(Math.max(0, at - this.host.now()), () => {
      this.#timers.delete(timer);
      timer.action();
    });
  }
}
