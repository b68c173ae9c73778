/** Parameters of `lightcone call`, as shells hand them over. */
import { expect, it } from "vitest";
import { paramsOf } from "../../../../main/cli/lab/call.ts";

it.each([
  ["lab.state", [], {}],
  ["node.kill", ['{"node":"node-3"}'], { node: "node-3" }],
  ["node.kill", ["node=node-3"], { node: "node-3" }],
  ["data.put", ["node=node-1", "key=a=b", "value=12"], { node: "node-1", key: "a=b", value: "12" }],
  ["scenario.start", ["scenario=x", "world=real", "seed=7"], { scenario: "x", world: "real", seed: 7 }],
  ["disk.fault", ["node=n", 'fault={"kind":"heal"}'], { node: "n", fault: { kind: "heal" } }],
  ["link.set", ['{"from":', '"a"}'], { from: "a" }],
] as const)("%s %j", (command, words, expected) => {
  expect(paramsOf(command, words)).toEqual(expected);
});

const load = (given: object) => paramsOf("load.set", [JSON.stringify(given)]);

it("refuses names that a command does not know, and takes those it knows in other letters", () => {
  expect(() => load({ running: true, rate: 200 })).toThrow(
    'load.set has no parameter "rate": it takes running, opsPerSecond, to and client.',
  );
  expect(() => load({ running: true, opsPerSec: 200 })).toThrow('did you mean "opsPerSecond"?');
  expect(load({ running: true, ops_per_second: 200 })).toEqual({ running: true, opsPerSecond: 200 });
  expect(paramsOf("load.set", ["Running=true"])).toEqual({ running: true });
  expect(() => paramsOf("lab.state", ["x=1"])).toThrow("it takes none");
});

it("says how to write what a shell of Windows has left of JSON", () => {
  expect(() => paramsOf("node.kill", ["{node:node-3}"])).toThrow(/not JSON: \{node:node-3\}.*node=node-1/);
});
