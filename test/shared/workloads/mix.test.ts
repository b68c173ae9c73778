import { expect, it } from "vitest";
import { drawFrom } from "../../../shared/draw.ts";
import { type Mix, mixGenerator } from "../../../shared/workloads/mix.ts";

const draws = 20_000;

function keysOf(mix: Omit<Mix, "mix">): string[] {
  const generator = mixGenerator({ mix: { get: 1 }, ...mix }, drawFrom(1), () => "value");
  return Array.from({ length: draws }, () => String(generator.next(0).key));
}

it.each([
  [["k"], 4, ["k1", "k2", "k3", "k4"]],
  [["a", "b"], 2, ["a1", "b1", "a2", "b2"]],
  [["k"], ["x", "y"], ["kx", "ky"]],
  [["k"], 1, ["k1"]],
])("draws the nth Zipfian key with the weight 1/n: %j, %j", (prefixes, keys, ranked) => {
  const drawn = Map.groupBy(keysOf({ prefixes, keys, client: { keys: "zipfian" } }), (key) => key);
  const total = ranked.reduce((sum, _, rank) => sum + 1 / (rank + 1), 0);
  expect([...drawn.keys()].sort()).toEqual(ranked.toSorted());
  for (const [rank, key] of ranked.entries())
    expect(Math.abs(drawn.get(key)!.length / draws - 1 / (rank + 1) / total), key).toBeLessThan(0.015);
});

it("draws uniform keys as it does without a client", () => {
  const mix = { prefixes: ["a", "b"], keys: 5 };
  expect(keysOf({ ...mix, client: { keys: "uniform" } })).toEqual(keysOf(mix));
});
