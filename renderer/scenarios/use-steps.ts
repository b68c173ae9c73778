import { useMemo } from "react";
import type { ScenarioRunState } from "../../shared/contract/studio.ts";
import { selectedId, useLab } from "../base/store.ts";
import { presentStep, type ShownStep, stepsOf } from "./steps.ts";

/**
 * The steps of the open recording, and the index of the present one: -1 before the first. Empty while the view is live.
 */
export function useSteps(): { readonly steps: readonly ShownStep[]; readonly present: number } {
  const isRecorded = useLab((state) => state.mode.kind === "recorded");
  const history = useLab((state) => state.history);
  const version = useLab((state) => state.historyVersion);
  const steps = useMemo(
    () => (isRecorded && version > 0 ? stepsOf(history.lab) : []),
    [isRecorded, history, version],
  );
  const present = useLab((state) => presentStep(steps, state.cursor, selectedId(state)));
  return { steps, present };
}

export const useShownSession = () =>
  useLab(({ mode }) => (mode.kind === "recorded" ? mode.session.id : null));

/** The run whose recording is open. */
export function useShownRun(): ScenarioRunState | null {
  const run = useLab(({ lab }) => lab?.studio.run ?? null);
  const shown = useShownSession();
  return run !== null && run.session === shown ? run : null;
}
