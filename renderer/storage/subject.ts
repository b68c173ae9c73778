/** The subject of all views, in the terms of a log: its row, and the record that stands for it. */
import type { CommandParams } from "../../shared/contract/contract.ts";
import { type RowName, strongScope } from "../../shared/contract/log-contents.ts";
import { labLane, type RecordedEvent } from "../../shared/events/event.ts";
import { justBefore, type Subject } from "../../shared/trace/search/subject.ts";
import { eventsOfKey } from "../../shared/trace/search/subjects.ts";
import { type LabStore, selectedEvent } from "../base/store.ts";
import { momentOn, stepRangeOf, storedKeyOf, storesOfEvent, storesOfRequest } from "../base/stored-writes.ts";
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

/** The selected event, if it is a step of a node that concerns no single key, such as a cleanup or a handover. */
function keylessEvent(state: LabStore): RecordedEvent | undefined {
  const event = selectedEvent(state);
  if (event === undefined || event.node === labLane || event.key !== undefined) return undefined;
  return storesOfWrite(state).length === 0 ? event : undefined;
}

/** The start of a node that is selected, or else that of the chosen row. With `node`, only one of that node. */
export function chosenRestart(state: LabStore, node?: string): RecordedEvent | undefined {
  const [marked = 0] = state.subject?.downtime === undefined ? [] : state.marked;
  const event = selectedEvent(state) ?? state.eventLog.event(marked);
  return event?.name === "start" && event.node === (node ?? event.node) ? event : undefined;
}

/** The nodes that the selection or the subject points to, the best first. */
export function pointedNodes(state: LabStore): readonly string[] {
  if (state.selection?.kind === "node") return [state.selection.node];
  const restart = chosenRestart(state);
  if (restart !== undefined) return [restart.node];
  const storing = keylessEvent(state) === undefined ? storesOfSubject(state).map(({ node }) => node) : [];
  const event = selectedEvent(state);
  return event === undefined ? storing : [storing[0] ?? event.node];
}

/** The events that store the selected or chosen write. For a subject that writes nothing, those of its key's latest write. */
function storesOfSubject(state: LabStore): RecordedEvent[] {
  const [{ eventLog }, { key }, own] = [state, subjectOf(state), storesOfWrite(state)];
  if (own.length > 0 || key === null) return own;
  const latest = eventsOfKey(eventLog, key).findLast((event) => storedKeyOf(eventLog, event) !== undefined);
  return latest === undefined ? [] : storesOfEvent(eventLog, latest);
}

/**
 * The record of the chosen write, the last one before the chosen restart, or else the newest one at the time cursor. Null while the user has chosen no key at the
 * present. "elsewhere": only other nodes have stored the chosen write.
 */
export function wantedRecord(
  state: LabStore,
  node: string,
): CommandParams<"node.findRecord"> | "elsewhere" | null {
  const { eventLog, subject, selection, cursor } = state;
  const restart = chosenRestart(state, node);
  if (restart !== undefined)
    return { node, key: "", until: momentOn(eventLog, node, justBefore(restart.at)) };
  const isSelected = selection?.kind === "event";
  const all = subject !== null || isSelected ? storesOfWrite(state) : [];
  const stores = isSelected || all.some(({ at }) => at <= (cursor ?? Infinity)) ? all : [];
  const moment = stores.length > 0 ? null : (keylessEvent(state)?.at ?? cursor);
  if (moment !== null) return { node, key: "", until: momentOn(eventLog, node, moment) };
  if (subject === null && !isSelected) return null;
  const own = stores.find((event) => event.node === node);
  if (own !== undefined) return { node, key: storedKeyOf(eventLog, own)!, step: stepRangeOf(eventLog, own) };
  const row = rowOfSubject(subjectOf(state));
  return stores.length > 0 ? "elsewhere" : row && { node, ...row };
}
