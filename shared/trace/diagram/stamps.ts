/**
 * Diagram clocks for a part of a session, such as an exported page of one key. The part lacks steps that count, so it
 * cannot be counted again. Instead, its events carry the clocks that they have in the whole session (./count.ts).
 */
import type { VectorClock } from "../../clock/vector-clock.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { isLab } from "../../events/typed.ts";
import { readerFor } from "../../kinds/readers.ts";
import { clusterOf, startsCluster } from "../cluster.ts";
import { joined, lowerBound, timeOrder } from "../event-log.ts";
import { RunningCount } from "./running-count.ts";

/** An event is usually recorded at most so long after a later one. */
const delayMs = 2_000;

/** `pages` has all events of the session in the order of their ids, and `part` some of them. */
export function withDiagramClocks(
  part: readonly RecordedEvent[],
  pages: Iterable<readonly RecordedEvent[]>,
): RecordedEvent[] {
  const first = part.find(startsCluster);
  if (first === undefined || readerFor(clusterOf(first)).diagramRules === undefined) return [...part];
  const [ids, clocks] = [new Set(part.map(({ id }) => id)), new Map<number, VectorClock>()];
  const count = new RunningCount({
    counted({ events, clock }) {
      const kept = events.find(({ id }) => ids.has(id));
      if (kept !== undefined) clocks.set(kept.id, clock);
    },
  });
  let unsettled: RecordedEvent[] = [];
  for (const page of pages) {
    unsettled = joined(unsettled, page.toSorted(timeOrder), timeOrder);
    const until = (unsettled.at(-1)?.at ?? 0) - delayMs;
    count.take(
      unsettled.splice(
        0,
        lowerBound(unsettled, ({ at }) => at < until),
      ),
    );
  }
  count.take(unsettled);
  return part.map((event) => {
    if (isLab(event, "node-added")) return { ...event, detail: { ...event.detail, isPart: true } };
    const diagramClock = count.state === null ? undefined : clocks.get(event.id);
    return diagramClock === undefined ? event : { ...event, detail: { ...event.detail, diagramClock } };
  });
}
