/**
 * The trace event "recovered": what a start did with the data on the disk, and which versions the node holds now.
 *
 * Readers of the trace normally know a node's copies from its "stored" events. That is not enough after an older disk
 * was restored, after damaged data was removed, or in a session that begins later than its cluster. So each start
 * reports its versions.
 */
import { formatDot, type KeyState } from "../../../clock/dotted.ts";
import type { Key, TimeMs } from "../../../ids.ts";
import { keepsSiblings, Strategies } from "../replication/strategies/behaviours.ts";
import type { ReplicationSettings } from "../replication/settings.ts";
import type { Detail } from "../../../trace/event.ts";
import type { Emitted } from "../../../node/types.ts";
import { firstHeld, recoveredEvent as plainEvent } from "../../../node/recovered-event.ts";

interface Recovered {
  /** One sentence for each thing that was read or done about damage. */
  readonly lines: readonly string[];
  readonly ms: number;
  readonly keys: ReadonlyMap<Key, KeyState>;
  readonly strategies: ReplicationSettings["conflicts"];
}

/** The host must put the event into the node's lane. */
export function recoveredEvent({ lines, ms, keys, strategies }: Recovered, at: TimeMs): Emitted {
  return plainEvent({ lines: [...lines], ms, ...heldDetail(keys, strategies) }, at);
}

/** The details that list the versions that a node holds now. */
export function heldDetail(keys: Recovered["keys"], strategies: Recovered["strategies"]): Detail {
  const known = new Strategies(strategies ?? {});
  const rows = keys
    .entries()
    .map(([key, { versions }]) => [key, ...versions.map(({ dot }) => formatDot(dot))] as const);
  const held = firstHeld(rows);
  const conflicts = held.filter(([key, ...dots]) => dots.length > 1 && keepsSiblings(known.of(key)));
  return {
    held,
    ...(conflicts.length > 0 && { conflicts: conflicts.map(([key]) => key) }),
    ...(keys.size > held.length && { more: keys.size - held.length }),
  };
}
