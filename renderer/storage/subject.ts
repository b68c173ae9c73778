/** The subject of all views, in the terms of a log: its row, and the record that stands for it. */
import type { CommandParams } from "../../shared/contract/contract.ts";
import { type RowName, strongScope } from "../../shared/contract/log-contents.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import type { Subject } from "../../shared/trace/search/subject.ts";
import { eventsOfKey } from "../../shared/trace/search/subjects.ts";
import { type LabStore, selectedEvent } from "../base/store.ts";
import { stepRangeOf, storedKeyOf, storesOfEvent, storesOfRequest } from "../base/stored-writes.ts";
import { subjectOf } from "../base/subject.ts";

export const rowOfSubject = ({ key, isStrong }: Subject): RowName | null =>
  key === null ? null : { key, scope: isStrong ? strongScope : "" };

/** The events that store the selected or chosen write. */
function storesOfWrite(state: LabStore): RecordedEvent[] {
  const event = selectedEvent(state);
  return event === undefined
    ? storesOfRequest(state.eventLog, subjectOf(state).request)
    : storesOfEvent(state.eventLog, event);
}

/** The same. For a subject that writes nothing, those of its key's latest write. */
export function storesOfSubject(state: LabStore): RecordedEvent[] {
  const [{ eventLog }, { key }, own] = [state, subjectOf(state), storesOfWrite(state)];
  if (own.length > 0 || key === null) return own;
  const latest = eventsOfKey(eventLog, key).findLast((event) => storedKeyOf(eventLog, event) !== undefined);
  return latest === undefined ? [] : storesOfEvent(eventLog, latest);
}

/** Null while the user has chosen no key. "elsewhere": only other nodes have stored the chosen write. */
export function wantedRecord(
  state: LabStore,
  node: string,
): CommandParams<"node.findRecord"> | "elsewhere" | null {
  const { eventLog, subject, selection } = state;
  if (subject === null && selection?.kind !== "event") return null;
  const stores = storesOfWrite(state);
  const own = stores.find((event) => event.node === node);
  if (own !== undefined) return { node, key: storedKeyOf(eventLog, own)!, step: stepRangeOf(eventLog, own) };
  const row = rowOfSubject(subjectOf(state));
  return stores.length > 0 ? "elsewhere" : row && { node, ...row };
}
