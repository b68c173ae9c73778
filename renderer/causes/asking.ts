/** The explanation that the panel Why shows. It stays while somebody follows its links, which change the selection. */
import { create } from "zustand";
import { eventsIn, type Explanation, Inquiry } from "../../shared/causes/explanation.ts";
import { explainPath } from "../../shared/causes/path.ts";
import { questionsAbout } from "../../shared/causes/questions.ts";
import type { WindowCommand } from "../base/commands.ts";
import { showEvents } from "../base/show-event.ts";
import { labStore, type LabStore } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";

export const useExplained = create<{
  readonly session: string | null;
  readonly explanation: Explanation | null;
}>()(() => ({ session: null, explanation: null }));

export const inquiryOf = ({ history, causality }: LabStore = labStore.getState()): Inquiry =>
  new Inquiry(history, causality);

/** Null shows the list of what can be explained. The selection ends, because its light cone would dim the evidence. */
export function showExplanation(explanation: Explanation | null, { keepsSelection = false } = {}): void {
  const { select, session, openView } = labStore.getState();
  useExplained.setState({ session, explanation });
  if (explanation !== null && !keepsSelection) select(null);
  openView("why");
  showEvents(eventsIn(explanation?.sentences ?? []));
}

const selectedOf = ({ history, selection }: LabStore) =>
  selection?.kind === "event" ? history.event(selection.id) : undefined;

export const causeCommands: readonly WindowCommand[] = [
  {
    id: "why",
    title: "Why? Explain the selected event",
    group: "Timeline",
    keys: ["Y"],
    words: "conflict stale read suspicion failed refused value origin",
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
    words: "anchor causal begin ruler between",
    enabled: (state) => selectedOf(state) !== undefined,
    run: (state) => labStore.setState({ anchor: selectedOf(state)!.id }),
  },
  {
    id: "path.to",
    title: "Find the causal path to the selected event",
    group: "Timeline",
    keys: ["Shift+E"],
    words: "shortest concurrent happened before between",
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
