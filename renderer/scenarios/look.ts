/** Sets the range of time and the view that are shown at each step of a scenario. */
import type { ViewId } from "../base/places.ts";
import { pointTo, usePointed } from "../base/pointed.ts";
import { labStore } from "../base/store.ts";
import type { Show } from "../../shared/scenario/schema.ts";
import { keysAt, shownBeside, type ShownStep, type StepRange, rangeOfStep, viewOf } from "./steps.ts";

/** Shows everything that a step caused, and the view that belongs to it. Returns the range of time. */
export function lookAtStep(steps: readonly ShownStep[], index: number): StepRange {
  const { history, showSpan } = labStore.getState();
  const stretch = rangeOfStep(history, steps, index);
  const view = viewOf(history, steps, index);
  showSpan(view.from, view.to);
  const show = shownBeside(steps, index);
  openBeside(show);
  pointTo({ keys: keysAt(history, steps, stretch), show });
  return stretch;
}

/** Removes everything that was pointed at. */
export function lookAway(): void {
  openBeside(null);
  pointTo({});
}

/** The view that a scenario's `show` names. */
export const viewShown = ({ panel }: Show): ViewId => (panel === "key" ? "keys" : panel);

/**
 * Opens a view only when it differs from the one of the step before. So a view that the person has opened meanwhile
 * stays.
 */
function openBeside(show: Show | null): void {
  const { openView, closeView } = labStore.getState();
  if (usePointed.getState().show?.panel === show?.panel) return;
  if (show === null) closeView();
  else openView(viewShown(show));
}
