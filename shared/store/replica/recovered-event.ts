/**
 * The trace event "recovered": what a start did with the data on the disk, and which versions the node holds now.
 *
 * Readers of the trace normally know a node's copies from its "stored" events. That is not enough after an older disk
 * was restored, after damaged data was removed, or in a session that begins later than its cluster. So each start
 * reports its versions.
 */
import { formatDot, type KeyState } from "../../clock/dotted.ts";
import type { Key, TimeMs } from "../../ids.ts";
import { keepsSiblings, Strategies } from "../replication/strategies/behaviours.ts";
import type { ReplicationSettings } from "../replication/settings.ts";
import type { Emitted } from "../../node/types.ts";
import { keysMax, recoveredEvent as plainEvent } from "../../node/recovered-event.ts";

interface Recovered {
  /** One sentence for each thing that was read or done about damage. */
  readonly lines: readonly string[];
  readonly ms: number;
  readonly keys: ReadonlyMap<Key, KeyState>;
  readonly strategies: ReplicationSettings["conflicts"];
}

/** The host must put the event into the node's lane. */
export function recoveredEvent({ lines, ms, keys, strategies }: Recovered, at: TimeMs): Emitted {
  const known = new Strategies(strategies ?? {});
  const traced = [...keys].slice(0, keysMax);
  const isConflict = ([key, { versions }]: (typeof traced)[number]) =>
    versions.length > 1 && keepsSiblings(known.of(key));
  const conflicts = traced.filter(isConflict).map(([key]) => key);
  const detail = {
    lines: [...lines],
    ms,
    held: traced.map(([key, { versions }]) => [key, ...versions.map(({ dot }) => formatDot(dot))]),
    ...(conflicts.length > 0 && { conflicts }),
    ...(keys.size > keysMax && { more: keys.size - keysMax }),
  };
  return plainEvent(detail, at);
}
