import { Crosshair } from "lucide-react";
import { useEffect } from "react";
import { useLab } from "../base/store.ts";
import { EmptyState } from "../base/ui/empty-state.tsx";
import { OwnFiles } from "./own-files.tsx";
import { HuntFailures } from "./hunt-failures.tsx";
import { HuntForm } from "./hunt-form.tsx";
import { HuntOpen } from "./hunt-open.tsx";
import { HuntProgress } from "./hunt-progress.tsx";
import { ScrollPart } from "../base/ui/scroll-part.tsx";
import styles from "./panel.module.css";
import { useBegin, useStudio, watchScenarios } from "./studio.ts";

/** Runs one scenario with many seeds, and shows what the runs reached and which seeds failed. */
export function HuntPanel() {
  const scenarios = useStudio((state) => state.scenarios);
  const hunt = useLab((state) => state.lab?.studio.hunt ?? null);
  useEffect(watchScenarios, []);
  useBegin("hunts");
  if (scenarios === null) return <EmptyState icon={Crosshair} title="Loading the scenarios…" />;
  const usable = scenarios.filter(({ error, isOnlyReal }) => error === null && isOnlyReal === undefined);
  if (usable.length === 0) {
    return (
      <EmptyState icon={Crosshair} title="A hunt needs a scenario">
        <OwnFiles />
      </EmptyState>
    );
  }
  return (
    <div className={styles["panel"]}>
      <ScrollPart className={styles["part"]} label="What to hunt">
        <HuntForm scenarios={usable} hunt={hunt} />
        <HuntOpen hunt={hunt} />
      </ScrollPart>
      {hunt === null ? (
        <ScrollPart className={styles["part"]} label="Progress of the hunt">
          <h3 className={styles["title"]}>A hunt plays one scenario under many seeds</h3>
          <p className={styles["text"]}>
            Each seed gives a different message order and different faults. A hunt finds the runs that violate
            an expectation, minimises them, and opens each at the event that proves the violation. It works
            best on scenarios with a storm.
          </p>
          <OwnFiles />
        </ScrollPart>
      ) : (
        <HuntProgress hunt={hunt} />
      )}
      <HuntFailures hunt={hunt} />
    </div>
  );
}
