/** Makes a story draw the steps that the diagram clock counts (../../trace/diagram), so that it can be checked against them. */
import type { RecordedEvent } from "../../events/event.ts";
import { countedSteps, hasDiagramClock } from "../../trace/diagram/clocks.ts";
import { type KeyName, keyName } from "../../trace/diagram/rules.ts";
import { type EventLog, timeOrder } from "../../trace/event-log.ts";
import { type Chosen, scopesByKey } from "./chosen.ts";
import type { EventClock } from "./types.ts";

const namesOf = (chosen: Chosen): ReadonlySet<KeyName> =>
  new Set(
    scopesByKey(chosen).flatMap(({ keys, isStrong }) =>
      keys.flatMap((key) =>
        (isStrong === undefined ? [true, false] : [isStrong]).map((sort) => keyName(key, sort)),
      ),
    ),
  );

/** A session without a diagram clock keeps the numbering of its picture. */
export function withEventClock(eventLog: EventLog, chosen: Chosen, eventClock: EventClock): Chosen {
  if (!hasDiagramClock(eventLog)) return chosen;
  const { from, to, hides } = chosen;
  const names = namesOf(chosen);
  const steps = countedSteps(eventLog, from, to);
  const isShown = (event: RecordedEvent) => hides?.(event) !== true;
  const told = steps.flatMap((step) =>
    step.told.flatMap(({ event, keys }) =>
      isShown(event) && keys.some((key) => names.has(key)) ? event : [],
    ),
  );
  return {
    ...chosen,
    eventClock,
    counted: new Map(steps.map((step) => [step.first.id, step])),
    events: [...new Set([...chosen.events, ...told])].sort(timeOrder),
    kept: new Set([...(chosen.kept ?? []), ...told.map(({ id }) => id)]),
  };
}
