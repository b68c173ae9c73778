/** The order of events by the messages that the diagram clock counts, for views that draw single events. */
import type { RecordedEvent } from "../../events/event.ts";
import { oncePer } from "../../memoise.ts";
import type { EventLog } from "../event-log.ts";
import { Causality } from "../order/causality.ts";
import { countedSteps } from "./clocks.ts";

/** Takes the receive of the message. */
export const isCountedMessage = (eventLog: EventLog, { id, op, at }: RecordedEvent): boolean =>
  op !== "membership" && countedSteps(eventLog, at, at).some((step) => step.first.id === id && step.hasArrow);

export const diagramOrderOf = oncePer(
  (eventLog: EventLog): Causality =>
    new Causality(eventLog, (receive) => isCountedMessage(eventLog, receive)),
);
