/** Which of the two event clocks the window shows, and the causal order that goes with it. */
import type { VectorClock } from "../../shared/clock/vector-clock.ts";
import { labLane, type RecordedEvent } from "../../shared/events/event.ts";
import { diagramClockAt, diagramClockOf, hasDiagramClock } from "../../shared/trace/diagram/clocks.ts";
import type { EventClock } from "../../shared/trace/diagram/names.ts";
import { diagramOrderOf } from "../../shared/trace/diagram/order.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import type { Causality } from "../../shared/trace/order/causality.ts";
import { conesOf, type LabStore, selectedEvent } from "./store.ts";

/** Null in a session that has a numbering of its own. */
export function chosenClock({ eventLog, eventClock, detail }: LabStore): EventClock | null {
  if (!hasDiagramClock(eventLog)) return null;
  return eventClock ?? (detail === "story" ? "diagram" : "node");
}

/** The lab's actions and the network's losses have no clock of either kind. */
export const isOfNode = ({ node, type }: RecordedEvent): boolean => node !== labLane && type !== "lost";

/** The chosen clock, unless a selected event lacks it. */
export function selectionClock(state: LabStore): EventClock | null {
  const [chosen, selected] = [chosenClock(state), selectedEvent(state)];
  if (chosen !== "diagram" || selected === undefined) return chosen;
  const isUncounted = (event: RecordedEvent | undefined): boolean =>
    event !== undefined && isOfNode(event) && diagramClockOf(state.eventLog, event) === null;
  return isUncounted(selected) || isUncounted(state.eventLog.event(state.anchor ?? 0)) ? "node" : "diagram";
}

/** The clock of the timeline's cone: that of the selection, or in a perspective the chosen one, unless a gap has ended it. */
export function coneClock(state: LabStore): EventClock | null {
  const { eventLog, seenBy, cursor } = state;
  if (seenBy === null) return selectionClock(state);
  const chosen = chosenClock(state);
  return chosen === "diagram" && diagramClockAt(eventLog, seenBy, cursor ?? Infinity) === null
    ? "node"
    : chosen;
}

export const eventClockOf = (
  eventLog: EventLog,
  event: RecordedEvent,
  clock: EventClock,
): VectorClock | null => (clock === "node" ? event.clock : diagramClockOf(eventLog, event));

/** The order of the events that light cones follow under a clock. */
export const orderOf = (state: LabStore, clock: EventClock | null): Causality =>
  clock === null ? conesOf(state) : clock === "node" ? state.causality : diagramOrderOf(state.eventLog);

export const selectionOrder = (state: LabStore): Causality => orderOf(state, selectionClock(state));
