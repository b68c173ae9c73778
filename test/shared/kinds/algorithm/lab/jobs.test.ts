import { expect, it } from "vitest";
import { failuresIn } from "../../../../../shared/explain/failure.ts";
import { EventLog } from "../../../../../shared/trace/event-log.ts";
import { loadAlgorithm } from "../../../../../shared/kinds/algorithm/load.ts";
import type { JobName, JobParams, JobResults } from "../../../../../shared/contract/algorithm.ts";
import { answerJob } from "../../../../../shared/kinds/algorithm/lab/jobs.ts";
import { portableHasher } from "../../../../../shared/simulation/canonical.ts";
import { counter, endless, forgetful } from "../../../../renderer/kinds/algorithm/place/samples.ts";

const host = { version: "0.0.0", load: loadAlgorithm, hasher: portableHasher, elapsedMs: () => 0 };
const codeOf = (text: string) => ({ file: "counter.ts", text });

function result<Name extends JobName>(name: Name, params: JobParams<Name>): JobResults[Name] {
  const answer = answerJob(name, params, host);
  expect(answer).not.toHaveProperty("mistake");
  return answer as JobResults[Name];
}

const verdictsOf = (params: JobParams<"algorithm.simulate">) =>
  result("algorithm.simulate", params).verdict.results.map(({ words, verdict }) => `${verdict}: ${words}`);

it("finds a failure when an assumption is taken away, and minimises it to a scenario that fails too", () => {
  const code = "ricart-agrawala";
  const variant = { links: "lossy" } as const;
  expect(result("algorithm.hunt", { code, from: 1, to: 10 })).toEqual({ last: 10, hasFailed: false });
  const { last: seed, hasFailed } = result("algorithm.hunt", { code, variant, from: 1, to: 100 });
  expect(hasFailed).toBe(true);
  const { scenario, actions } = result("algorithm.minimise", { code, variant, seed });
  expect(actions[1]).toBeLessThan(actions[0]);
  expect(verdictsOf({ code, seed, scenario: scenario! }).join()).toContain("violated");
  const { events } = result("algorithm.simulate", { code, seed, scenario: scenario! });
  expect(failuresIn(EventLog.of(events))[0]!.explanation.list!.rule).toContain("of the minimised run");
});

it("says which property under sometimes and which handler no seed has reached", () => {
  const text = counter().replace(
    "  atEnd:",
    "  timers: { idle() {} },\n  sometimes: { never: () => false, ever: () => true },\n  atEnd:",
  );
  const { unseen } = result("algorithm.hunt", { code: codeOf(text), from: 12, to: 13 });
  expect(unseen).toEqual({ sometimes: ["never"], handlers: ["timers.idle"] });
});

it("gives a hunt's job back when its time is up", () => {
  const late = { ...host, elapsedMs: () => 1e6 };
  const params = { code: "ricart-agrawala", from: 5, to: 1e9 };
  expect(answerJob("algorithm.hunt", params, late)).toEqual({ last: 5, hasFailed: false });
});

it("runs a lesson's scenario with other code, and judges it by the properties of that code", () => {
  const scenario = `name: A lesson
cluster: { kind: ricart-agrawala, nodes: [A, B] }
steps:
  - do: { act: { node: A, action: want } }
end: 1s
expect:
  - at-end: { name: nobody waits, is: false }
`;
  const renamed = (text: string) => codeOf(text.replace("click:", "want:"));
  expect(verdictsOf({ code: renamed(counter()), seed: 1, scenario })).toEqual([
    'holds: "all agree" is true at the end',
  ]);
  const run = result("algorithm.simulate", { code: renamed(forgetful), seed: 1, scenario });
  expect(run.verdict.verdict).toBe("violated");
  expect(run.scenario).toContain("kind: ./counter.ts");
  expect(answerJob("algorithm.simulate", { code: codeOf(counter()), seed: 1, scenario }, host)).toEqual({
    mistake: {
      line: null,
      text: expect.stringMatching(/^The scenario does not fit the code: .*no action "want"/),
    },
  });
});

it("names more nodes as the file does", () => {
  const { scenario } = result("algorithm.simulate", {
    code: "bully-election",
    seed: 1,
    variant: { nodes: 5 },
  });
  expect(scenario).toContain("[N1, N2, N3, N4, N5]");
});

it("leaves a node out of the actions when there are fewer", () => {
  const params = { code: "two-phase-commit", seed: 1, variant: { nodes: 2 } };
  expect(result("algorithm.simulate", params).verdict.verdict).toBe("holds");
});

it("answers a mistake with its line, and without the name of the file", () => {
  expect(answerJob("algorithm.describe", { code: codeOf(counter("Date.now();")) }, host)).toEqual({
    mistake: { line: 9, text: expect.stringMatching(/^Date /) },
  });
  const { verdict } = result("algorithm.simulate", { code: codeOf(endless), seed: 1 });
  expect(verdict.results.map(({ found }) => found)).toContainEqual(expect.stringMatching(/^counter\.ts:9: /));
});

it("does not take a line that the top of the file prints for state that outlives a run", () => {
  const code = codeOf(`${counter()}console.log("hello");`);
  expect(result("algorithm.simulate", { code, seed: 1 }).printed).toEqual([{ line: 13, text: "hello" }]);
});

const withCrash = `name: A crash
cluster: { kind: ricart-agrawala, nodes: [A, B] }
whatIf: [{ crash: { node: B, at: 500ms } }]
end: 1s
`;

it("keeps the what-ifs of a scenario", () => {
  const run = result("algorithm.simulate", { code: "ricart-agrawala", seed: 1, scenario: withCrash });
  expect(run.scenario).toContain("whatIf:");
  expect(run.events.map(({ name }) => name)).toContain("kill");
});

it.each([
  ["by hand", "byHand: true"],
  ["in a search", "search: { maxDelay: null }"],
])("refuses what-ifs %s", (_, line) => {
  const params = { code: "ricart-agrawala", file: "a.yaml", scenario: withCrash + line };
  expect(result("algorithm.steps", params)).toEqual({ problem: expect.stringContaining('"whatIf"') });
});
