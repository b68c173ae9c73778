/** The scenario whose recording is shown: its verdict and, once the answer is out, its explanation. */
import { useEffect } from "react";
import type { ScenarioRunState } from "../../shared/contract/studio.ts";
import styles from "./panel.module.css";
import { RunView } from "./run-view.tsx";
import { isRevealed, useStudio, watchScenarios } from "./studio.ts";

export function PlayedRun({ run }: { readonly run: ScenarioRunState }) {
  const about = useStudio(({ scenarios, revealed }) =>
    isRevealed(run, revealed) ? (scenarios?.find(({ id }) => id === run.scenario)?.about ?? null) : null,
  );
  useEffect(watchScenarios, []);
  return (
    <RunView run={run}>
      {about !== null && (
        <details className={styles["fold"]} open={run.predict !== null}>
          <summary>Explanation</summary>
          <p className={styles["text"]}>{about}</p>
        </details>
      )}
    </RunView>
  );
}
