/** How long the hints of a session waited for their delivery. */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf } from "../../events/typed.ts";
import type { NodeId, TimeMs } from "../../ids.ts";

export interface HintWait {
  readonly holder: NodeId;
  readonly target: NodeId;
  readonly keptAt: TimeMs;
  readonly deliveredAt: TimeMs;
}

/** Only for `keys`, and without hints that were never delivered. `events` are in the order of time. */
export function hintWaits(events: readonly RecordedEvent[], keys: ReadonlySet<string>): HintWait[] {
  const kept = new Map<string, TimeMs>();
  const waits: HintWait[] = [];
  for (const event of events) {
    const { node: holder, name, at } = event;
    const { target } = detailOf(event, "hint-kept", "hints-delivered");
    if (target === undefined) continue;
    for (const key of detailOf(event, "hints-delivered").keys ?? [event.key]) {
      if (key === undefined || !keys.has(key)) continue;
      const hint = `${holder} ${target} ${key}`;
      const keptAt = kept.get(hint);
      if (name === "hint-kept") kept.set(hint, keptAt ?? at);
      else if (keptAt !== undefined) {
        waits.push({ holder, target: target as NodeId, keptAt, deliveredAt: at });
        kept.delete(hint);
      }
    }
  }
  return waits;
}
