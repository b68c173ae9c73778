/** Opens the request chart in place of the overview while a fault under load is selected. */
import { showsDemonstration } from "../base/demonstration.ts";
import { currentOutline } from "../base/session/use-outline.ts";
import { type LabStore, labStore, selectedId } from "../base/store.ts";

/** False once the user has chosen the chart, or something in it. It then stays. */
let isAutomatic = false;

export function keepChart(): void {
  isAutomatic = false;
}

function isFaultUnderLoad(state: LabStore): boolean {
  const [event, chosen] = [selectedId(state), state.subject?.row];
  if (event === null && chosen == null) return false;
  const { rows } = currentOutline();
  const fault = rows.find(
    ({ id, events, impact }) =>
      impact !== undefined && (event === null ? id === chosen : events[0] === event),
  );
  const span = fault?.impact?.span;
  return (
    span !== undefined &&
    rows.some(
      ({ kind, at, subject }) =>
        kind === "load" && at <= (span.to ?? Infinity) && (subject.span?.to ?? Infinity) >= span.from,
    )
  );
}

/** Returns the function that stops this. */
export const watchFaultsUnderLoad = (): (() => void) =>
  labStore.subscribe((state, before) => {
    if (state.view !== "chart" || state.enlarged === "view") isAutomatic = false;
    if (state.subject?.row === before.subject?.row && selectedId(state) === selectedId(before)) return;
    if (state.place !== "lab" || state.isAsking || state.unfolding || showsDemonstration(state)) return;
    if (state.view === null && isFaultUnderLoad(state)) {
      labStore.setState({ view: "chart" });
      isAutomatic = true;
    } else if (isAutomatic && !isFaultUnderLoad(state)) state.closeView();
  });
