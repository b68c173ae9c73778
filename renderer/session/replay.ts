import { create } from "zustand";
import type { TimeMs } from "../../shared/ids.ts";
import { labLane, type TraceEvent } from "../../shared/events/event.ts";
import { type EventLog, lowerBound } from "../../shared/trace/event-log.ts";
import { scaleOf } from "../../shared/trace/waits.ts";
import { isImported } from "../base/session/imported.ts";
import { labStore, type LabStore, showsMembership } from "../base/store.ts";
import { useComingPart } from "../base/session/session-pager.ts";

export const speeds = [0.1, 0.5, 1, 2, 10] as const;

interface Replay {
  readonly playing: boolean;
  /** Speed in seconds of the session per second. */
  readonly speed: number;
  readonly toggle: () => void;
  readonly setSpeed: (speed: number) => void;
}

export const useReplay = create<Replay>()((set, get) => ({
  playing: false,
  speed: 1,
  setSpeed: (speed) => set({ speed }),
  toggle() {
    const playing = !get().playing;
    set({ playing });
    if (!playing) return;
    const { eventLog, cursor, setCursor } = labStore.getState();
    if (cursor === null || cursor >= eventLog.last) setCursor(eventLog.first);
    requestAnimationFrame((now) => play(now));
  },
}));

/** The idle time of an import passes as fast as it is drawn. */
function later(state: LabStore, cursor: TimeMs, ms: number): TimeMs {
  if (!isImported(state) || state.loading !== null) return cursor + ms;
  const scale = scaleOf(state.eventLog);
  return scale.timeAt(scale.placeOf(cursor) + ms);
}

function play(before: number): void {
  requestAnimationFrame((now) => {
    const { playing, speed } = useReplay.getState();
    const state = labStore.getState();
    const { eventLog, cursor, setCursor } = state;
    if (!playing || cursor === null) {
      useReplay.setState({ playing: false });
      return;
    }
    // A step now would cancel the jump to a part of the session that is still being read.
    if (useComingPart.getState().cancel !== null) return play(now);
    const next = later(state, cursor, (now - before) * speed);
    if (next >= eventLog.last) {
      setCursor(null);
      useReplay.setState({ playing: false });
      return;
    }
    setCursor(next);
    play(now);
  });
}

/** The moment of the next (or previous) visible event, starting at `from`. Null when there is no such event. */
export function neighbourMoment(
  eventLog: EventLog,
  from: TimeMs,
  direction: 1 | -1,
  membershipShown: boolean,
): TimeMs | null {
  const isShown = (event: TraceEvent) => membershipShown || event.op !== "membership";
  let best: TimeMs | null = null;
  for (const lane of [labLane, ...eventLog.lanes]) {
    const events = eventLog.lane(lane);
    let index =
      direction === 1
        ? lowerBound(events, (event) => event.at <= from)
        : lowerBound(events, (event) => event.at < from) - 1;
    while (events[index] !== undefined && !isShown(events[index]!)) index += direction;
    const at = events[index]?.at;
    if (at !== undefined && (best === null || (direction === 1 ? at < best : at > best))) best = at;
  }
  return best;
}

export function step(direction: 1 | -1): void {
  const { eventLog, cursor, setCursor, detail } = labStore.getState();
  useReplay.setState({ playing: false });
  const from = cursor ?? (direction === -1 ? eventLog.last + 1 : eventLog.last);
  const moment = neighbourMoment(eventLog, from, direction, showsMembership({ detail }));
  // Beyond the events that the window holds, the next part is read.
  const edge = direction === 1 ? eventLog.wholeTo : eventLog.wholeFrom;
  if (moment !== null) setCursor(moment);
  else if (edge !== null) setCursor(edge + direction);
  else if (direction === 1) setCursor(null);
}
