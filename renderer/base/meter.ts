import type { RecordedEvent } from "../../shared/events/event.ts";
import type { Rates } from "./store.ts";

/**
 * Measures the events of the live session about once per second. Times are from the page's own clock. Its difference
 * from the lab's clock is estimated from the fastest event so far, so the result does not depend on the wall clocks.
 */
export function createMeter() {
  let since: number | null = null;
  let events = 0;
  let ahead = Number.NEGATIVE_INFINITY;
  let behindMs = Number.POSITIVE_INFINITY;
  return {
    count(batch: readonly RecordedEvent[], now: number): void {
      since ??= now;
      events += batch.length;
      const newest = batch.reduce((latest, { at }) => Math.max(latest, at), Number.NEGATIVE_INFINITY);
      ahead = Math.max(ahead, newest - now);
      // Events that a node had buffered are old, but other events of the same second are not. So the smallest delay
      // counts.
      behindMs = Math.min(behindMs, now + ahead - newest);
    },
    /** Returns the rates since the last call. */
    read(now: number): Rates {
      const seconds = since === null ? 0 : (now - since) / 1000;
      const rates = {
        eventsPerSecond: seconds > 0 ? events / seconds : 0,
        behindMs: events === 0 ? 0 : behindMs,
      };
      since = now;
      events = 0;
      behindMs = Number.POSITIVE_INFINITY;
      return rates;
    },
  };
}
