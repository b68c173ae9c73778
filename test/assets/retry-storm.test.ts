/** The scenario retry-storm is a metastable failure: it outlasts its trigger, and needs both retries and long queues. */
import { expect, it } from "vitest";
import { columnsOf, planScenario, seedFigures } from "../../shared/kinds/experiments.ts";
import { parseScenario } from "../../shared/scenario/parse.ts";
import { type RunFigures, runFigures } from "../../shared/trace/outline/run-figures.ts";
import { finish } from "../../shared/work.ts";
import { played } from "../shared/explain/causes/played.ts";
import { complaints, textOf } from "./scenarios.ts";

const file = "retry-storm.yaml";

const afterPause = ({ phases }: RunFigures) => phases.find(({ begunBy }) => begunBy.includes("fault-end"))!;

it("holds, and all requests still fail 40 s after the pause", () => {
  const { verdict, record } = played("retry-storm");
  expect(complaints(verdict)).toEqual([]);
  const { figures, recovery } = afterPause(runFigures(record.events));
  expect(figures!.failed).toBe(figures!.requests);
  expect(recovery!.isRecovered).toBe(false);
  expect(recovery!.ms).toBeGreaterThan(40_000);
});

it.each([
  ["client.retries=0", true],
  ["client=budget", true],
  ["capacity.queue=10", true],
  ["client.backoff=200ms", false],
])("with %s, it recovers: %s", (setting, isRecovered) => {
  const [, column] = columnsOf(finish(planScenario(parseScenario(textOf(file), file))), [setting]);
  expect(afterPause(finish(seedFigures(column!.scenario, 1))).recovery).toMatchObject({ isRecovered });
});

it("has no failure without the pause", () => {
  const { record } = played("retry-storm", 1, (source) => {
    source.steps = [];
    source.load!.for = "20s";
  });
  expect(runFigures(record.events).whole.failed).toBe(0);
});
