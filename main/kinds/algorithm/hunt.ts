/** Loads a user's algorithm in the worker of a hunt, and checks that a seed determines its run. */
import type { Source } from "../../../shared/guard/types.ts";
import { infoOf } from "../../../shared/kinds/algorithm/info.ts";
import { assertSameRun } from "../../../shared/kinds/algorithm/simulation/repeatable.ts";
import type { LoadedAlgorithm } from "../../../shared/kinds/algorithm/types.ts";
import { parseLesson } from "../../../shared/scenario/parse.ts";
import { huntsRarePaths } from "../../../shared/scenario/rare-paths.ts";
import type { Scenario } from "../../../shared/scenario/schema.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";

/** `text` is the scenario, and `file` its name. Rejects with CodeError or ScenarioError. */
export async function loadForHunt(
  source: Source,
  { text, file, version }: { readonly text: string; readonly file: string; readonly version: string },
): Promise<{
  readonly scenario: Scenario;
  readonly twins: readonly Scenario[];
  readonly algorithm: LoadedAlgorithm;
}> {
  // The compiler takes long to load, and other hunts do not need it.
  const algorithm = (await import("./load-guarded.ts")).loadGuarded(source);
  const { scenario, twins } = parseLesson(text, file, infoOf(algorithm));
  const buggify = huntsRarePaths(scenario);
  const first = () => simulate({ scenario, algorithm, seed: 1, version, buggify, hasher: null });
  assertSameRun(algorithm, first(), first());
  return { scenario, twins, algorithm };
}
