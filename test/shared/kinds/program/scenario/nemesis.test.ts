/** The storms of programs, over many seeds. */
import { expect, it } from "vitest";
import { planPartition } from "../../../../../shared/lab/network/partition.ts";
import { planOf } from "../../../../../shared/scenario/plan.ts";
import type { Plan } from "../../../../../shared/scenario/schema.ts";
import { scenarioOf } from "./scenarios.ts";

function stormsOf(nodes: number, storm: string): Plan["faults"][] {
  const scenario = scenarioOf("echo", nodes, `storm: { ${storm} }`);
  return Array.from({ length: 200 }, (_, seed) => planOf(scenario, seed).faults);
}

const partitionsIn = (faults: Plan["faults"]) =>
  faults.flatMap(({ do: action }) => (action.name === "partition" ? action.value : []));

it.each([1, 5, 10, 20, 30])("a storm of %i s has a true split that lasts long enough", (seconds) => {
  for (const [first, next] of stormsOf(5, `for: ${seconds}s, every: 10s, faults: [partition]`)) {
    expect(partitionsIn([first!])).toEqual([{ groups: [expect.anything(), expect.anything()] }]);
    expect((next?.at ?? seconds * 1_000) - first!.at).toBeGreaterThanOrEqual(Math.min(5_000, seconds * 250));
  }
});

it("faults and healing alternate, with the mean that every says", () => {
  const storms = stormsOf(3, "for: 100s, every: 1s, faults: [partition]");
  for (const faults of storms)
    expect(faults.map((fault) => fault.do.name).join()).toMatch(/^partition(,heal,partition)*(,heal)?$/);
  expect(storms.flat().length / storms.length).toBeCloseTo(99, -0.5);
  expect(new Set(storms.map((faults) => JSON.stringify(faults))).size).toBe(storms.length);
});

it("each wanted kind happens within a short storm, and none of them twice to the same node at once", () => {
  const all = "for: 5s, every: 10s, faults: [partition, isolate, one-way, pause, kill]";
  for (const faults of stormsOf(5, all)) {
    const names = faults.map((fault) => fault.do.name);
    expect(names).toEqual(expect.arrayContaining(["partition", "isolate", "link", "pause", "kill"]));
    expect(faults.at(-1)!.at).toBeLessThan(5_000);
    const away = new Set<string>();
    for (const { do: action } of faults) {
      if (action.name === "resume") expect(away.delete(action.value)).toBe(true);
      if (action.name === "restart") expect(away.delete(action.value.node)).toBe(true);
      if (action.name !== "pause" && action.name !== "kill") continue;
      expect(away).not.toContain(action.value);
      expect(away.add(action.value).size).toBeLessThanOrEqual(2);
    }
  }
});

it("partitions have four shapes", () => {
  const partitions = stormsOf(10, "for: 20s, every: 1s, faults: [partition]").flatMap(partitionsIn);
  const shapes = partitions.map(({ groups, partial }) => (partial ? "ring" : groups[0]!.length));
  expect(new Set(shapes)).toEqual(new Set([1, 3, 4, "ring"]));
});

it.each([2, 3, 4, 5, 6, 7, 25])(
  "each partition of %i nodes cuts links; in a ring each sees a majority",
  (count) => {
    const { nodes } = scenarioOf("echo", count).cluster;
    const partitions = stormsOf(count, "for: 8s, every: 1s, faults: [partition]")
      .slice(0, 10)
      .flatMap(partitionsIn);
    for (const { groups, partial } of partitions) {
      const { cut } = planPartition(nodes, { kind: "custom", groups });
      const seen = nodes.map((node) => count - cut.filter((link) => link.endsWith(`>${node}`)).length);
      expect(Math.max(...seen)).toBeLessThan(count);
      if (partial) expect(Math.min(...seen)).toBeGreaterThan(count / 2);
    }
  },
);
