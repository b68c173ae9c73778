import { expect, it } from "vitest";
import { systemFaults } from "../../../../shared/kinds/system/scenario/problems.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { planOf } from "../../../../shared/scenario/plan.ts";
import { Reducible } from "../../../../shared/scenario/smaller/reduction.ts";
import { scenarioToYaml } from "../../../../shared/scenario/write.ts";

const servers = (rest: string) =>
  parseScenario(`name: a\ncluster: { kind: etcd, nodes: [A, B, C] }\nload: { for: 30s }\n${rest}`, "a.yaml");
const storms = {
  servers: servers(`storm: { for: 30s, faults: [${systemFaults.join()}] }`),
  programs: parseScenario(
    `name: a
cluster: { kind: program, nodes: 5, settings: { command: [node], workload: g-set } }
load: { for: 30s }
storm: { for: 30s, every: 3s, faults: [partition, isolate, one-way, kill, pause] }`,
    "a.yaml",
  ),
};
const seeds = Array.from({ length: 40 }, (_, seed) => seed + 1);

it.each(Object.entries(storms))("each fault of a storm of %s has its own end", (_, scenario) => {
  for (const seed of seeds) {
    const { faults, whole } = new Reducible(scenario, seed);
    expect(new Set(faults.flatMap(({ entries }) => entries)).size).toBe(planOf(scenario, seed).faults.length);
    for (const { entries, to } of faults) {
      const names = entries.map((entry) => entry.do.name).join(" ");
      const whole =
        /^(kill (wipe )?restart|stop restart|pause resume|link (link|heal)|(partition|isolate|cut|flap) heal|lose-answers lose-answers|reset|\w+-leader)$/;
      // The calm ends the last faults of programs.
      if (to < 30_000 || scenario === storms.servers) expect(names, `seed ${seed}`).toMatch(whole);
    }
    expect(planOf(new Reducible(scenario, seed).scenarioOf(whole), 0).faults).toEqual(
      planOf(scenario, seed).faults,
    );
  }
});

it.each(Object.entries(storms))("a cut of %s can be saved and read again", (_, scenario) => {
  for (const seed of seeds.slice(0, 10)) {
    const cuttable = new Reducible(scenario, seed);
    for (const faults of [[], [1], [0, 2]]) {
      const cut = cuttable.scenarioOf({ faults, from: 0, to: 2_000 });
      expect(parseScenario(scenarioToYaml(cut), "cut.yaml")).toEqual(cut);
    }
  }
});

it("a cut that begins later moves its faults, and its calm follows the last of them", () => {
  const scenario = servers(`planned:
  faults:
    - { at: 1s, do: { isolate: A } }
    - { at: 5s, do: { kill: B } }
    - { at: 6s, do: { heal: cuts } }
    - { at: 8s, do: { restart: B } }
  until: 30s`);
  const { load, planned } = new Reducible(scenario, 1).scenarioOf({ faults: [1], from: 4_000, to: 6_000 });
  expect([load!.for, planned!.until]).toEqual([2_000, 4_000]);
  expect(planned!.faults.map(({ at, do: { name } }) => `${at} ${name}`)).toEqual([
    "1000 kill",
    "4000 restart",
  ]);
});

it("the first ten seeds of a short storm differ in their kinds of fault, and have all of them", () => {
  const scenario = servers("storm: { for: 6s, faults: [partition, kill, pause, delay] }");
  const kinds = seeds
    .slice(0, 10)
    .map((seed) =>
      [...new Set(new Reducible(scenario, seed).faults.map(({ entries }) => entries[0]!.do.name))].sort(),
    );
  expect(new Set(kinds.flat()).size).toBe(4);
  expect(new Set(kinds.map(String)).size).toBeGreaterThanOrEqual(5);
});

it("a constant delay lasts until the last answer, and a random loss of answers becomes a certain one", () => {
  const scenario = servers(`planned:
  faults:
    - { at: 1s, do: { lose-answers: { share: 0.4 } } }
    - { at: 2s, do: { lose-answers: { share: 0 } } }
    - { at: 3s, do: { link: { latency: { min: 0ms, max: 90ms } } } }
    - { at: 4s, do: { link: { latency: null } } }
    - { at: 5s, do: { isolate: A } }
  until: 30s`);
  const reducible = new Reducible(scenario, 1);
  const steady = { from: 0, to: 6_000, delayMs: 50, losesFirstTo: "nodes" } as const;
  const cut = reducible.scenarioOf({ ...steady, faults: [0] });
  expect(reducible.faults.map(({ random }) => random)).toEqual(["answers", "delay", undefined]);
  expect([cut.network, cut.planned!.until]).toEqual([{ latency: { kind: "constant", ms: 50 } }, undefined]);
  expect(cut.planned!.faults.map((fault) => fault.do.value)).toEqual([
    { callers: "nodes", times: 1 },
    { share: 0 },
  ]);
  expect(parseScenario(scenarioToYaml(cut), "cut.yaml")).toEqual(cut);
  const [named] = reducible.scenarioOf({ ...steady, faults: [0], losesAfter: "LPOP" }).planned!.faults;
  expect(named!.do.value).toEqual({ callers: "nodes", times: 1, after: "LPOP" });
  // Only the end of the plan heals this cut.
  expect(reducible.scenarioOf({ ...steady, faults: [2] }).planned!.until).toBe(30_000);
});
