/** Reads and simulates scenarios. The site loads this file when the first one is played. */
import { texts } from "virtual:site/texts";
import { isSystemFile } from "../../shared/text/code-file.ts";
import type { Work } from "../../shared/work.ts";
import { badInput, LabError } from "../../shared/contract/errors.ts";
import { type LoadedScenario, stepAt } from "../../shared/contract/runs.ts";
import type { ScenarioRunState } from "../../shared/contract/studio.ts";
import { codeFilesOf } from "../../shared/scenario/code-files.ts";
import { parseScenario, ScenarioError } from "../../shared/scenario/parse.ts";
import { takesRarePaths } from "../../shared/scenario/rare-paths.ts";
import type { Scenario } from "../../shared/scenario/schema.ts";
import { virtualMsMax } from "../../shared/simulation/simulate.ts";
import { Simulation } from "../../shared/simulation/simulation.ts";
import type { SimulationResult } from "../../shared/simulation/types.ts";

/** This many take a few milliseconds. */
const happeningsAtOnce = 100;

/** Without `text`, it is a scenario that comes with the site. Throws LabError with a mistake and its line. */
export function load(id: string, path: string, text: string = texts[id]!): LoadedScenario {
  try {
    const scenario = parseScenario(text, path);
    const code = codeFilesOf(scenario);
    if (isSystemFile(scenario.cluster.kind ?? ""))
      throw new LabError(
        "refused",
        `${path} names real servers, which a web page cannot start: install Lightcone, and play it with "lightcone run".`,
      );
    if (code.length === 0) return { id, path, text, scenario };
    throw new LabError(
      "refused",
      `${path} names code in other files (${code.join(", ")}), which a web page cannot read. Drop an algorithm's own file here, or install Lightcone to run the scenario.`,
    );
  } catch (error) {
    throw error instanceof ScenarioError ? badInput(error.message) : error;
  }
}

/** The same run as that of `lightcone simulate`, in pieces. */
export function* simulation(
  scenario: Scenario,
  { seed, version }: { readonly seed: number; readonly version: string },
  onStep: (step: ScenarioRunState["progress"]) => void,
): Work<SimulationResult> {
  let share = 0;
  const running = new Simulation({
    scenario,
    seed,
    version,
    buggify: takesRarePaths(scenario),
    onEvents(events) {
      const step = events.map(stepAt).findLast((each) => each !== null);
      if (step === undefined) return;
      share = step.step / step.of;
      onStep(step);
    },
  });
  while (
    running.virtualMs < virtualMsMax &&
    running.advance(virtualMsMax - running.virtualMs, happeningsAtOnce)
  )
    yield share;
  return running.result();
}
