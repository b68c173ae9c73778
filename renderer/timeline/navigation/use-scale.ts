import { useMemo } from "react";
import { evenScale, IdleTime, type Scale, scaleOf } from "../../../shared/trace/waits.ts";
import { useAnnotations } from "../../base/session/annotations.ts";
import { isGoingOn, type LabStore, useLab } from "../../base/store.ts";
import { passes } from "../lanes/tracks.ts";
import type { TimelineFilter } from "../types.ts";

/** While a recording is being read, the lengths of its waits are not known yet. */
const usualScale = (state: LabStore): Scale =>
  isGoingOn(state) || state.loading !== null || state.eventLog.isPart ? evenScale : scaleOf(state.eventLog);

export const isIdleFolded = (state: LabStore): boolean =>
  useAnnotations.getState().folds.idle ?? usualScale(state) !== evenScale;

/** How waits are drawn on the axis of time. */
export function useScale(filter: TimelineFilter): Scale {
  const eventLog = useLab((state) => state.eventLog);
  const isFolded = useAnnotations((state) => state.folds.idle);
  const hidden = useAnnotations((state) => state.lanes.hidden);
  const idle = useMemo(
    () => new IdleTime(eventLog, (event) => passes(event, filter) && !hidden.includes(event.node)),
    [eventLog, filter, hidden],
  );
  return useLab((state) => {
    if (isFolded === null) return usualScale(state);
    return isFolded && state.loading === null ? idle.scale : evenScale;
  });
}
