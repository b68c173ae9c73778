/** The copies of a key at a moment, as far as the recording knows them. */
import type { Key, NodeId, TimeMs } from "../../ids.ts";
import { readerOf } from "../../kinds/readers.ts";
import { isJoined } from "../cluster.ts";
import { blindSpot } from "../gaps.ts";
import { isByHandAt } from "../hand.ts";
import type { EventLog } from "../event-log.ts";
import { copiesOf, type KeyCopies } from "./versions.ts";

/** `owners` are the nodes that should have the key at that moment. */
export function copiesAt(
  eventLog: EventLog,
  key: Key,
  at: TimeMs | null,
  owners: readonly NodeId[] = [],
): KeyCopies {
  const versions = {
    ...readerOf(eventLog).versionsAt(eventLog, key, at),
    ...(isByHandAt(eventLog, at) && { isByHand: true as const }),
  };
  if (!isJoined(eventLog)) return copiesOf(versions, owners);
  const unknownAt = eventLog.lanes.filter((node) => {
    const since = versions.stored.get(node)?.at(-1)?.event.at ?? -Infinity;
    return versions.unknownAt?.includes(node) || blindSpot(eventLog, node, since, at ?? Infinity) !== null;
  });
  return copiesOf({ ...versions, unknownAt }, owners);
}
