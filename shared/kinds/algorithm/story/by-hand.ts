/** The story of a run by hand shows the chosen steps. What a node does by itself in between would take half its width. */
import type { Chosen } from "../../../pictures/story/chosen.ts";
import { isLocal, type RecordedEvent } from "../../../trace/event.ts";
import type { History } from "../../../trace/history.ts";

/** Leaves out the messages of a node to itself, and timers of 0 ms. Their effects stay. */
export function withoutOwnSteps(history: History, chosen: Chosen): Chosen {
  const isPrompt = ({ id, node, at }: RecordedEvent): boolean => {
    const before = history.event(id - 1);
    return before?.node === node && before.at === at;
  };
  const hides = (event: RecordedEvent): boolean =>
    event.peer === event.node || (isLocal(event, "timer") && isPrompt(event));
  return {
    ...chosen,
    hides,
    events: chosen.events.filter((event) => !hides(event) || chosen.asked.has(event.id)),
  };
}
