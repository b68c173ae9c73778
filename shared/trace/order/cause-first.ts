/** Merges lanes into one list in which every send comes before its receives, and otherwise the earlier event first. */
import type { TraceEvent } from "../../events/event.ts";

type Sortable = Pick<TraceEvent, "node" | "at" | "type" | "message">;

/**
 * Each lane is in program order. A receive that would be its own cause is passed to `onCycle`, and then no longer waits
 * for its send. Takes time in proportion to events × lanes.
 */
export function causeFirst<Event extends Sortable>(
  lanes: readonly (readonly Event[])[],
  onCycle: (receive: Event) => void = () => undefined,
): Event[] {
  const cursors = lanes.map((events) => ({ events, next: 0 }));
  type Cursor = (typeof cursors)[number];
  const unsent = new Map<string | undefined, Cursor>();
  for (const cursor of cursors)
    for (const { type, message } of cursor.events)
      if (type === "send" && message !== undefined) unsent.set(message, cursor);
  const headOf = ({ events, next }: Cursor) => events[next]!;
  const awaitedBy = (cursor: Cursor) =>
    headOf(cursor).type === "receive" ? unsent.get(headOf(cursor).message) : undefined;

  const merged: Event[] = [];
  const open = cursors.filter(({ events }) => events.length > 0);
  while (open.length > 0) {
    let chosen: Cursor | undefined;
    for (const cursor of open)
      if ((chosen === undefined || headOf(cursor).at < headOf(chosen).at) && awaitedBy(cursor) === undefined)
        chosen = cursor;
    if (chosen === undefined) {
      // Every lane waits for another. After as many steps as there are lanes, a walk along the waits is in a cycle.
      chosen = open.reduce((cursor) => awaitedBy(cursor)!, open[0]!);
      onCycle(headOf(chosen));
    }
    const event = headOf(chosen);
    merged.push(event);
    if (event.type === "send") unsent.delete(event.message);
    chosen.next += 1;
    if (chosen.next === chosen.events.length) open.splice(open.indexOf(chosen), 1);
  }
  return merged;
}
