/** Finds state that an algorithm keeps where its guard does not see it: the same seed then gives two different runs. */
import type { LoadedAlgorithm } from "../types.ts";
import { CodeError } from "../../../guard/types.ts";
import type { RecordedEvent } from "../../../events/event.ts";
import { firstDifference } from "../../../simulation/canonical.ts";
import type { SimulationResult } from "../../../simulation/types.ts";
import { typed } from "../../../events/typed.ts";

/** The runs are the first two after the file was loaded, with all their events. Throws CodeError when they differ. */
export function assertSameRun(
  algorithm: LoadedAlgorithm,
  first: SimulationResult,
  second: SimulationResult,
): void {
  const { events } = first.record;
  const index = firstDifference(events, second.record.events)?.index;
  const other = first.verdict.results.find(
    ({ verdict }, at) => verdict !== second.verdict.results[at]?.verdict,
  );
  if (index === undefined && other === undefined) return;
  const part = index === undefined ? "always" : partBefore(events, index);
  throw new CodeError(
    algorithm.kind,
    algorithm.placeOf(undefined, part).line,
    `The same seed gave two different runs, first in ${index === undefined ? "a property" : part || "the file"}, ` +
      "so some value outlives a run: keep what changes in state or disk",
  );
}

/** The handler that has made the event at `index`, or would have made another one. */
function partBefore(events: readonly RecordedEvent[], index: number): string {
  for (const event of events.slice(0, index).toReversed()) {
    if (event.type === "receive") return `on.${event.name}`;
    const { name, detail } = typed(event);
    if (name === "action") return `actions.${detail.action}`;
    if (name === "timer") return `timers.${detail.timer}`;
    if (name === "start") return "start";
  }
  return "";
}
