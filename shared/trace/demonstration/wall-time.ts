/** The time of a correct wall clock in a recording. It lags while the steps of an earlier recording are repeated. */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, isLab } from "../../events/typed.ts";
import type { TimeMs } from "../../ids.ts";

/** `events` are in the order of time. Moments before the first repeated step lag as much as that step. */
export function wallTimeIn(events: readonly RecordedEvent[]): (at: TimeMs) => TimeMs {
  const lags = events.filter((event) => isLab(event, "wall-lag"));
  return (at) => at - (detailOf(lags.findLast((lag) => lag.at <= at) ?? lags[0], "wall-lag").ms ?? 0);
}
