import { Clapperboard } from "lucide-react";
import { useLab } from "../base/store.ts";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { OwnFiles } from "./own-files.tsx";
import { ScrollPart } from "../base/ui/scroll-part.tsx";
import styles from "./panel.module.css";
import { RunView } from "./run-view.tsx";
import { ScenarioList } from "./scenario-list.tsx";
import { ScenarioStart } from "./scenario-start.tsx";
import { useBegin, useStudio } from "./studio.ts";

/** The list of scenarios, the description of the chosen one, and the result of the last run. */
export function ScenariosPanel() {
  const scenarios = useStudio((state) => state.scenarios);
  const chosenId = useStudio((state) => state.chosen);
  const run = useLab((state) => state.lab?.studio.run ?? null);
  useBegin("lessons");
  if (scenarios === null) return <EmptyState icon={Clapperboard} title="Loading the scenarios…" />;
  const chosen = scenarios.find(({ id }) => id === chosenId) ?? scenarios[0] ?? null;
  if (chosen === null) {
    return (
      <EmptyState icon={Clapperboard} title="Scenarios appear here">
        <OwnFiles />
      </EmptyState>
    );
  }
  return (
    <div className={styles["lessons"]}>
      <div className={styles["list"]}>
        <ScenarioList scenarios={scenarios} chosen={chosen} />
      </div>
      <ScrollPart className={styles["chosen"]} label="The scenario chosen">
        <ScenarioStart key={chosen.id} scenario={chosen} />
        {run !== null && <RunView run={run} />}
        <details className={styles["fold"]}>
          <summary>Scenarios of your own</summary>
          <OwnFiles />
        </details>
      </ScrollPart>
    </div>
  );
}
