/** What a click or a key does to a row of the outline. */
import type { OutlineRow } from "../../shared/trace/outline/types.ts";
import { isRequest } from "../../shared/trace/requests.ts";
import { compared } from "../base/compared.ts";
import { labStore, selectedId } from "../base/store.ts";
import { chooseSubject } from "../base/subject.ts";

/** A request that is under way is watched as it goes on. */
export function chooseRow({ id, subject, status, events }: OutlineRow): void {
  if (status === "pending") labStore.getState().showPresent();
  chooseSubject({ ...subject, ...(status === "pending" && { span: null }), row: id }, events);
}

/** A request is compared by its arrival, and not by its answer. */
function eventOf({ kind, events }: OutlineRow): number | undefined {
  const held = events.flatMap((id) => labStore.getState().eventLog.event(id) ?? []);
  return (held.find((event) => kind === "request" && isRequest(event)) ?? held[0])?.id;
}

/** Compares the row's event with the selected one, or else with that of the chosen row. They may be of different keys. */
export function compareRow(row: OutlineRow, chosen: OutlineRow | undefined): void {
  const state = labStore.getState();
  const [anchor, id] = [state.anchor ?? selectedId(state) ?? (chosen && eventOf(chosen)), eventOf(row)];
  if (anchor === undefined || id === undefined) return chooseRow(row);
  const times = [row, chosen]
    .flatMap((each) => (each?.subject.span ? [each.subject.span.from, each.subject.span.to] : []))
    .concat(state.eventLog.event(anchor)?.at ?? []);
  const span = { from: Math.min(...times), to: Math.max(...times) };
  chooseSubject({ ...(chosen ?? row).subject, span, row: (chosen ?? row).id }, []);
  labStore.setState(compared(state.eventLog, anchor, id));
}
