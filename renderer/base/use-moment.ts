/** The moment that views show: that of the time cursor, or of the selected step where the kind of node follows it. */
import type { TimeMs } from "../../shared/ids.ts";
import { stepOf } from "../../shared/trace/steps.ts";
import { labLane, type RecordedEvent } from "../../shared/events/event.ts";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { kindIn } from "./kind-views.ts";
import { selectedEvent, useLab } from "./store.ts";
import { useSteadyModel } from "./use-steady-model.ts";

export interface Moment {
  readonly eventLog: EventLog;
  /** The end of the selected step, or else the time cursor. Null means the present. */
  readonly upTo: RecordedEvent | TimeMs | null;
  readonly at: TimeMs;
}

export function useMoment(): Moment {
  // It draws again when events arrive.
  useSteadyModel();
  const [eventLog, cursor] = [useLab((state) => state.eventLog), useLab((state) => state.cursor)];
  const selected = useLab((state) =>
    kindIn(state.eventLog).map?.followsSelection ? selectedEvent(state) : undefined,
  );
  if (selected === undefined || selected.node === labLane || selected.type === "lost")
    return { eventLog, upTo: cursor, at: cursor ?? Infinity };
  return { eventLog, upTo: stepOf(eventLog, selected).at(-1)!, at: selected.at };
}
