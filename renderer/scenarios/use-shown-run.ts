/** The recording that is open, and the run that it belongs to. */
import type { ScenarioRunState } from "../../shared/contract/studio.ts";
import { useLab } from "../base/store.ts";

export const useShownSession = () =>
  useLab(({ mode }) => (mode.kind === "recorded" ? mode.session.id : null));

/** The run whose recording is open. */
export function useShownRun(): ScenarioRunState | null {
  const run = useLab(({ lab }) => lab?.studio.run ?? null);
  const shown = useShownSession();
  return run !== null && run.session === shown ? run : null;
}
