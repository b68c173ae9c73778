/** The sentence for a command that no node of a joined cluster can carry out. */
import { expect, it } from "vitest";
import { type NodeStanding, obstacleOf } from "../../../../main/lab/joined/obstacles.ts";

const nodes = ["node-1", "node-2"].map((id): NodeStanding => ({
  id,
  standing: { members: [], rights: ["read"], faultsRefusal: `${id} allows no faults.` },
  isAbsent: false,
}));

it("does not blame one node when all refuse faults", () => {
  expect(obstacleOf(nodes, "pause")).toBe("No node accepts faults from this lab. node-1 allows no faults.");
  expect(obstacleOf(nodes, "pause", "node-2")).toBe("node-2 allows no faults.");
});

it("names a reason once that all nodes share", () => {
  expect(obstacleOf(nodes, "write")).toMatch(/^The lab's token lacks the right "write"/);
});
