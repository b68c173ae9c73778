/** Wrong algorithms and their failed runs: the shipped ones without an assumption, and some with a published bug. */
import { infoOf } from "../../../../../shared/kinds/algorithm/info.ts";
import { defaultScenario, type Variant } from "../../../../../shared/kinds/algorithm/scenario/default.ts";
import { wayOfFailing } from "../../../../../shared/kinds/algorithm/simulation/minimise.ts";
import { narrate } from "../../../../../shared/kinds/algorithm/story/narration.ts";
import { parseScenario } from "../../../../../shared/scenario/parse.ts";
import type { Scenario } from "../../../../../shared/scenario/schema.ts";
import { minimise } from "../../../../../shared/simulation/minimise.ts";
import { simulate } from "../../../../../shared/simulation/simulate.ts";
import { EventLog } from "../../../../../shared/trace/event-log.ts";
import { algorithmNamed } from "../../../../published/published.ts";
import { twins } from "../twins.ts";

/** Each with the first seed that fails. */
export const published = { "chord.js": 32, "raft-double-count.js": 303, "three-phase-commit.js": 281 };

export const wrongNames = [...Object.keys(twins), ...Object.keys(published)];

export function wrong(name: string) {
  const variant: Variant = twins[name]?.[0] ?? {};
  const algorithm = algorithmNamed(name);
  const whole = parseScenario(defaultScenario(name, infoOf(algorithm), variant), "x.yaml");
  const run = (scenario: Scenario, seed: number) =>
    simulate({ scenario, algorithm, seed, version: "test", buggify: true, hasher: null });

  /** Null when the run holds. */
  function told(seed: number, scenario = whole) {
    const { verdict, record } = run(scenario, seed);
    const broken = verdict.results.find((result) => result.verdict === "violated");
    if (broken === undefined) return null;
    const [eventLog, isAtEnd] = [EventLog.of(record.events), broken.words.endsWith("at the end")];
    return { algorithm, variant, eventLog, broken, isAtEnd, ...narrate(eventLog, broken.proof, !isAtEnd) };
  }

  function minimised(seed: number): Scenario {
    const { verdict } = run(whole, seed);
    const failed = verdict.results.findIndex((result) => result.verdict === "violated");
    return minimise({
      scenario: { ...whole, expect: [whole.expect[failed]!] },
      seed,
      budget: 2_000,
      fails: (candidate) => wayOfFailing(run(candidate, seed)) === wayOfFailing({ verdict }),
      eventsOf: (candidate) => run(candidate, seed).record.events,
    }).scenario;
  }

  return { told, minimised };
}

export type Story = NonNullable<ReturnType<ReturnType<typeof wrong>["told"]>>;
