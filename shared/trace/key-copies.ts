/** The copies of a key at a moment, as far as the recording knows them. */
import type { Key, NodeId, TimeMs } from "../ids.ts";
import { readerOf } from "../kinds/readers.ts";
import { isJoined } from "./cluster.ts";
import { blindSpot } from "./gaps.ts";
import type { EventLog } from "./event-log.ts";
import { copiesOf, type Copy, type KeyCopies } from "./versions.ts";

/** `owners` are the nodes that should have the key at that moment. */
export function copiesAt(
  eventLog: EventLog,
  key: Key,
  at: TimeMs | null,
  owners: readonly NodeId[] = [],
): KeyCopies {
  const versions = readerOf(eventLog).versionsAt(eventLog, key, at);
  const all = copiesOf(versions, owners);
  if (!isJoined(eventLog)) return all;
  const unknownAt = eventLog.lanes.filter((node) => {
    const since = versions.stored.get(node)?.at(-1)?.event.at ?? -Infinity;
    return blindSpot(eventLog, node, since, at ?? Infinity) !== null;
  });
  const copies = all.copies.map((copy): Copy =>
    unknownAt.includes(copy.node) ? { node: copy.node, versions: [], missing: [], isUnknown: true } : copy,
  );
  return { ...all, copies, unknownAt };
}
