/** The one definition of a picture that is behind the lab, and its words. */
import type { SessionInfo } from "../../shared/contract/state.ts";
import { minutesText } from "./format.ts";
import { liveLab } from "./present.ts";
import { isGoingOn, labStore, type LabStore } from "./store.ts";

/** A shorter delay is not noticeable. */
const lagMs = 2_000;

/** Why the picture does not show the present; null if it does, or if it is that of a finished recording. */
export function whyBehind(state: LabStore): string | null {
  const { connected, isLabSilent, isLagging } = state;
  if (!isGoingOn(state)) return null;
  if (connected === "lost" || connected === "refused") return "offline";
  if (isLabSilent) return "no response";
  const lab = liveLab(state);
  if (lab === null) return null;
  return !lab.session.recording ? "not recording" : isLagging ? "catching up" : null;
}

/** "as of 0:31", the time of the newest event that is drawn. Null unless the picture is behind. */
export function asOfText(state: LabStore): string | null {
  const { first, last, size } = state.eventLog;
  const why = whyBehind(state);
  return why === null || size === 0 ? why : `as of ${minutesText(last - first)}`;
}

/** Whether the shown events end before this many of the live session. */
const lacks = (state: LabStore, { id, events }: SessionInfo): boolean =>
  liveLab(state)?.session.id === id && (state.eventLog.all.at(-1)?.id ?? 0) < events;

function judge(reported: SessionInfo): void {
  const isLagging = lacks(labStore.getState(), reported);
  if (isLagging !== labStore.getState().isLagging) labStore.setState({ isLagging });
}

/**
 * Keeps `isLagging` up to date, until the returned function is called. Each state of the lab says how many events are
 * recorded. The window lags if it still lacks some of them {@link lagMs} later, so a quiet cluster never does.
 */
export function watchLag(): () => void {
  const timers = new Set<ReturnType<typeof setTimeout>>();
  const unsubscribe = labStore.subscribe((state, before) => {
    const { lab, isLagging } = state;
    if (lab === null) return;
    if (isLagging && !lacks(state, lab.session)) return judge(lab.session);
    if (lab === before.lab || !lacks(state, lab.session)) return;
    const timer = setTimeout(() => {
      timers.delete(timer);
      judge(lab.session);
    }, lagMs);
    timers.add(timer);
  });
  return () => {
    unsubscribe();
    timers.forEach(clearTimeout);
  };
}
