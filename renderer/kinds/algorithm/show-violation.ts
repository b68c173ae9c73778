/** Brings a broken property of an algorithm into view, or a mistake in its file. */
import { mistakesIn, type Violation, violationsIn } from "../../../shared/kinds/algorithm/trace/verdicts.ts";
import { showEvent } from "../../base/show-event.ts";
import { labStore, type LabStore } from "../../base/store.ts";

type Failure = Pick<Violation, "proof" | "at" | "isAtEnd">;

/** Marks its steps, and stops the time there, so that all views show the state that breaks it. */
export function showViolation({ proof, at, isAtEnd }: Failure): void {
  const { eventLog, mark, select, setCursor, showSpan } = labStore.getState();
  const times = proof.flatMap((id) => eventLog.event(id)?.at ?? []);
  // The page holds another part of a long session.
  if (times.length === 0 && proof.length > 0) return void showEvent(proof[0]!);
  labStore.setState({ unfolding: false, search: "", subject: null });
  select(null);
  mark(proof);
  setCursor(isAtEnd ? null : at);
  showSpan(Math.min(at, ...times), at);
}

/** Returns false when the session has neither a broken property nor a mistake. */
export function showFirstFailure(): boolean {
  const { eventLog } = labStore.getState();
  const mistakes = mistakesIn(eventLog)
    .slice(0, 1)
    .map(({ id, at }): Failure => ({ proof: [id], at, isAtEnd: false }));
  const [first] = [...mistakes, ...violationsIn(eventLog)].sort((a, b) => a.at - b.at);
  if (first !== undefined) showViolation(first);
  return first !== undefined;
}

const isUntouched = ({ selection, cursor, marked }: LabStore): boolean =>
  selection?.kind !== "event" && cursor === null && marked.size === 0;

/**
 * A recording opens at its first failure, unless slides or a link lead elsewhere. The live lab goes to a property as it
 * breaks, unless the person is looking at something else. Returns the function that stops this.
 */
export function watchViolations(): () => void {
  let [opened, known] = [null as LabStore["mode"] | null, 0];
  const look = (state: LabStore, before: LabStore) => {
    const { eventLog, loading, mode, slides } = state;
    if (mode.kind === "recorded") {
      if (opened === mode || loading !== null || state.session !== mode.session.id || eventLog.size === 0)
        return;
      if (slides === "wanted") return;
      opened = mode;
      // The place Algorithm decides for itself what its runs show.
      if (slides === "off" && state.place === "lab" && isUntouched(state)) showFirstFailure();
    } else if (state.eventLogVersion !== before.eventLogVersion || eventLog !== before.eventLog) {
      const [all, count] = [violationsIn(eventLog), known];
      known = all.length;
      const isNews = all.length > count && eventLog === before.eventLog && before.eventLog.size > 0;
      if (isNews && loading === null && before.loading === null && state.following && isUntouched(state))
        showViolation(all.reduce((a, b) => (a.event.id > b.event.id ? a : b)));
    }
  };
  look(labStore.getState(), labStore.getState());
  return labStore.subscribe(look);
}
