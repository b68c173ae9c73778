/** Sets the range of time and the panel that are shown at each step of a scenario. */
import { pointTo, usePointed } from "../base/pointed.ts";
import { labStore } from "../base/store.ts";
import type { Show } from "../../shared/scenario/schema.ts";
import { keysAt, shownBeside, type ShownStep, type Stretch, stretchOf, viewOf } from "./steps.ts";

/** Shows everything that a step caused, and the panel that belongs to it. Returns the range of time. */
export function lookAtStep(steps: readonly ShownStep[], index: number): Stretch {
  const { history, showSpan } = labStore.getState();
  const stretch = stretchOf(history, steps, index);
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

/**
 * Opens a panel only when it differs from the one of the step before. So a panel that the person has opened meanwhile
 * stays.
 */
function openBeside(show: Show | null): void {
  const { showDrawer, showLeft } = labStore.getState();
  const before = usePointed.getState().show;
  if (before?.panel === show?.panel) return;
  if (before?.panel === "ring") showLeft("map");
  if (show === null) {
    if (before?.panel !== "ring") showDrawer("scenarios");
  } else if (show.panel === "ring") showLeft("ring");
  else showDrawer(show.panel);
}
