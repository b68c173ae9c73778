/**
 * The present state of a node, for a lab that has missed its earlier events.
 *
 * Views fold their state from events. So a node that a lab joins, or that has lost events, says what holds now: first
 * in the event "present", which ends what was known of it, and then in the events that usually report each fact. These
 * are marked as restated, because nothing has changed at their moment.
 */
import type { TraceEvent } from "../../events/event.ts";
import { fieldOf } from "../../events/typed.ts";

export const isPresent = ({ type, name }: Pick<TraceEvent, "type" | "name">): boolean =>
  name === "present" && type === "local";

export const isRestated = (event: Pick<TraceEvent, "detail" | "message">): boolean =>
  event.message === undefined && fieldOf(event, "restated") === true;
