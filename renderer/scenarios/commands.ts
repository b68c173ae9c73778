/** Scenarios and hunts by key and from the palette. */
import { stepsOf } from "../../shared/pictures/slides/steps.ts";
import type { WindowCommand } from "../base/commands.ts";
import type { LabStore } from "../base/store.ts";
import { showNeighbourStep } from "./steps.ts";
import { beginIn } from "./studio.ts";

/** Only in the lab, so that a clicker does not lead there from another place. */
const hasSteps = ({ eventLog, place }: LabStore) => place === "lab" && stepsOf(eventLog).length > 0;

export const scenarioCommands: readonly WindowCommand[] = [
  {
    id: "scenario.run",
    title: "Run a scenario…",
    group: "Scenarios",
    needsLab: true,
    keywords: "lesson play demonstration simulate",
    run: () => beginIn("lessons"),
  },
  {
    id: "hunt.run",
    needsInstall: true,
    title: "Hunt for failures…",
    group: "Scenarios",
    needsLab: true,
    keywords: "seeds simulate search bugs",
    run: () => beginIn("hunts"),
  },
  {
    id: "step.next",
    title: "Next step",
    group: "Scenarios",
    keys: [">", "PageDown", "ArrowRight"],
    keywords: "scenario forward",
    recorded: true,
    enabled: (state) => state.cursor !== null && hasSteps(state),
    run: () => showNeighbourStep(1),
  },
  {
    id: "step.previous",
    title: "Previous step",
    group: "Scenarios",
    keys: ["<", "PageUp", "ArrowLeft"],
    keywords: "scenario back",
    recorded: true,
    enabled: hasSteps,
    run: () => showNeighbourStep(-1),
  },
  {
    id: "replay.beginning",
    title: "Jump to the start",
    group: "Session",
    keys: ["Home"],
    keywords: "first start rewind",
    recorded: true,
    run: (state) => state.setCursor(state.eventLog.first),
  },
];
