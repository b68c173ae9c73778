/**
 * The order of the marks of real servers. Their story leaves out most bytes, and any of them may have carried news. So
 * its cones follow all recorded bytes, and not only the arrows.
 */
import { merge, tick, type VectorClock } from "../../../clock/vector-clock.ts";
import type { History } from "../../../trace/history.ts";
import type { Mark } from "../../../pictures/story/types.ts";

function clocksOf(history: History, marks: readonly Mark[]): ReadonlyMap<Mark, VectorClock> {
  const begun = new Map(marks.map((mark) => [mark.events[0]!, mark]));
  const times = [...begun.keys()].map(({ at }) => at).sort((a, b) => a - b);
  const [clocks, latest] = [new Map<Mark, VectorClock>(), new Map<string, VectorClock>()];
  const sent = new Map<string | undefined, VectorClock>();
  for (const event of history.between(times[0]!, times.at(-1)!)) {
    const [{ node, type, message }, mark] = [event, begun.get(event)];
    let clock = latest.get(node) ?? {};
    if (type === "receive") clock = merge(clock, sent.get(message) ?? {});
    if (mark !== undefined) clocks.set(mark, (clock = tick(clock, node)));
    if (type === "send") sent.set(message, clock);
    latest.set(node, clock);
  }
  return clocks;
}

/** Replaces the clocks of the marks. They are counted when somebody first asks, because that reads every event. */
export function orderByAllBytes(history: History, marks: readonly Mark[]): void {
  let clocks: ReadonlyMap<Mark, VectorClock> | undefined;
  for (const mark of marks) {
    const drawn = mark.clock;
    Object.defineProperty(mark, "clock", {
      get: () => (clocks ??= clocksOf(history, marks)).get(mark) ?? drawn,
    });
  }
}
