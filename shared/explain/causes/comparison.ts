/** Keeps the table of an explanation in the notation of the picture beside it. */
import type { TimeMs } from "../../ids.ts";
import { explainerOf } from "../../kinds/questions.ts";
import type { EventLog } from "../../trace/event-log.ts";
import type { Comparison } from "../explanation.ts";

/** A later write may make all versions of the key show dots, or end the counting. `at` is the moment of the picture. */
export function comparisonAt(eventLog: EventLog, comparison: Comparison, at: TimeMs): Comparison {
  const event = eventLog.event(comparison.event);
  const later = event && explainerOf(eventLog).compareAt?.(eventLog, event, Math.max(at, event.at));
  return later === undefined ? comparison : { ...later, conclusion: later.conclusion.words };
}
