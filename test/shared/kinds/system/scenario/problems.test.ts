/** What a scenario of real servers may say, and what it has by default. */
import { expect, it } from "vitest";
import { parseScenario } from "../../../../../shared/scenario/parse.ts";
import { scenarioOf } from "./scenarios.ts";

const bare = { hasDriver: false, operations: [], leaders: [] };

it.each([
  ["steps: [{ do: { kill: D } }]", {}, "there is no such node"],
  ["steps: [{ do: { delete: { node: A, key: k } } }]", {}, 'tiny has no operation "delete": it has put, get'],
  ["steps: [{ do: { call: { node: A, request: { kind: reed } } } }]", {}, 'no operation "reed"'],
  ["steps: [{ do: { rule: { do: drop } } }]", {}, "cannot apply rules to individual messages"],
  ["steps: [{ do: { clock: { node: A, offset: 1s } } }]", {}, "cannot set the clock"],
  ["steps: [{ do: { link: { loss: 0.1 } } }]", {}, '"loss" is for UDP'],
  ["network: { reorder: 0.1 }", {}, '"reorder" is for UDP'],
  ["storm: { for: 5s, faults: [duplicate] }", {}, '"duplicate" is for UDP'],
  ["storm: { for: 5s, faults: [clog] }", {}, 'has no fault "clog": choose from kill'],
  ["storm: { for: 5s, faults: [kill-leader] }", { leaders: [] }, "cannot tell which node of tiny leads"],
  ["steps: [{ when: { role: { is: master, count: 4 } }, do: { kill: A } }]", {}, "more than there are nodes"],
  ["steps: [{ when: { role: { is: master, node: D } }, do: { kill: A } }]", {}, "there is no such node"],
  ["steps: [{ when: { role: { is: master } }, do: { kill: A } }]", bare, "only a driver knows roles"],
  ["load: { for: 1s }", bare, 'give its system file a "driver"'],
  ["expect: [{ check: { model: queue } }]", {}, "does not fit the operations of a driver"],
])("%s is refused", (rest, info, sentence) => {
  expect(() => scenarioOf(rest, info)).toThrow(/^x\.yaml:3: /);
  expect(() => scenarioOf(rest, info)).toThrow(sentence);
});

it("takes loss with UDP, and faults and events without a driver", () => {
  const rest = "storm: { for: 5s, faults: [loss, wipe] }\nexpect: [{ event: { name: start } }]";
  expect(scenarioOf(rest, { ...bare, hasUdp: true }).storm!.every).toBe(2_000);
});

it("takes a storm that stops a single server and loses its answers", () => {
  expect(() =>
    scenarioOf("storm: { for: 5s, faults: [stop, lose-answers] }", { nodes: ["A"] }),
  ).not.toThrow();
});

it("has the nodes of the system file, and only the operations that a mix names", () => {
  const { cluster, load } = scenarioOf("load: { for: 1s, mix: { add: 1 } }");
  expect(cluster.nodes).toEqual(["A", "B", "C"]);
  expect(load).toMatchObject({ clients: 6, mix: { put: 0, get: 0, add: 1 } });
});

it("is parsed without its system file, as in a recording", () => {
  const text = "name: x\ncluster: { kind: /gone/system.yaml }\nsteps: [{ do: { kill: A } }]";
  expect(parseScenario(text, "x.yaml").steps).toHaveLength(1);
});
