/**
 * What a real server could have known. The lab reads bytes after they were sent, and delivers them before they are
 * read. So a chain of delivered bytes may carry nothing, but without such a chain nothing can have passed, unless the
 * nodes talk past the lab.
 */
import type { NodeId, TimeMs } from "../../../ids.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import type { EventLog } from "../../../trace/event-log.ts";

/**
 * The deliveries of the earliest chain of bytes that leaves a node from a moment on, and reaches another one until a
 * later moment. Null when there is none, and empty for one node.
 */
export function chainOf(
  eventLog: EventLog,
  from: { readonly node: NodeId; readonly at: TimeMs },
  to: { readonly node: NodeId; readonly at: TimeMs },
): readonly RecordedEvent[] | null {
  const reached = new Map([[from.node, { at: from.at, chain: [] as readonly RecordedEvent[] }]]);
  const unread = new Set([from.node]);
  while (unread.size > 0) {
    const node = [...unread].reduce((a, b) => (reached.get(b)!.at < reached.get(a)!.at ? b : a));
    const { at, chain } = reached.get(node)!;
    if (node === to.node) return chain;
    unread.delete(node);
    const [lane, [start, end]] = [eventLog.lane(node), eventLog.span(node, at, to.at)];
    for (
      let index = start;
      index < end && lane[index]!.at < (reached.get(to.node)?.at ?? Infinity);
      index++
    ) {
      const [delivery] = lane[index]!.type === "send" ? eventLog.receives(lane[index]!.message!) : [];
      if (delivery === undefined || delivery.at > to.at) continue;
      if (delivery.at >= (reached.get(delivery.node)?.at ?? Infinity)) continue;
      reached.set(delivery.node, { at: delivery.at, chain: [...chain, delivery] });
      unread.add(delivery.node);
    }
  }
  return null;
}
