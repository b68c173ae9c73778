import { type QueryScope, withSelected } from "../../../shared/trace/search/query.ts";
import { conesOf, type LabStore, labStore, selectedId } from "../store.ts";

/** Causal terms of a search count the same messages as the light cone. */
export const scopeOf = (state: LabStore): QueryScope => ({ eventLog: state.eventLog, order: conesOf(state) });

/** Takes what was typed into a search field. */
export function typeSearch(text: string): void {
  labStore.setState((state) => ({ search: withSelected(text, selectedId(state)) }));
}
