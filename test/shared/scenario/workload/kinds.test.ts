/** One workload runs against every kind of node that can answer it, and a load without `expect` is checked. */
import { describe, expect, it } from "vitest";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import { expand } from "../../../../shared/scenario/plan.ts";
import { scenarioToYaml } from "../../../../shared/scenario/write.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import { scenarioOf as systemScenario } from "../../kinds/system/scenario/scenarios.ts";

const parsed = (cluster: string, rest: string) =>
  parseScenario(`name: x\ncluster: { ${cluster} }\n${rest}`, "x.yaml");
const play = (scenario: ReturnType<typeof parsed>, seed = 1) =>
  simulate({ scenario, seed, version: "test", buggify: false, hasher: null });

const store = "nodes: 3, virtualNodes: 2";
const strong = `${store}, replication: { consistency: strong }`;
const storm = "storm: { for: 2s, every: 400ms, faults: [kill, partition, pause] }";

describe("the store", () => {
  it.each(["lin-kv", "unique-ids", "txn-rw-register"])(
    "answers %s through a storm, and so does its plan",
    (name) => {
      const scenario = parsed(strong, `load: { for: 2s, rate: 50, workload: ${name} }\n${storm}`);
      const { verdict, record } = play(scenario);
      expect(verdict.results).toMatchObject([
        {
          verdict: "holds",
          words: `the history is valid under the model ${name}`,
          evidence: { readFinally: { length: 3 } },
        },
      ]);
      const plan = parseScenario(scenarioToYaml(expand(scenario, 1)), "plan.yaml");
      expect(play(plan).record.calls).toEqual(record.calls);
      expect(parseScenario(scenarioToYaml(scenario), "x.yaml")).toEqual(scenario);
    },
  );

  it("fails unique-ids when its clocks are lost in a crash", () => {
    const steps = "steps: [{ at: 1s, do: { restart: node-1 } }]";
    const scenario = parsed(`${store}, clocks: memory`, `load: { for: 2s, workload: unique-ids }\n${steps}`);
    expect(play(scenario).verdict.verdict).toBe("violated");
  });

  it("reads a key at the end as the load has read it", () => {
    const load = "load: { for: 1s, r: 3, w: 1, keys: 1 }\nexpect: [check: { model: causal }]";
    const finals = play(parsed(store, load)).record.calls.filter(({ call }) =>
      call.client.startsWith("final"),
    );
    expect(finals.map(({ call }) => call.request)).toMatchObject(
      Array.from({ length: 3 }, () => ({ quorum: { r: 3 } })),
    );
  });

  it.each([
    ["valid", "holds"],
    ["invalid", "violated"],
  ])("gets a warning for an unread key in plain steps that are expected to be %s", (is, verdict) => {
    const steps = `steps:
  - do: { put: { node: node-1, key: k, value: a } }
  - do: { get: { node: node-1, key: k } }
  - do: { put: { node: node-1, key: j, value: a } }
expect: [check: { model: kv, is: ${is} }]`;
    expect(play(parsed(store, steps)).verdict.results).toMatchObject([
      { verdict, notes: [expect.stringMatching(/^Warning: Key j /)] },
    ]);
  });

  it("is not passed by a judge that looks into its nodes when the faults came after the load", () => {
    const steps = "steps: [{ at: 2s, do: { isolate: node-1 } }, { after: 1s, do: { heal: all } }]";
    const { verdict } = play(parsed(store, `load: { for: 1s }\n${steps}\nexpect: [no-lost-writes: true]`));
    const unknown = {
      verdict: "unknown",
      found: expect.stringMatching(/^No fault overlapped a client operation/),
    };
    expect(verdict.results).toMatchObject([unknown, unknown]);
  });

  it("does not take the settings of all links for a fault", () => {
    const rest = "network: { latency: 5ms }\nload: { for: 1s }\nsteps: [{ do: { heal: all } }]";
    expect(play(parsed(strong, rest)).verdict.results).toMatchObject([
      { verdict: "holds", evidence: { faults: [] } },
    ]);
  });
});

const check = (model: string, more = {}) => ({ check: { model, is: "valid", ...more } });

describe("a load without expect", () => {
  it.each([
    [strong, "", [check("kv")]],
    [store, "", [{ "explained-reads": "unless-lost" }]],
    [
      `${store}, replication: { consistency: { s: strong } }`,
      "prefixes: [s, e], mix: { mint: 1 }",
      [check("kv", { only: "strong" }), { "explained-reads": "unless-lost" }, check("unique-ids")],
    ],
    ["kind: register, nodes: 3", "", [check("kv")]],
  ])("with %s and %s gets what the nodes promise, which holds", (cluster, load, expected) => {
    const scenario = parsed(cluster, `load: { for: 2s, ${load} }\n${storm}`);
    expect(scenario.expect).toEqual(expected);
    expect(play(scenario).verdict.verdict).toBe("holds");
  });

  it("gets the properties of an algorithm", () => {
    const scenario = parsed(
      "kind: paxos, nodes: 3",
      "load: { for: 1s, actions: { propose: { values: unique } } }",
    );
    expect(scenario.expect).toContainEqual({ always: expect.anything() });
  });

  it("gets a check for the keys and one for the set of real servers", () => {
    expect(systemScenario("load: { for: 1s, mix: { put: 1, add: 1 } }").expect).toEqual([
      check("kv"),
      check("set-full"),
    ]);
  });

  it("finds the register that does not write back", () => {
    const cluster = "kind: register, nodes: 5, settings: { writeBack: false }";
    const scenario = parsed(
      cluster,
      "network: { latency: { mean: 30ms } }\nload: { for: 5s, rate: 300, clients: 12, keys: 1, mix: { put: 1, get: 8 } }",
    );
    expect(
      [1, 2, 3, 4, 5, 6, 7, 8, 9, 10].some((seed) => play(scenario, seed).verdict.verdict === "violated"),
    ).toBe(true);
  });
});

it.each([
  [
    store,
    "workload: kafka",
    "does not support the workload kafka: choose unique-ids, lin-kv or txn-rw-register",
  ],
  [store, "workload: lin-kv", 'lin-kv needs strong keys: add "consistency: strong"'],
  [strong, "workload: lin-kv, clients: 5", '"clients" must be a multiple of 6'],
  [strong, "workload: lin-kv, mix: { put: 1 }", 'leave "mix" out'],
  ["kind: register, nodes: 3", "workload: lin-kv", 'does not support the workload lin-kv: use "mix"'],
  [
    "kind: program, nodes: 1, settings: { command: [x], workload: echo }",
    "workload: g-set",
    "is started for echo",
  ],
])("%s refuses a load with %s", (cluster, load, sentence) => {
  expect(() => parsed(cluster, `load: { for: 1s, ${load} }`)).toThrow(sentence);
});

it("real servers refuse a workload whose operation their driver lacks", () => {
  expect(() => systemScenario("load: { for: 1s, workload: g-counter }")).toThrow(
    'has no operation "increment"',
  );
});
