/** The moment that views show: that of the time cursor, or of the selected step where the kind of node follows it. */
import type { TimeMs } from "../../shared/ids.ts";
import { stepOf } from "../../shared/pictures/story/steps.ts";
import { labLane, type RecordedEvent } from "../../shared/trace/event.ts";
import type { History } from "../../shared/trace/history.ts";
import { kindIn } from "./kind-views.ts";
import { selectedEvent, useLab } from "./store.ts";
import { useSteadyModel } from "./use-steady-model.ts";

export interface Moment {
  readonly history: History;
  /** The end of the selected step, or else the time cursor. Null means the present. */
  readonly upTo: RecordedEvent | TimeMs | null;
  readonly at: TimeMs;
}

export function useMoment(): Moment {
  // It draws again when events arrive.
  useSteadyModel();
  const [history, cursor] = [useLab((state) => state.history), useLab((state) => state.cursor)];
  const selected = useLab((state) =>
    kindIn(state.history).map?.followsSelection ? selectedEvent(state) : undefined,
  );
  if (selected === undefined || selected.node === labLane || selected.type === "lost")
    return { history, upTo: cursor, at: cursor ?? Infinity };
  return { history, upTo: stepOf(history, selected).at(-1)!, at: selected.at };
}
