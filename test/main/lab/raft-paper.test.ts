/** Raft with manual elections on real processes. */
import { expect, it } from "vitest";
import { Instructor } from "../../shared/lab/hand/instructor.ts";
import { paperCluster, raftDemonstrations } from "../../shared/lab/hand/raft-demonstrations.ts";
import { simulatedLab } from "../../shared/lab/hand/simulated.ts";
import { realLab } from "./hand-lab.ts";
import { expectRealRuns } from "./raft-paper.ts";

it.each(Object.keys(raftDemonstrations))("repeats %s from its saved file", async (name) => {
  const by = new Instructor(simulatedLab());
  await raftDemonstrations[name]!(by);
  await expectRealRuns(by, 1);
});

it("resumes without a leader, until an election is started", async () => {
  const lab = await realLab({ pace: "real" });
  await lab.call("cluster.new", { ...paperCluster, nodes: 3, load: 0 });
  expect(await lab.call("raft.leader", {})).toEqual({ leader: { node: "node-1", term: 1 } });
  await lab.call("data.put", { node: "node-1", key: "x", value: "v1" });
  const { name } = (await lab.state()).cluster;
  await lab.call("cluster.new", { nodes: 1, load: 0 });
  await lab.call("cluster.resume", { cluster: name });
  await expect(lab.call("data.get", { node: "node-2", key: "x" })).rejects.toThrow('"Start an election"');
  await lab.call("raft.campaign", { node: "node-1" });
  expect((await lab.call("data.get", { node: "node-2", key: "x" })).values).toMatchObject([{ value: "v1" }]);
  expect(await lab.call("raft.leader", {})).toEqual({ leader: { node: "node-1", term: 2 } });
});
