/** Shows a step of a scenario in the lab: all that it caused, nothing after that, and the view that it names. */
import { keysAt, type RecordedStep, stepsOf } from "../../shared/pictures/slides/steps.ts";
import type { Show } from "../../shared/scenario/schema.ts";
import type { ViewId } from "../base/view.ts";
import { pointTo, usePointed } from "../base/pointed.ts";
import { type LabStore, labStore, selectedId } from "../base/store.ts";
import { neighbourMoment, useReplay } from "../session/replay.ts";

/** The view that a scenario's `show` names. */
export const viewShown = ({ panel }: Show): ViewId => (panel === "key" ? "keys" : panel);

/** A view opens only when it differs from the one before. So a view that the person has opened meanwhile stays. */
export function showBeside(show: Show | null, keys: readonly string[] = []): void {
  const { openView, closeView } = labStore.getState();
  if (usePointed.getState().show?.panel !== show?.panel) {
    if (show === null) closeView();
    else openView(viewShown(show));
  }
  pointTo({ keys, show });
}

export function showStep({ event, next, show }: RecordedStep): void {
  const { eventLog, select, setCursor, showSpan, mark } = labStore.getState();
  const last = next === undefined ? eventLog.last : neighbourMoment(eventLog, next.at, -1, true);
  const end = Math.max(event.at, last ?? event.at);
  useReplay.setState({ playing: false });
  labStore.setState({ unfolding: true, subject: null });
  mark([]);
  select({ kind: "event", id: event.id });
  // The step before stays in view, because its events are often the causes.
  showSpan(stepsOf(eventLog).findLast((step) => step.event.at < event.at)?.event.at ?? event.at, end);
  setCursor(end);
  showBeside(show, keysAt(eventLog, end));
}

/** Shows the last moment before the first step, which gives nothing away. */
export function showBeginning(): void {
  const { eventLog, select, setCursor } = labStore.getState();
  const at = stepsOf(eventLog)[0]?.event.at ?? eventLog.first;
  labStore.setState({ unfolding: true });
  select(null);
  setCursor(neighbourMoment(eventLog, at, -1, true) ?? eventLog.first);
  showBeside(null);
}

/** The index of the step at the time cursor: -1 before the first. Of several at one moment, the selected one counts. */
function presentStep(steps: readonly RecordedStep[], state: LabStore): number {
  const { cursor } = state;
  if (cursor === null) return steps.length;
  const selected = steps.findIndex(
    ({ event, next }) =>
      event.id === selectedId(state) && event.at <= cursor && cursor <= (next?.at ?? Infinity),
  );
  return selected === -1 ? steps.findLastIndex(({ event }) => event.at <= cursor) : selected;
}

/** Behind the last step comes the end of the recording. */
export function showNeighbourStep(direction: 1 | -1): void {
  const state = labStore.getState();
  const steps = stepsOf(state.eventLog);
  const step = steps[presentStep(steps, state) + direction];
  if (step !== undefined) return showStep(step);
  if (direction === -1) return showBeginning();
  labStore.setState({ unfolding: false });
  state.select(null);
  state.setCursor(null);
}
