/**
 * Opens and closes the view "Requests" without being asked.
 *
 * A load that the user starts gives it the main area. A selected request returns to its story, and a selected fault
 * under load brings the view back. That ends when the user chooses a view. Otherwise, as in a recording, such a fault
 * opens the view in place of the overview.
 */
import type { OutlineRow } from "../../shared/trace/outline/types.ts";
import { showsDemonstration } from "../base/demonstration.ts";
import { featuresOf } from "../base/features.ts";
import { currentOutline } from "../base/session/use-outline.ts";
import { type LabStore, labStore, selectedId } from "../base/store.ts";
import { loadStarts } from "../controls/set-load.ts";

/** Whether the user has started a load, and has chosen no view since. */
let followsLoad = false;
/** Whether the view was opened here. */
let isAutomatic = false;
/** True while this module changes the view. */
let isMoving = false;

function move(change: (state: LabStore) => void, opens: boolean): void {
  isMoving = true;
  change(labStore.getState());
  [isMoving, isAutomatic] = [false, opens];
}

const open = (): void =>
  move((state) => {
    if (followsLoad) state.openView("chart", { isEnlarged: true });
    else labStore.setState({ view: "chart" });
  }, true);

/** Gives the room back to the timeline, unless the user has chosen this view. */
export function leaveChart(): void {
  if (isAutomatic) move((state) => state.closeView(), false);
}

/** Below the timeline, the view stays once the user has touched it. */
export function keepChart(): void {
  isAutomatic &&= followsLoad;
}

const isFree = (state: LabStore): boolean =>
  state.place === "lab" && !state.isAsking && !state.unfolding && !showsDemonstration(state);

/** Somebody who presents, or has enlarged something else, has started the load to watch that. */
function showLoad(): void {
  const state = labStore.getState();
  const isWatching = state.lecture !== "off" || (state.enlarged !== null && state.view !== "chart");
  // The timeline of a node without keys draws the load itself.
  if (!isFree(state) || isWatching || !featuresOf(state).includes("keys")) return;
  followsLoad = true;
  state.showPresent();
  open();
}

function isUnderLoad({ at, impact }: OutlineRow, rows: readonly OutlineRow[]): boolean {
  const { from, to } = impact?.span ?? { from: at, to: at };
  return rows.some(
    (row) => row.kind === "load" && row.at <= (to ?? Infinity) && (row.subject.span?.to ?? Infinity) >= from,
  );
}

/** The view that shows the selection. Null if both do. */
function viewOfSelection(state: LabStore): "chart" | "story" | null {
  const [event, { rows }] = [selectedId(state), currentOutline()];
  const row = rows.find(({ id, events }) =>
    event === null ? id === state.subject?.row : events[0] === event,
  );
  if (row?.kind === "fault") {
    const hasEffect = row.impact !== undefined || followsLoad;
    return hasEffect && isUnderLoad(row, rows) ? "chart" : "story";
  }
  if (!followsLoad) return "story";
  if (row?.kind === "load") return "chart";
  // A pass stands beside the table, until one of its lines is chosen.
  if (row?.check?.verdict === "holds" && state.subject?.request == null) return null;
  return event !== null || state.subject?.key != null ? "story" : null;
}

function followSelection(state: LabStore, before: LabStore): void {
  if (isMoving) return;
  const hasChosen = state.view !== before.view || state.enlarged !== before.enlarged;
  if (hasChosen || state.session !== before.session) [followsLoad, isAutomatic] = [false, false];
  const isSameKey =
    !followsLoad ||
    (state.subject?.key === before.subject?.key && state.subject?.request === before.subject?.request);
  const isSame =
    isSameKey && state.subject?.row === before.subject?.row && selectedId(state) === selectedId(before);
  if (isSame || !isFree(state)) return;
  const view = viewOfSelection(state);
  if (view === "story") leaveChart();
  else if (view === "chart" && state.view === null) open();
}

/** Returns the function that stops this. */
export function watchLoad(): () => void {
  const stops = [labStore.subscribe(followSelection), loadStarts.subscribe(showLoad)];
  return () => stops.forEach((stop) => stop());
}
