/** Scenarios and their runs in the form that a window sees. The installed lab and the site describe them alike. */
import { codeFilesOf } from "../scenario/code-files.ts";
import { hasSlides } from "../scenario/has-slides.ts";
import { isOnlyReal } from "../scenario/only-real.ts";
import type { Scenario } from "../scenario/schema.ts";
import type { RecordedEvent } from "../events/event.ts";
import { LabError } from "./errors.ts";
import type { ScenarioInfo, ScenarioRunState, World } from "./studio.ts";

export interface LoadedScenario {
  readonly id: string;
  readonly path: string;
  readonly text: string;
  readonly scenario: Scenario;
  /** Whether a recording of real servers stands beside its file. */
  readonly isRecorded?: boolean;
}

export const usualSeed = 1;
const idLengthMax = 100;

/** The id of a file that was opened in a window. The ending keeps it apart from the ids of the lab's own files. */
export const openedId = (name: string): string =>
  `${name.replace(/\.ya?ml$/, "").slice(0, idLengthMax)}.yaml`;

export function scenarioInfoOf({ id, path, scenario, isRecorded }: LoadedScenario): ScenarioInfo {
  const { name, lesson = null, summary = null, about = null, setting = null, predict = null } = scenario;
  const codeFiles = codeFilesOf(scenario);
  return {
    id,
    path,
    name,
    ...(scenario.aliases !== undefined && { aliases: scenario.aliases }),
    lesson,
    hasSlides: hasSlides(scenario),
    summary,
    about,
    setting,
    predict,
    error: null,
    ...(codeFiles.length > 0 && { codeFiles }),
    ...(isOnlyReal(scenario.cluster) && { isOnlyReal: true }),
    ...(isRecorded === true && { isRecorded }),
    ...(scenario.steps.some((step) => step.do.some(({ name }) => name === "hold")) && {
      isDemonstration: true,
    }),
    ...(scenario.storm !== undefined && { hasStorm: true }),
  };
}

/** The world in which a scenario is played. Throws LabError when a recording is wanted, and it has none. */
export function worldFor(loaded: LoadedScenario, wanted?: World): World {
  const { isRecorded, isOnlyReal, id } = scenarioInfoOf(loaded);
  if (wanted === "recorded" && !isRecorded)
    throw new LabError("refused", `"${id}" has no recording: simulate it, or run it on real processes.`);
  return wanted ?? (isRecorded ? "recorded" : isOnlyReal ? "real" : "simulated");
}

/** The state of a run that has just started. */
export function runBegun(id: string, loaded: LoadedScenario, world: World, seed: number): ScenarioRunState {
  const { name, setting = null, predict = null, answer = null, steps } = loaded.scenario;
  return {
    id,
    scenario: loaded.id,
    name,
    setting,
    predict,
    answer,
    world,
    seed,
    status: "running",
    progress: { step: 0, of: steps.length, words: "the cluster starts" },
    steps: [],
    verdict: null,
    watchable: null,
    session: null,
    traceSha256: null,
    error: null,
  };
}

/** The step that begins with this event; null for any other event. */
export function stepAt({ op, name, detail }: RecordedEvent): ScenarioRunState["progress"] | null {
  if (op !== "lab" || name !== "step" || typeof detail?.["words"] !== "string") return null;
  return { step: Number(detail["number"]), of: Number(detail["of"]), words: detail["words"] };
}

export const stepsIn = (events: readonly RecordedEvent[]): ScenarioRunState["steps"] =>
  events.flatMap((event) => {
    const step = stepAt(event);
    return step === null ? [] : { words: step.words, event: event.id };
  });
