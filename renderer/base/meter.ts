import type { RecordedEvent } from "../../shared/events/event.ts";
import type { Rates } from "./store.ts";

/** Measures the rate of the live session's events, by the page's own clock. */
export function createMeter() {
  let since: number | null = null;
  let events = 0;
  return {
    count(batch: readonly RecordedEvent[], now: number): void {
      since ??= now;
      events += batch.length;
    },
    /** Returns the rates since the last call. */
    read(now: number): Rates {
      const seconds = since === null ? 0 : (now - since) / 1000;
      const rates = { eventsPerSecond: seconds > 0 ? events / seconds : 0 };
      since = now;
      events = 0;
      return rates;
    },
  };
}
