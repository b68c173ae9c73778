/** A story that draws a changed suspicion also draws the gossip that caused it, and begins early enough for that. */
import type { RecordedEvent } from "../../events/event.ts";
import type { TimeMs } from "../../ids.ts";
import { styleOf } from "../../kinds/stories.ts";
import type { EventLog } from "../../trace/event-log.ts";

/**
 * The gossip that caused the events since `from`, and the beginning of a story that has it. An earlier beginning adds
 * events, which have causes of their own. It never lies before `earliest`, but a send may.
 */
export function withGossip(
  eventLog: EventLog,
  events: readonly RecordedEvent[],
  from: TimeMs,
  earliest: TimeMs = -Infinity,
): { readonly from: TimeMs; readonly gossip: ReadonlySet<RecordedEvent> } {
  const gossip = new Set<RecordedEvent>();
  let [begin, end] = [from, Infinity];
  while (begin < end) {
    const added = events.filter(({ at }) => begin <= at && at < end);
    end = begin;
    for (const cause of styleOf(eventLog).gossipCauses?.(eventLog, added) ?? []) {
      gossip.add(cause);
      begin = Math.max(earliest, Math.min(begin, cause.at));
    }
  }
  return { from: begin, gossip };
}
