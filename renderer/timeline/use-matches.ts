import { useEffect, useState } from "react";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { everything } from "../../shared/trace/search/matcher.ts";
import { EventFilter } from "../base/session/event-filter.ts";
import { conesOf, useLab } from "../base/store.ts";

/** Events that are searched in one frame. */
const sliceEvents = 20_000;
const nothing: ReadonlySet<number> = new Set();

/**
 * Ids of the events that match the search. A long history is searched over many frames, and new events when they
 * arrive.
 */
export function useMatches(eventLog: EventLog, search: string): ReadonlySet<number> {
  const [found, setFound] = useState<{ search: string; matches: ReadonlySet<number> } | null>(null);
  const cones = useLab(conesOf);
  useEffect(() => {
    if (search.trim() === "") return undefined;
    const filter = new EventFilter({ ...everything, text: search }, eventLog, cones);
    let [count, frame] = [-1, 0];
    const look = () => {
      frame = requestAnimationFrame(look);
      filter.advance(sliceEvents);
      if (filter.matches.length === count) return;
      count = filter.matches.length;
      setFound({ search, matches: new Set(filter.matches.map(({ id }) => id)) });
    };
    look();
    return () => cancelAnimationFrame(frame);
  }, [eventLog, search, cones]);
  return search.trim() === "" || found?.search !== search ? nothing : found.matches;
}
