/** What a scenario of programs has where its file says nothing. */
import { expect, it } from "vitest";
import { codeFilesOf } from "../../../../../shared/scenario/code-files.ts";
import { parseScenario } from "../../../../../shared/scenario/parse.ts";
import { scenarioToYaml } from "../../../../../shared/scenario/write.ts";
import { simulate } from "../../../../../shared/simulation/simulate.ts";
import { scenarioOf, textOf } from "./scenarios.ts";

it("nodes count from n0, each has the clients that the workload needs, and the workload is expected", () => {
  expect(scenarioOf("lin-kv", 3, "load: { for: 1s }")).toMatchObject({
    cluster: { nodes: ["n0", "n1", "n2"] },
    load: { clients: 6 },
    expect: [{ workload: {} }],
  });
});

it.each([2, "[n1, n2]", "[node-1, node-2]"])("with the nodes %s, it is written as it was read", (nodes) => {
  const scenario = scenarioOf("echo", nodes, "load: { for: 1s, clients: 3 }");
  expect(parseScenario(scenarioToYaml(scenario), "x.yaml")).toEqual(scenario);
});

it("the user agrees to the whole command", () => {
  const text = textOf("echo", 1).replace("./node.py", 'sh, -c, "exec ./node -v"');
  expect(codeFilesOf(parseScenario(text, "x.yaml"))).toEqual(["sh -c 'exec ./node -v'"]);
});

it("the simulator refuses it", () => {
  const options = { scenario: scenarioOf("echo", 1), seed: 1, version: "test", buggify: false, hasher: null };
  expect(() => simulate(options)).toThrow('play the scenario with "lightcone run"');
});
