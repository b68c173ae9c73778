/** The place Algorithm: the code of an algorithm beside its run. */
import { useLayoutEffect } from "react";
import { useAlgorithmDoor } from "../door.ts";
import { registerCommands } from "../../../base/commands.ts";
import type { LabParts } from "../../../base/kind-views.ts";
import { handEntries } from "../by-hand/commands.ts";
import { useHidesCode } from "../by-hand/store.ts";
import { pointWhenDrawn } from "../../../base/idle.ts";
import { labStore } from "../../../base/store.ts";
import { Guard } from "../../../base/ui/guard.tsx";
import { CodePane } from "./code-pane.tsx";
import { algorithmCommands } from "./commands.ts";
import { takeWish } from "./opening.ts";
import styles from "./place.module.css";
import { RunPane } from "./run-pane.tsx";
import { pointAtOutcome } from "./running.ts";
import { enterRun } from "./shown-run.ts";
import { useAlgorithm } from "./store.ts";

registerCommands([...algorithmCommands, ...handEntries]);

function showAgain(): void {
  if (enterRun() && useAlgorithm.getState().mode === "run") void pointWhenDrawn(pointAtOutcome);
}

export function AlgorithmPlace(parts: LabParts) {
  useLayoutEffect(() => {
    takeWish();
    showAgain();
    const stops = [
      useAlgorithmDoor.subscribe(({ wish }) => wish !== null && takeWish()),
      // A command such as "Back to live" is meant for the Lab.
      labStore.subscribe(({ mode }, before) => mode !== before.mode && showAgain()),
    ];
    return () => stops.forEach((stop) => stop());
  }, []);
  const text = useAlgorithm(({ opened }) => opened?.text ?? "");
  const run = (
    <Guard subject="run" source={text}>
      <RunPane {...parts} />
    </Guard>
  );
  return (
    <div className={styles["place"]} data-part="algorithm" data-hides-code={useHidesCode()}>
      {parts.split("code", <CodePane />, run)}
    </div>
  );
}
