/**
 * The rule that a change changes one thing: one setting, one action, or the moment of one step.
 *
 * A changed run often has to wait for something else, because the old event no longer happens. But waiting can also
 * decide a race. So the change is simulated once more with the old waits. If it then comes out the same, or never gets
 * on, the new waits are a mere adjustment. If it comes out differently, they are a second thing.
 */
import { isOnlyReal } from "../../../scenario/only-real.ts";
import type { Scenario, Step } from "../../../scenario/schema.ts";
import { simulate } from "../../../simulation/simulate.ts";
import { isSameJson } from "../../../text/canonical.ts";
import { listed } from "../../../text/listed.ts";
import { differencesOf } from "./differences.ts";
import type { Rule } from "./rule.ts";

export const oneThingChanges: Rule = ({ scenario, twins, seed }, slides) =>
  twins.flatMap((twin, index) => {
    const slide = slides.findIndex(({ path }) => isSameJson(path, ["changes", index]));
    if (slide < 0) return [];
    const things = thingsOf(scenario, twin, seed);
    if (things.length === 1) return [];
    const message =
      things.length === 0
        ? 'the change changes nothing that the nodes could notice: "set" a setting or an action'
        : `the change changes ${things.length} things, ${listed(things.map((thing) => `(${thing})`))}: keep one, and make the rest the same in both runs`;
    return { slide, path: ["changes", index, "set"], message };
  });

const waitOf = ({ at, after, when }: Step) => ({ at, after, when });

function thingsOf(lesson: Scenario, change: Scenario, seed: number): string[] {
  const things = differencesOf(lesson, change);
  // After the last action, waiting only decides how long the run is watched.
  const lastAction = change.steps.findLastIndex((step) => step.do.some(({ name }) => name !== "note"));
  const restored = change.steps.map((step, index) => {
    const old =
      lesson.steps.length === change.steps.length
        ? lesson.steps[index]
        : lesson.steps.filter((each) => isSameJson(each.do, step.do))[
            change.steps.slice(0, index).filter((each) => isSameJson(each.do, step.do)).length
          ];
    const isKept = old === undefined || index > lastAction || isSameJson(waitOf(old), waitOf(step));
    return isKept ? step : { ...step, ...waitOf(old) };
  });
  const waits = restored.flatMap((step, index) =>
    step === change.steps[index] ? [] : `the moment of step ${index + 1}`,
  );
  if (waits.length === 0 || things.length === 0 || isOnlyReal(change.cluster)) return [...things, ...waits];
  const scenario = { ...change, steps: restored };
  const { verdict } = simulate({ scenario, seed, version: "", buggify: false, hasher: null });
  return verdict.verdict === "violated" ? [...things, ...waits] : things;
}
