/** The cuts of cluster snapshots in a trace. */
import { memoise } from "../../../memoise.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { Following, type EventLog } from "../../../trace/event-log.ts";
import { detailOf } from "../../../events/typed.ts";

/** Null for an event that is not a cut. */
export const epochOfCut = (event: RecordedEvent): number | null =>
  detailOf(event, "snapshot-cut").epoch ?? null;

/** By epoch, then by node: the node's first cut. Only a node that lost its disk makes a second one. */
type Cuts = ReadonlyMap<number, ReadonlyMap<string, RecordedEvent>>;

const indexOf = memoise((eventLog: EventLog) => {
  const cuts = new Map<number, Map<string, RecordedEvent>>();
  const add = (event: RecordedEvent): void => {
    const epoch = epochOfCut(event);
    if (epoch === null) return;
    const byNode = cuts.get(epoch) ?? new Map<string, RecordedEvent>();
    if (event.life < (byNode.get(event.node)?.life ?? Infinity))
      cuts.set(epoch, byNode.set(event.node, event));
  };
  const following = new Following(eventLog, { again: () => cuts.clear(), later: add });
  return { cuts, following };
});

/** Reads only the events that were added since the last call. */
export function cutsIn(eventLog: EventLog): Cuts {
  const { cuts, following } = indexOf(eventLog);
  following.catchUp();
  return cuts;
}

export function cutSentence(event: RecordedEvent): string {
  const { from = null } = detailOf(event, "snapshot-cut");
  const when =
    from === null
      ? "when Raft had agreed on it"
      : `before it handled a message that ${from} sent after its own cut`;
  return `${event.node} made its cut for cluster snapshot ${epochOfCut(event) ?? "?"}, ${when}.`;
}
