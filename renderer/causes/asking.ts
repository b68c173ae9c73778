/** The explanation that the panel Why shows. It stays while somebody follows its links, which change the selection. */
import { create } from "zustand";
import { eventsIn, type Explanation, Inquiry } from "../../shared/trace/causes/explanation.ts";
import { momentOf } from "../../shared/trace/causes/moment.ts";
import { explainPath } from "../../shared/trace/causes/path.ts";
import { questionsAbout } from "../../shared/trace/causes/questions.ts";
import type { WindowCommand } from "../base/commands.ts";
import { showEvents } from "../base/show-event.ts";
import { labStore, type LabStore } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";

/** The way of the time cursor to the moment of a proof. */
interface Trip {
  readonly from: Pick<LabStore, "cursor" | "following" | "unfolding">;
  readonly to: LabStore["cursor"];
}

export const useExplained = create<{
  readonly session: string | null;
  readonly explanation: Explanation | null;
  readonly trip: Trip | null;
}>()(() => ({ session: null, explanation: null, trip: null }));

export function shownExplanation(): Explanation | null {
  const [{ session, explanation }, state] = [useExplained.getState(), labStore.getState()];
  return state.isAsking && state.session === session ? explanation : null;
}

export const inquiryOf = ({ history, causality }: LabStore = labStore.getState()): Inquiry =>
  new Inquiry(history, causality);

/** Opens the panel, and changes nothing else. Null shows the list of what can be explained. */
export function openExplanation(explanation: Explanation | null): void {
  const { session, openView } = labStore.getState();
  useExplained.setState((before) => ({
    session,
    explanation,
    trip: before.session === session ? before.trip : null,
  }));
  openView("why");
}

/**
 * Opens the panel, marks the proof, and takes the cursor to its moment, so that all views show the cluster as it was
 * then. The selection ends, because its light cone would dim the evidence.
 */
export function showExplanation(explanation: Explanation | null, { keepsSelection = false } = {}): void {
  const { history, select } = labStore.getState();
  const proof = eventsIn(explanation?.sentences ?? []);
  openExplanation(explanation);
  if (explanation !== null && !keepsSelection) {
    select(null);
    const moment = momentOf(history, proof);
    if (moment !== null) travelTo(moment);
  }
  showEvents(proof);
}

function travelTo(moment: number): void {
  const { cursor, following, unfolding, setCursor } = labStore.getState();
  const { trip } = useExplained.getState();
  // From one explanation to the next, the way back leads to before the first.
  const from = trip?.to === cursor ? trip.from : { cursor, following, unfolding };
  setCursor(moment);
  useExplained.setState({ trip: { from, to: labStore.getState().cursor } });
}

/** Puts the cursor back where it was before the question, unless the person has moved it since. */
export function travelBack(): void {
  const [{ trip, session }, state] = [useExplained.getState(), labStore.getState()];
  useExplained.setState({ trip: null });
  if (trip === null || session !== state.session || trip.to !== state.cursor) return;
  const { cursor, ...rest } = trip.from;
  state.setCursor(cursor);
  labStore.setState(rest);
}

labStore.subscribe((state, before) => {
  if (before.isAsking && !state.isAsking) travelBack();
});

const selectedOf = ({ history, selection }: LabStore) =>
  selection?.kind === "event" ? history.event(selection.id) : undefined;

export const causeCommands: readonly WindowCommand[] = [
  {
    id: "why",
    title: "Why? Explain the selected event",
    group: "Timeline",
    keys: ["Y"],
    keywords: "conflict stale read suspicion failed refused value origin",
    run(state) {
      const event = selectedOf(state);
      const [question] = event === undefined ? [] : questionsAbout(inquiryOf(state), event);
      if (event !== undefined && question === undefined)
        showToast({ level: "info", text: "This event needs no explanation. Press [ to go to its cause." });
      showExplanation(question?.explain() ?? null);
    },
  },
  {
    id: "path.from",
    title: "Measure or find a path from the selected event",
    group: "Timeline",
    keys: ["E"],
    keywords: "anchor causal begin ruler between",
    enabled: (state) => selectedOf(state) !== undefined,
    run: (state) => labStore.setState({ anchor: selectedOf(state)!.id }),
  },
  {
    id: "path.to",
    title: "Find the causal path to the selected event",
    group: "Timeline",
    keys: ["Shift+E"],
    keywords: "shortest concurrent happened before between",
    enabled: (state) => selectedOf(state) !== undefined,
    run(state) {
      const from = state.history.event(state.anchor ?? 0);
      const order = state.causes === "data" ? state.dataCausality : null;
      if (from === undefined)
        showToast({ level: "info", text: "First select the event at which the path begins, and press E." });
      else
        showExplanation(explainPath(inquiryOf(state), from, selectedOf(state)!, order), {
          keepsSelection: true,
        });
    },
  },
];
