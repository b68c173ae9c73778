/** The register has only keys and a log. Every part of the format is either played with it, or refused with its line. */
import { describe, expect, it } from "vitest";
import { judge } from "../../../shared/scenario/expectations/judge.ts";
import { requestNeeds } from "../../../shared/scenario/needs.ts";
import { parseScenario, ScenarioError } from "../../../shared/scenario/parse.ts";
import { expand } from "../../../shared/scenario/plan.ts";
import { type Scenario, scenarioSchema } from "../../../shared/scenario/schema.ts";
import { scenarioToYaml } from "../../../shared/scenario/write.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";
import { parts } from "./parts.ts";

/** Written by hand, so that a wrong line in the table of needs is noticed. */
const possible: Record<keyof typeof parts, string> = {
  clusterSettings: "kind settings nodes clocks storage",
  actions: `put get delete fill get-all call kill pause resume stop restart partition isolate cut flap heal link clog
    rule end-rule clock snapshot note pace wipe old-disk disk hold deliver drop duplicate deliver-all pass-time release`,
  requestOptions: "",
  conditions: "event idle calm",
  loadOptions: "for clients rate minOperations keys prefixes mix stick",
  mix: "put get delete",
  faults: `kill pause partition isolate one-way flap loss duplicate reorder delay clog clock stop stop-all stop-several
    lose-clock slow-disk tear disk-error`,
  expectations: "event order before concurrent past operations check next-write",
};

const play = (scenario: Scenario) =>
  simulate({ scenario, seed: 1, version: "test", buggify: false, hasher: null });

function refusalOf(text: string): string {
  try {
    parseScenario(text, "x.yaml");
    return "accepted";
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return error.message;
  }
}

describe.each(Object.keys(parts) as (keyof typeof parts)[])("%s with the register", (group) => {
  const names = possible[group].split(/\s+/);
  const named = (isPossible: boolean) =>
    parts[group]
      // A workload needs no feature, but its functions: see ./workload.
      .filter(
        ({ name }) =>
          names.includes(name) === isPossible && !(group === "loadOptions" && name === "workload"),
      )
      .map((part) => [part.name, part] as const);

  for (const [name, part] of named(false))
    it(`${name} is refused`, () => {
      const text = part.fileFor("register").replace(", consistency: strong", "");
      const line = text.split("\n").length;
      expect(refusalOf(text)).toMatch(
        new RegExp(
          `^x\\.yaml:${line}: .*"${name}".* is not possible, because the kind "register" has no [\\w ]+\\.$`,
        ),
      );
    });

  for (const [name, part] of named(true))
    it(`${name} is played`, () => {
      const before = { resume: "pause", wipe: "kill", "old-disk": "kill" }[name];
      const text = part.fileFor("register");
      const prepared = before === undefined ? text : text.replace(/.*$/, `  - do: { ${before}: A }\n$&`);
      const scenario = parseScenario(prepared, "x.yaml");
      const { verdict, record } = play(scenario);
      expect(verdict.broken).toBeNull();
      expect(verdict.results.filter((one) => one.verdict === "unknown")).toEqual([]);
      expect(
        record.events.filter(({ detail }) => JSON.stringify(detail ?? {}).includes('"text":"Left out')),
      ).toEqual([]);
      // The minimiser writes the storm and the load as a plan, which must be accepted too.
      const planned = expand(scenario, 1);
      expect(parseScenario(scenarioToYaml(planned), "x.yaml")).toEqual(planned);
    });
});

it("every field of a request that needs a feature is among the parts", () => {
  const needing = Object.entries(requestNeeds).flatMap(([name, needs]) => (needs.length > 0 ? name : []));
  expect(parts.requestOptions.map(({ name }) => name)).toEqual(needing);
});

const register = "name: x\ncluster: { kind: register, nodes: [A, B, C] }\n";

it("a planned load goes on until it has its count of operations", () => {
  const scenario = parseScenario(`${register}load: { for: 10ms, minOperations: 30 }`, "x.yaml");
  expect(expand(scenario, 1).planned?.operations).toHaveLength(30);
  expect(play(scenario).record.calls.length).toBeGreaterThanOrEqual(30);
});

const lacks = (what: string, feature: string) =>
  `${what} is not possible, because the kind "register" has no ${feature}.`;

it.each([
  [
    "planned: { faults: [{ at: 1s, do: { add: D } }] }",
    lacks('"add" of planned fault 1', "membership protocol"),
  ],
  [
    "planned: { operations: [{ at: 1s, client: c, do: { get: { node: A, key: k, r: 1 } } }] }",
    lacks('"r" of "get" in planned operation 1', "hash ring"),
  ],
  [
    "steps: [{ do: { get-all: { node: A, keys: 2, r: 1 } } }]",
    lacks('"r" of "get-all" in step 1', "hash ring"),
  ],
  ["steps: [{ do: { kill: A }, show: ring }]", lacks('the view "ring"', "hash ring")],
  ["label: { gone: { action: remove } }", lacks('the action "remove"', "membership protocol")],
  ["expect: [{ operations: { f: mint, count: 0 } }]", lacks('the operation "mint"', "broadcast application")],
  ["expect: [{ check: { model: list-append } }]", lacks('the model "list-append"', "Raft groups")],
  [
    "expect: [{ check: { model: kv, only: strong } }]",
    lacks('"only" of "check" in expectation 1', "Raft groups"),
  ],
  ["picture: { merkle: {} }", lacks('"merkle" of "picture"', "hash ring")],
  ["why: [{ caption: x, picture: { logs: {} } }]", lacks('"logs" of "picture"', "Raft groups")],
])("%s is refused", (line, sentence) => {
  expect(refusalOf(register + line)).toBe(`x.yaml:3: ${sentence}`);
});

it.each([
  [
    "set: { cluster.gossip: true }, expect: [{ check: { model: kv } }]",
    lacks('"gossip" of the cluster', "membership protocol"),
  ],
  ["set: {}, expect: [{ fresh-reads: true }]", lacks('"fresh-reads" of expectation 1', "versions with dots")],
])("a change with %s is refused", (fields, sentence) => {
  const change = `{ what: a, instead: b, answer: c, proof: { look: [a] }, ${fields} }`;
  expect(refusalOf(`${register}label: { a: { node: A } }\nchanges:\n  - ${change}`)).toBe(
    `x.yaml:5: with this change, ${sentence}`,
  );
});

it("a scenario that was not parsed is never judged to hold", () => {
  const source = { name: "x", cluster: { kind: "register", nodes: ["A"] } };
  const { record } = play(scenarioSchema.parse(source));
  const scenario = scenarioSchema.parse({ ...source, expect: [{ "new-terms": { after: "a", count: 0 } }] });
  expect(judge(scenario, record, { states: 1, isTimeUp: () => false })).toMatchObject({
    verdict: "unknown",
    results: [{ found: lacks('"new-terms" of expectation 1', "Raft groups") }],
  });
});

it("the result of a call is compared field by field", () => {
  const results = [{ value: "v" }, { writer: "A", counter: 1 }, { value: "w" }, { other: null }];
  const text = `${register}steps:
  - do: [{ put: { node: A, key: k, value: v } }, { call: { node: A, request: { kind: state, key: k } } }]
expect: ${JSON.stringify(results.map((result) => ({ operations: { f: "call", result } })))}`;
  const { verdict } = play(parseScenario(text, "x.yaml"));
  expect(verdict.results.map((one) => one.verdict)).toEqual(["holds", "holds", "violated", "violated"]);
});

it("refuses a count of operations beside actions, which have their own", () => {
  const load = "load: { for: 1s, minOperations: 50, actions: { propose: { times: 2, values: unique } } }";
  expect(refusalOf(`name: x\ncluster: { kind: paxos, nodes: [A, B, C] }\n${load}`)).toContain('set "times"');
});
