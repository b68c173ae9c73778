/** A command has all the needs of its fault. No row has two today, so these tests give one a second need. */
import { afterEach, expect, it, vi } from "vitest";
import { faultTable } from "../../../shared/faults/table.ts";
import type { Feature } from "../../../shared/node/features.ts";
import { DrivenLab } from "../simulation/lab/driven-lab.ts";

afterEach(() => vi.restoreAllMocks());

it.each([
  ["kill", "node.kill"],
  ["stop", "node.stop"],
] as const)("a register refuses %s when it lacks only the second need", async (fault, command) => {
  const row: { readonly needs: readonly Feature[] } = faultTable[fault];
  vi.spyOn(row, "needs", "get").mockReturnValue(["keys", "raft"]);
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3, kind: "register" });
  await expect(lab.call(command, { node: "node-1" })).rejects.toThrow(
    `${command} is not possible: a register has no Raft groups.`,
  );
});
