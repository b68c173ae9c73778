import { expect, it } from "vitest";
import { programNodes, type TopologyName, topologyNames } from "../../../../shared/kinds/program/settings.ts";
import { topologyOf } from "../../../../shared/kinds/program/topology.ts";

const drawn = (name: TopologyName, count: number) =>
  Object.values(topologyOf(name, programNodes(count)))
    .map((neighbours) => neighbours.join("").replaceAll("n", ""))
    .join(" ");

it.each<[TopologyName, number, string]>([
  ["grid", 5, "13 024 1 04 13"],
  ["grid", 9, "13 024 15 046 1357 248 37 468 57"],
  ["line", 4, "1 02 13 2"],
  ["total", 3, "12 02 01"],
  ["tree", 6, "12 034 05 1 1 2"],
  ["tree2", 6, "12 034 05 1 1 2"],
  ["tree3", 6, "123 045 0 0 1 1"],
  ["tree4", 6, "1234 05 0 0 0 1"],
])("%s of %i nodes has the neighbours %s", (name, count, neighbours) => {
  expect(drawn(name, count)).toBe(neighbours);
});

it.each(topologyNames)("%s connects all nodes, and no node to itself", (name) => {
  for (let count = 1; count <= 26; count++) {
    const topology = topologyOf(name, programNodes(count));
    const reached = new Set(["n0"]);
    for (const node of reached) {
      expect(topology[node]).not.toContain(node);
      for (const neighbour of topology[node]!) reached.add(neighbour);
    }
    expect(reached.size).toBe(count);
  }
});
