import { use, useEffect, useMemo, useReducer } from "react";
import type { SessionModel } from "../../shared/trace/state/model.ts";
import { whyBehind } from "./as-of.ts";
import { hasSituationChanged, modelIn } from "./present.ts";
import { type LabStore, ShownStore, useLab } from "./store.ts";

/**
 * The model at the cursor. While events stream in, it changes at most every `everyMs`, because a table would otherwise
 * be laid out in every frame at 1,000 events per second. When the cursor, the session, a process or a link changes,
 * it changes at once.
 */
export function useSteadyModel(everyMs = 100): SessionModel {
  const store = use(ShownStore);
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | null = null;
    const fire = () => {
      timer = null;
      redraw();
    };
    const unsubscribe = store.subscribe((state, before) => {
      const hasMoved = state.cursor !== before.cursor || state.eventLog !== before.eventLog;
      if (hasMoved || hasSituationChanged(state, before)) redraw();
      else if (state.eventLogVersion !== before.eventLogVersion && timer === null)
        timer = setTimeout(fire, everyMs);
    });
    redraw();
    return () => {
      unsubscribe();
      if (timer !== null) clearTimeout(timer);
    };
  }, [everyMs, store]);
  const model = modelIn(store.getState(), store.getState().cursor);
  // The present of a live cluster goes on without events, and so do the ages that views show.
  const silentMs = useLab((state) =>
    state.mode.kind === "live" && state.cursor === null && whyBehind(state) === null
      ? 1_000 * state.silentSeconds
      : 0,
  );
  return useMemo(() => (silentMs === 0 ? model : { ...model, at: model.at + silentMs }), [model, silentMs]);
}

/** What `read` finds at the cursor. It reads again when one of `given` changes; the model does with each event. */
export function useAtCursor<Found>(
  read: (moment: Pick<LabStore, "eventLog" | "cursor">) => Found,
  given: readonly [SessionModel, ...unknown[]],
): Found {
  const [eventLog, cursor] = [useLab((state) => state.eventLog), useLab((state) => state.cursor)];
  // oxlint-disable-next-line react/exhaustive-deps, react/use-memo
  return useMemo(() => read({ eventLog, cursor }), [eventLog, cursor, ...given]);
}
