/**
 * The paths in the scenario.yaml of a hunt's run. They count from the run's folder, so that a copy of the project tests
 * that copy. So they are written anew whenever the hunt moves the folder, from the full paths that the recording has.
 * For a move by somebody else, the file also notes those: see ../scenario/former-paths.ts.
 */
import { join } from "node:path";
import { LabError } from "../../shared/contract/errors.ts";
import { parseScenario, ScenarioError } from "../../shared/scenario/parse.ts";
import { disposable } from "../files/with-file.ts";
import { withFormerPaths } from "../scenario/former-paths.ts";
import { runFiles } from "../scenario/run-file-names.ts";
import { holdsCopy, rewriteRunFile, RunFiles } from "../scenario/run-files.ts";
import { SessionFile } from "../sessions/file.ts";

/** `place` is where the run in `folder` is going to lie. A scenario that somebody has edited stays as it is. */
export function fitPaths(folder: string, place = folder): void {
  const files = new RunFiles(folder, null);
  if (files.facts?.files === undefined || !files.has(runFiles.scenario)) return;
  const text = recordedScenario(folder, place);
  if (text === undefined || holdsCopy(folder, { file: runFiles.scenario, text })) return;
  rewriteRunFile(folder, runFiles.scenario, text);
}

/** Undefined when the recording is gone or damaged, or has no scenario that this version reads. */
function recordedScenario(folder: string, place: string): string | undefined {
  try {
    using session = disposable(SessionFile.open(join(folder, runFiles.session), false));
    const { source } = session;
    if (source === null) return undefined;
    return withFormerPaths({ text: source.text, scenario: parseScenario(source.text, source.file) }, place);
  } catch (error) {
    if (error instanceof LabError || error instanceof ScenarioError) return undefined;
    throw error;
  }
}
