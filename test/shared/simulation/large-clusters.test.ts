/** Clusters too large to start at once: they come to rest at a cost that can be paid, and too large ones are refused. */
import { describe, expect, it } from "vitest";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";
import { sweep } from "../../sweep.ts";

const scenario = (nodes: number, rest = "") =>
  parseScenario(
    `name: large\ncluster: { nodes: ${nodes}${rest} }\nsteps: [{ do: { put: { node: node-${nodes}, key: k, value: v } } }]\nexpect: [{ operations: { f: put, outcome: ok, count: 1 } }]\n`,
    "large.yaml",
  );
const run = (nodes: number, rest?: string) =>
  simulate({ scenario: scenario(nodes, rest), seed: 1, version: "test", buggify: false, hasher: null });

describe("a large cluster", () => {
  it("is ready after events that grow with the square of its size, not with the cube", () => {
    const [small, large] = [run(sweep(12, 6)), run(sweep(24, 12))];
    for (const { verdict } of [small, large]) expect(verdict.verdict).toBe("holds");
    expect(large.events / small.events).toBeLessThan(6);
  });

  it("of more than 100 nodes is refused, unless they do not look for each other", () => {
    expect(() => scenario(101)).toThrow(
      /^large\.yaml:2: .*101 nodes does not fit into memory: take at most 100/,
    );
    expect(run(sweep(400, 101), ", gossip: false, n: 1").verdict.verdict).toBe("holds");
  });
});
