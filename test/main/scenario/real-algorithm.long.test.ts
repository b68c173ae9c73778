/** The shipped algorithms on real processes, each with the storm that fits its assumptions. */
import { expect, it } from "vitest";
import { runScenario } from "../../../main/scenario/real-run.ts";
import { shippedAlgorithms } from "../../../shared/kinds/algorithm/shipped.ts";
import { shippedInfo } from "../../../shared/kinds/algorithm/lab/settings.ts";
import { defaultScenario } from "../../../shared/kinds/algorithm/scenario/default.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { workerEntry } from "../../entries.ts";

const run = (text: string, seed = 1) =>
  runScenario({ scenario: parseScenario(text, "test.yaml"), seed, workerEntry, version: "0.0.0" });

it.each(shippedAlgorithms.flatMap(({ kind }) => [1, 2].map((seed) => ({ kind, seed }))))(
  "$kind holds with seed $seed",
  async ({ kind, seed }) => {
    const { verdict, record } = await run(defaultScenario(kind, shippedInfo(kind)!), seed);
    expect([verdict.broken, ...verdict.results.filter((one) => one.verdict !== "holds")]).toEqual([null]);
    expect(record.events.some(({ name }) => name === "state")).toBe(true);
  },
);

it("keeps the proportion of delays and timers, and says that a message was late", async () => {
  const { verdict } = await run(`name: late
cluster: { kind: primary-backup, nodes: [A, B] }
steps:
  - { after: 300ms, do: { link: { latency: 1500ms } } }
end: 2500ms
expect: [{ always: one primary }]`);
  expect(verdict.results[0]!.found).toMatch(/is false.* A message took 7\d\d ms, although maxDelay is 50\.$/);
});
