/**
 * Tries a scenario in the simulator before it is saved, and finds the outcomes that differ from those of the session.
 *
 * A session does not record its random choices: which node was probed first, or whose election timer was the shortest.
 * Where an outcome depends on them, other seeds are tried, and the file keeps the one that came closest.
 */
import { simulate } from "../../simulation/simulate.ts";
import type { Action, Expectation, Scenario, Step } from "../../scenario/schema.ts";

const steadySeeds = 12;
const searchedSeeds = 60;
/** No further seed is tried after this many events, which take a few seconds. */
const eventsMax = 150_000;

export interface Trial {
  readonly scenario: Scenario;
  readonly events: number;
  /** Why the run ended early; null when it ran to its end. */
  readonly broken: string | null;
  /** The expectations that did not hold. */
  readonly unmet: readonly Expectation[];
  /** For each outcome that differs: what was seen, and what came instead. */
  readonly differences: readonly string[];
}

/** By the name of a request: the code with which it failed in the session. */
export type Errors = ReadonlyMap<string | null, string>;

/** Plays the scenario, by default with the seed that the window and the commands take. */
function tried(scenario: Scenario, errors: Errors, seed = 1): Trial {
  const run = simulate({ scenario, seed, version: "", buggify: false, hasher: null, keepEvents: "judged" });
  const { results } = run.verdict;
  const unmet: Expectation[] = [];
  const differences: string[] = [];
  for (const [index, expectation] of scenario.expect.entries()) {
    const { verdict, words, found } = results[index]!;
    const as = ("operations" in expectation && expectation.operations.as) || null;
    const error = errors.get(as);
    const answer = error === undefined ? null : run.record.calls.find((call) => call.as === as)?.answer;
    if (verdict !== "holds") {
      unmet.push(expectation);
      differences.push(`In the session, ${words}. In the replay: ${found}`);
    } else if (answer?.ok === false && answer.code !== error)
      differences.push(`In the session, "${as}" fails with ${error}. In the replay: ${answer.code}.`);
  }
  // A mistake in an algorithm is one more result.
  const broken = run.verdict.broken ?? results[scenario.expect.length]?.found ?? null;
  return { scenario, events: run.events, broken, unmet, differences };
}

const isSame = ({ broken, differences }: Trial) => broken === null && differences.length === 0;

/** The trial of a scenario that repeats the session, and holds with other seeds too. Otherwise null. */
export function steady(scenario: Scenario, errors: Errors): Trial | null {
  const first = tried(scenario, errors);
  if (!isSame(first)) return null;
  for (let seed = 2; seed <= steadySeeds && seed * first.events < eventsMax; seed++)
    if (!isSame(tried(scenario, new Map(), seed))) return null;
  return first;
}

/** The trial of the scenario with the `seedOffset` that repeats the most outcomes. */
export function closest(scenario: Scenario, errors: Errors): Trial {
  let best = tried(scenario, errors);
  let { events } = best;
  for (let seedOffset = 1; !isSame(best) && seedOffset < searchedSeeds && events < eventsMax; seedOffset++) {
    const next = tried({ ...scenario, seedOffset }, errors);
    events += next.events;
    if (byDistance(next, best) < 0) best = next;
  }
  const isByHand = scenario.steps.some((step) => step.do[0]!.name === "hold");
  if (best.broken === null || isByHand) return best;
  const inOrder = tried(awaitingContexts(best.scenario), errors);
  return inOrder.broken === null ? inOrder : best;
}

const requestOf = (step: Step) => step.do[0]!.value as Partial<Action<"put">["value"]>;

/** A run ends when a write needs the context of an answer that has not come yet. So later steps wait for such answers. */
function awaitingContexts(scenario: Scenario): Scenario {
  const needed = new Set<string | undefined>(scenario.steps.flatMap((step) => requestOf(step).context ?? []));
  const steps = scenario.steps.map((step) =>
    needed.has(requestOf(step).as) ? { ...step, background: undefined } : step,
  );
  return { ...scenario, steps };
}

const answersUnmet = ({ unmet }: Trial) => unmet.filter((each) => "operations" in each).length;

const byDistance = (a: Trial, b: Trial): number =>
  Number(a.broken !== null) - Number(b.broken !== null) ||
  answersUnmet(a) - answersUnmet(b) ||
  a.differences.length - b.differences.length;
