/** The proof of the session's failure, and whether the window shows it in the place of the timeline. */
import { create } from "zustand";
import { eventsIn, type Explanation } from "../../shared/explain/explanation.ts";
import { failuresIn } from "../../shared/explain/failure.ts";
import { kindIn } from "./kind-views.ts";
import { isPageRun } from "./session/page-runs.ts";
import { readProof } from "./session/read-proof.ts";
import { labStore, type LabStore } from "./store.ts";

interface ShownProof {
  /** Null in a session without a failure. */
  readonly explanation: Explanation | null;
  readonly isShown: boolean;
}

const noProof: ShownProof = { explanation: null, isShown: false };

export const useProof = create<ShownProof>()(() => noProof);

export const useIsProofShown = (): boolean => useProof((state) => state.isShown);

/** The events that the timeline marks for an explanation. Of a list, those are its red steps and the last right one. */
export function markedBy({ sentences, list }: Explanation): number[] {
  const open = list?.steps.filter(({ fold }) => fold === undefined) ?? [];
  const judged = open.filter(({ verdict }) => verdict !== undefined);
  const steps = judged.length > 0 ? judged : open;
  return [...eventsIn(sentences), ...steps.flatMap(({ events }) => events.slice(0, 1))];
}

/** The proof that was shown last, or else that of the session's first failure. */
export const currentProof = (): Explanation | null =>
  useProof.getState().explanation ?? failuresIn(labStore.getState().eventLog)[0]?.explanation ?? null;

/** Does nothing in a session without a failure. */
export function showProof(explanation = currentProof()): void {
  if (explanation === null) return;
  labStore.setState({ search: "", subject: null, selection: null, anchor: null, isAsking: false });
  useProof.setState({ explanation, isShown: true });
}

/** Whether somebody has moved the time cursor. In a part of a long session it is always set. */
const isAtMoment = ({ cursor, eventLog }: LabStore): boolean => cursor !== null && !eventLog.isPart;

/** Whether somebody has just asked for something that only the timeline shows. */
const needsTimeline = (state: LabStore, before: LabStore): boolean =>
  (isAtMoment(state) && state.cursor !== before.cursor) ||
  state.subject?.row != null ||
  state.selection?.kind === "event" ||
  state.isAsking ||
  state.detail !== before.detail ||
  state.search.trim() !== "";

async function load({ eventLog, connection, mode }: LabStore, opensAtProof: boolean): Promise<void> {
  const isLong = eventLog.isPart && mode.kind === "recorded" && connection !== null;
  const explanation = await (isLong ? readProof(connection, mode.session) : currentProof());
  const now = labStore.getState();
  if (now.mode !== mode || explanation === null || useProof.getState().explanation !== null) return;
  useProof.setState({ explanation, isShown: opensAtProof && !isAtMoment(now) && !needsTimeline(now, now) });
}

/**
 * A recording of a failed run offers its proof. One of programs or servers opens there, unless a link leads elsewhere,
 * because thousands of other events lie between its steps. Returns the function that stops this.
 */
export function watchProofs(): () => void {
  let opened: LabStore["mode"] | null = null;
  const look = (state: LabStore, before: LabStore) => {
    const { mode, eventLog, loading, session, slides } = state;
    if (mode !== before.mode || session !== before.session) useProof.setState(noProof);
    else if (useProof.getState().isShown && needsTimeline(state, before))
      useProof.setState({ isShown: false });
    const isRead =
      mode.kind === "recorded" && session === mode.session.id && loading === null && eventLog.size > 0;
    if (!isRead || opened === mode || slides === "wanted") return;
    opened = mode;
    const isHosted = kindIn(eventLog).hosting !== undefined;
    // A simulated lesson and the place Algorithm show their failures themselves.
    if (isHosted || (slides === "off" && !isPageRun(session))) void load(state, isHosted);
  };
  look(labStore.getState(), labStore.getState());
  return labStore.subscribe(look);
}
