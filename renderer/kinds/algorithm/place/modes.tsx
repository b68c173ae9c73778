/** The ways in which the place runs an algorithm. Each puts its runs on the timeline with `showRun`. */
import type { ComponentType } from "react";
import type { LabParts } from "../../../base/kind-views.ts";
import { play } from "../by-hand/stepping.ts";
import { HandTools } from "../by-hand/tools.tsx";
import { HandView } from "../by-hand/view.tsx";
import { RunTools, RunView } from "./run-mode.tsx";
import { runChecked } from "./running.ts";
import { useAlgorithm } from "./store.ts";

interface Mode {
  readonly name: string;
  readonly label: string;
  /** Its buttons, above the assumptions. */
  readonly Tools: ComponentType;
  /** Stands below the assumptions. */
  readonly View: ComponentType<LabParts>;
  /** The ids of the commands in its menu. */
  readonly more: readonly string[];
  /** Is called when the mode is chosen, and when the code or the assumptions have changed and were checked. */
  run(): void;
}

export const modes: readonly Mode[] = [
  {
    name: "run",
    label: "Simulate",
    Tools: RunTools,
    View: RunView,
    more: ["algorithm.record", "algorithm.scenario"],
    run: runChecked,
  },
  {
    name: "hand",
    label: "Step by hand",
    Tools: HandTools,
    View: HandView,
    more: ["hand.open", "hand.clear", "hand.all", "algorithm.record"],
    run: () => void play(),
  },
];

export const modeNamed = (name: string): Mode => modes.find((mode) => mode.name === name)!;

useAlgorithm.subscribe(({ checked, mode }, before) => {
  if (checked !== null && checked !== before.checked) modeNamed(mode).run();
});
