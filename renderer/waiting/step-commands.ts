/** Back and Forward in a demonstration, live or recorded, and the ways between its runs. */
import { continueHere, useContinuation } from "../actions/continuing.ts";
import type { WindowCommand } from "../base/commands.ts";
import {
  choiceProblem,
  currentSteps,
  goToStep,
  showsDemonstration,
  stepShown,
} from "../base/demonstration.ts";
import { type LabStore, useLab } from "../base/store.ts";

const common = {
  group: "Cluster",
  place: "lab",
  needs: ["keys"],
  keywords: "by hand demonstration",
} as const;

const isFree = (state: LabStore): boolean =>
  showsDemonstration(state) && !state.isCovered && useContinuation.getState().underWay === null;

function moves(id: string, title: string, by: 1 | -1, key: string, arrow: string): WindowCommand[] {
  const goal = (state: LabStore) => stepShown(state, currentSteps()) + by;
  const enabled = (state: LabStore) =>
    isFree(state) && goal(state) >= 0 && goal(state) <= currentSteps().length;
  const run = (state: LabStore) => goToStep(goal(state));
  return [
    { ...common, id, title, keys: [key], enabled, run },
    {
      ...common,
      id: `${id}.arrow`,
      title: `${title}, in Present`,
      keys: [arrow],
      keyOnly: true,
      enabled: (state) => state.lecture !== "off" && enabled(state),
      run,
    },
  ];
}

const firstRunIn = ({ mode, session }: LabStore, { firstRun } = useContinuation.getState()): string | null =>
  mode.kind === "live" && firstRun?.of === session ? firstRun.id : null;

/** The id of the recording from which the live cluster has branched. */
export function useFirstRun(): string | null {
  const continuation = useContinuation();
  return useLab((state) => firstRunIn(state, continuation));
}

export const stepCommands: readonly WindowCommand[] = [
  ...moves("waiting.back", "Go back one step", -1, "PageUp", "ArrowLeft"),
  ...moves("waiting.forward", "Go forward one step", 1, "PageDown", "ArrowRight"),
  {
    ...common,
    id: "waiting.continue",
    title: "Continue by hand from this step",
    needsLab: true,
    enabled: (state) => isFree(state) && (state.step !== null || state.mode.kind === "recorded"),
    refusal: choiceProblem,
    run: () => void continueHere(),
  },
  {
    ...common,
    id: "waiting.first-run",
    title: "Show the first run",
    live: true,
    enabled: (state) => firstRunIn(state) !== null,
    async run(state) {
      const session = await state.run("session.open", { session: firstRunIn(state)! });
      if (session !== undefined) state.openRecorded(session);
    },
  },
];
