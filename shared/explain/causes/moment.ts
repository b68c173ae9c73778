/** The moment at which the cluster looked as a proof describes it. */
import type { TimeMs } from "../../ids.ts";
import { bands } from "../../trace/faults/bands.ts";
import type { EventLog } from "../../trace/event-log.ts";

/**
 * The client's answer if the proof has one, else its last event. A conflict shows only after the network has healed, so
 * events during a fault that the proof names are preferred. Null without events.
 */
export function momentOf(eventLog: EventLog, proof: readonly number[]): TimeMs | null {
  const events = eventLog.withIds(proof);
  const faults = bands(eventLog).filter(({ event }) => proof.includes(event));
  const during = events.filter(({ at }) =>
    faults.some(({ from, to }) => from <= at && at < (to ?? Infinity)),
  );
  const chosen = during.length > 0 ? during : events;
  return (chosen.findLast(({ name }) => name === "reply") ?? chosen.at(-1))?.at ?? null;
}
