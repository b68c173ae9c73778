/** Folds chains of like events: neighbours in a lane with the same type, operation and name become one mark. */
import type { RecordedEvent } from "../../shared/trace/event.ts";
import type { Cluster } from "./clusters.ts";
import type { Track } from "./lanes/tracks.ts";

const isLike = (a: RecordedEvent, b: RecordedEvent): boolean =>
  a.name === b.name && a.type === b.type && a.op === b.op;

/** `standsOut`: whether an event must keep its own mark, because it is selected or was found. */
export function foldChains(
  clusters: readonly Cluster[],
  { events }: Track,
  standsOut: (event: RecordedEvent) => boolean,
): readonly Cluster[] {
  const folded: Cluster[] = [];
  let head: RecordedEvent | null = null;
  for (const cluster of clusters) {
    const { start, end, x2 } = cluster;
    const first = events[start]!;
    const isPlain = events.slice(start, end).every((event) => isLike(event, first) && !standsOut(event));
    if (isPlain && head !== null && isLike(head, first))
      folded.push({ ...folded.pop()!, end, x2, isChain: true });
    else folded.push({ ...cluster, isChain: isPlain && end - start > 1 });
    head = isPlain ? first : null;
  }
  return folded;
}
