/** The proof of a program's failure, and whether the timeline shows it instead of the whole run. */
import { create } from "zustand";
import type { EventLog } from "../../shared/trace/event-log.ts";
import { type Proof, proofsIn } from "../../shared/trace/proof.ts";
import { kindIn } from "./kind-views.ts";
import { readProof } from "./session/read-proof.ts";
import { showEvent } from "./show-event.ts";
import { labStore, type LabStore, useLab } from "./store.ts";

export interface Proved {
  readonly proof: Proof;
  /** It has the events of the proof, also when the page holds another part of a long session. */
  readonly eventLog: EventLog;
}

/** `proved` is null in a session without a proof. */
export const useProof = create<{ readonly proved: Proved | null; readonly isShown: boolean }>()(() => ({
  proved: null,
  isShown: false,
}));

/** A search and the finer levels draw the whole run. */
const leavesRoom = ({ detail, search }: LabStore): boolean => detail === "story" && search.trim() === "";

/** Null while the timeline shows the whole run. */
export function useShownProof(): Proved | null {
  const [{ proved, isShown }, hasRoom] = [useProof(), useLab(leavesRoom)];
  return isShown && hasRoom ? proved : null;
}

export function showProof(): void {
  labStore.setState({
    detail: "story",
    search: "",
    subject: null,
    selection: null,
    anchor: null,
    isAsking: false,
  });
  useProof.setState({ isShown: true });
}

export const leaveProof = (): void => useProof.setState({ isShown: false });

/** Shows the steps of the proof among all other events, at the one that matters most. */
export function showWholeRun(): void {
  const { steps = [] } = useProof.getState().proved?.proof ?? {};
  const step = steps.find(({ role }) => role === "dropped") ?? steps.find(({ role }) => role === "wrong");
  leaveProof();
  labStore.getState().mark(steps.map(({ event }) => event));
  if (step !== undefined) requestAnimationFrame(() => void showEvent(step.event));
}

async function provedIn({ eventLog, connection, mode }: LabStore): Promise<Proved | null> {
  if (eventLog.isPart && mode.kind === "recorded" && connection !== null)
    return readProof(connection, mode.session, kindIn(eventLog).streams !== undefined);
  const [proof] = proofsIn(eventLog);
  return proof === undefined ? null : { proof, eventLog };
}

const canBeDrawn = ({ proof, eventLog }: Proved): boolean =>
  proof.steps.some(({ event }) => eventLog.event(event) !== undefined);

/** Whether somebody has moved the time cursor. In a part of a long session it is always set. */
const isAtMoment = ({ cursor, eventLog }: LabStore): boolean => cursor !== null && !eventLog.isPart;

async function open(state: LabStore): Promise<void> {
  const proved = await provedIn(state);
  const { mode, selection } = labStore.getState();
  if (mode !== state.mode || proved === null) return;
  useProof.setState({
    proved,
    isShown: canBeDrawn(proved) && !isAtMoment(labStore.getState()) && selection === null,
  });
}

/** A recording of a failed run opens at its proof, unless a link leads elsewhere. Returns the function that stops this. */
export function watchProofs(): () => void {
  let opened: LabStore["mode"] | null = null;
  const look = (state: LabStore, before: LabStore) => {
    const { mode, eventLog, loading, session, cursor } = state;
    if (mode !== before.mode) useProof.setState({ proved: null, isShown: false });
    else if (isAtMoment(state) && cursor !== before.cursor) leaveProof();
    else if (state.subject?.row != null) leaveProof();
    const isRead =
      mode.kind === "recorded" && session === mode.session.id && loading === null && eventLog.size > 0;
    if (!isRead || opened === mode || kindIn(eventLog).hosting === undefined) return;
    opened = mode;
    void open(state);
  };
  look(labStore.getState(), labStore.getState());
  return labStore.subscribe(look);
}
