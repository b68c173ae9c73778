/** Scenarios and hunts by key and from the palette. */
import { stepsOf } from "../../shared/pictures/slides/steps.ts";
import type { WindowCommand } from "../base/commands.ts";
import { showsDemonstration } from "../base/demonstration.ts";
import type { LabStore } from "../base/store.ts";
import { showNeighbourStep } from "./steps.ts";
import { beginIn } from "./studio.ts";

/** Only in the lab, so that a clicker does not lead there from another place. */
const hasSteps = ({ eventLog, place }: LabStore) => place === "lab" && stepsOf(eventLog).length > 0;

/** In a demonstration, the keys of a clicker belong to Back and Forward, also at either end. */
const go =
  (direction: 1 | -1): WindowCommand["run"] =>
  (state, key = "") => {
    const isClicker = key.startsWith("Page") || (key.startsWith("Arrow") && state.lecture !== "off");
    if (!isClicker || !showsDemonstration(state)) showNeighbourStep(direction);
  };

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
    run: go(1),
  },
  {
    id: "step.previous",
    title: "Previous step",
    group: "Scenarios",
    keys: ["<", "PageUp", "ArrowLeft"],
    keywords: "scenario back",
    recorded: true,
    enabled: hasSteps,
    run: go(-1),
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
