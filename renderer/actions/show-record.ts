/** Leads from a write in the timeline to its record in the view Storage, which follows the selected event. */
import type { RecordedEvent } from "../../shared/events/event.ts";
import { isSupported } from "../base/features.ts";
import { refusalOf } from "../base/joined.ts";
import { isSimulated, labStore, type LabStore, selectEvent } from "../base/store.ts";
import { storesOfEvent } from "../base/stored-writes.ts";

export const showRecordLabel = "Show its record in the log";

/** Only the live lab can read files. */
export const hasRecord = (state: LabStore, event: RecordedEvent): boolean =>
  state.mode.kind === "live" &&
  !isSimulated(state) &&
  isSupported({ needs: ["storage"] }, state) &&
  refusalOf(state.lab, ["node.findRecord"]) === null &&
  storesOfEvent(state.eventLog, event).length > 0;

export function showRecord(event: RecordedEvent): void {
  selectEvent(event.id);
  labStore.getState().openView("storage", { isEnlarged: true });
}
