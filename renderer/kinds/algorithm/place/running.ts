/** The mode Run: one simulated run, and the hunt for a seed that fails. */
import {
  type Code,
  type JobResults,
  type MinimisedRun,
  type Unseen,
} from "../../../../shared/contract/algorithm.ts";
import { listed } from "../../../../shared/text/listed.ts";
import { groupedCount, plural } from "../../../base/format.ts";
import { runCommand } from "../../../base/commands.ts";
import { showFirstFailure } from "../show-violation.ts";
import { labStore } from "../../../base/store.ts";
import { cancelJobs, runJob } from "./jobs.ts";
import { check } from "./opening.ts";
import { showRun } from "./shown-run.ts";
import { type AlgorithmStore, type ScenarioChoice, useAlgorithm } from "./store.ts";

const seedsOfHunt = 10_000;

function scenarioOf({ choice, lesson, minimised }: AlgorithmStore): string | undefined {
  return (choice === "lesson" ? lesson : choice === "minimised" ? minimised : null)?.scenario;
}

/** Shows a broken property at its events, and any other run from its beginning. */
export function pointAtOutcome(): void {
  const { eventLog, detail, showSpan, session } = labStore.getState();
  if (session !== useAlgorithm.getState().session?.id || showFirstFailure()) return;
  if (detail === "story") showSpan(eventLog.first, eventLog.first);
  else runCommand("timeline.fit");
}

/** Simulates the checked code with the seed and scenario that are chosen. */
export async function simulate(): Promise<void> {
  const state = useAlgorithm.getState();
  const { checked, variant, seed } = state;
  const params = { code: checked!.code, variant, seed, scenario: scenarioOf(state) };
  const run = await runJob("algorithm.simulate", params);
  if (run === undefined) return;
  const { name, events, ...outcome } = run;
  const mistake = run.verdict.results.find((result) => result.mistake)?.mistake ?? null;
  useAlgorithm.setState({ outcome: { ...outcome, seed }, mistake });
  const record = () => labStore.getState().connection!.call("algorithm.keep", params);
  if (await showRun({ name, events, record })) pointAtOutcome();
}

let isHunting = false;

/** Is called whenever the checked code changes while this mode is chosen. */
export function runChecked(): void {
  if (!isHunting) void simulate();
}

/** Changes what is run, and runs it. */
export function runWith(changes: Partial<AlgorithmStore>): void {
  useAlgorithm.setState({ hunted: null, explored: null, ...changes });
  void check();
}

export function chooseScenario(choice: ScenarioChoice): void {
  const { lesson, minimised, seed } = useAlgorithm.getState();
  runWith({
    choice,
    seed: (choice === "lesson" ? lesson : choice === "minimised" ? minimised : null)?.seed ?? seed,
  });
}

const shrunk = ([before, after]: readonly [number, number], noun: string) =>
  `${groupedCount(after)} of its ${plural(before, noun)}`;

const sizeText = ({ steps, faults, actions }: MinimisedRun): string =>
  steps ? shrunk(steps, "step") : `${shrunk(faults, "fault")} and ${shrunk(actions, "action")}`;

/** Returns the answer with the first seed that fails, or else with what no seed reached. Undefined when it has ended early. */
async function firstFailure(code: Code): Promise<JobResults["algorithm.hunt"] | undefined> {
  const { variant } = useAlgorithm.getState();
  let unseen: Unseen | undefined;
  for (let tried = 0; tried < seedsOfHunt;) {
    const params = { code, variant, from: tried + 1, to: seedsOfHunt };
    const answer = await runJob("algorithm.hunt", params, { kind: "hunt", tried, of: seedsOfHunt });
    if (answer === undefined || answer.hasFailed) return answer;
    const still = (part: keyof Unseen) =>
      (answer.unseen?.[part] ?? []).filter((name) => unseen?.[part].includes(name) ?? true);
    unseen = { sometimes: still("sometimes"), handlers: still("handlers") };
    tried = answer.last;
  }
  return { last: seedsOfHunt, hasFailed: false, unseen: unseen! };
}

function cleanText({ sometimes, handlers }: Unseen): string {
  return [
    `No property was broken in ${plural(seedsOfHunt, "seed")}.`,
    ...(sometimes.length > 0
      ? [
          `That is not a pass: no run made ${listed(
            sometimes.map((name) => `“${name}”`),
            "or",
          )} true.`,
        ]
      : []),
    ...(handlers.length > 0 ? [`No run reached ${listed(handlers, "or")}.`] : []),
  ].join(" ");
}

/** Checks the code before a hunt or an exploration, without running it. False when it has a mistake. */
export function checkForSearch(): Promise<boolean> {
  useAlgorithm.setState({ mode: "run", hunted: null, explored: null });
  isHunting = true;
  return check().finally(() => (isHunting = false));
}

/** Tries seeds of the default scenario, and shows the first failure, minimised. */
export async function hunt(): Promise<void> {
  if (!(await checkForSearch())) return;
  const { checked, variant } = useAlgorithm.getState();
  const failure = await firstFailure(checked!.code);
  if (failure === undefined) return;
  if (!failure.hasFailed) {
    useAlgorithm.setState({ hunted: cleanText(failure.unseen!) });
    return simulate();
  }
  const seed = failure.last;
  const small =
    failure.minimised ??
    (await runJob("algorithm.minimise", { code: checked!.code, variant, seed }, { kind: "minimise", seed }));
  if (small === undefined) return;
  const { scenario, steps } = small;
  useAlgorithm.setState(
    scenario === null
      ? { seed, choice: "random", hunted: `The run of seed ${seed} has no verdict.` }
      : {
          seed,
          choice: "minimised",
          minimised: { scenario, seed, isByHand: steps !== undefined },
          hunted: `Seed ${seed} fails. Minimised, it has ${sizeText(small)}.`,
        },
  );
  await simulate();
}

export function cancel(): void {
  const { work } = useAlgorithm.getState();
  cancelJobs();
  if (work?.kind === "run") useAlgorithm.setState({ isOld: true });
  else if (work?.kind === "minimise")
    runWith({ seed: work.seed, choice: "random", hunted: `Seed ${work.seed} fails. This is its whole run.` });
  else if (work?.kind === "explore") runWith({ explored: work.last });
  else if (work?.kind === "hunt")
    runWith({ hunted: `The hunt was cancelled. No property was broken in ${plural(work.tried, "seed")}.` });
}
