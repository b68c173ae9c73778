/** Converts emitted events to events of a trace. */
import type { NodeId } from "../ids.ts";
import type { RecordedEvent } from "../events/event.ts";
import type { Emitted } from "../node/types.ts";

/**
 * The same fields in the same order as `{ id, node, life, seq, ...event }`. The most frequent kinds of events have
 * their own object literals, because JavaScript engines need half the memory and a fraction of the time for these.
 */
export function recorded(id: number, node: NodeId, life: number, seq: number, event: Emitted): RecordedEvent {
  const { at, type, op, name, clock, key, request, message, peer, detail } = event;
  if (type === "local" && detail !== undefined && message === undefined && peer === undefined) {
    if (key !== undefined && request !== undefined)
      return { id, node, life, seq, at, type, op, name, clock, key, request, detail };
    if (key === undefined && request === undefined)
      return { id, node, life, seq, at, type, op, name, clock, detail };
    if (key !== undefined) return { id, node, life, seq, at, type, op, name, clock, key, detail };
  } else if (message !== undefined && peer !== undefined) {
    if (key !== undefined && request !== undefined && detail === undefined)
      return { id, node, life, seq, at, type, op, name, clock, key, request, message, peer };
    if (key === undefined && request === undefined) {
      if (detail === undefined) return { id, node, life, seq, at, type, op, name, clock, message, peer };
      return { id, node, life, seq, at, type, op, name, clock, message, peer, detail };
    }
  }
  return { id, node, life, seq, ...event };
}
