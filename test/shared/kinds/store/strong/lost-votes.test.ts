/** What nodes and requests advise when voters have lost their logs. */
import { expect, it } from "vitest";
import { StrongCluster } from "./cluster.ts";

const three = ["node-1", "node-2", "node-3"];
const recovery = "POST /api/v1/raft/recover";

function lose(cluster: StrongCluster, nodes: readonly string[]): void {
  for (const node of nodes) {
    cluster.kill(node);
    const machine = cluster.machine(node);
    const tables = [...machine.disk.tables!].filter(
      ({ module, key }) => module !== "raft" || key !== "member",
    );
    machine.disk = { ...machine.disk, tables };
  }
  for (const node of nodes) cluster.start(node, three);
  cluster.run(5_000);
}

it.each([2, 3])("each node and each request names the recovery when %i of 3 votes are lost", (count) => {
  const cluster = StrongCluster.founded(3);
  lose(cluster, three.slice(-count));
  for (const node of three) {
    const refusal = JSON.stringify(cluster.put(node, "k", "2"));
    expect(refusal).toContain(recovery);
    expect(refusal).not.toContain("electionTimeout");
    expect(cluster.replica(node).waitsFor).toEqual([expect.stringContaining(recovery)]);
  }
  expect(cluster.order("node-2", { kind: "recover" }).ok).toBe(true);
  cluster.run(2_000);
  expect(three.map((node) => cluster.get(node, "k"))).toEqual(["1", "1", "1"]);
});

it("a request advises no recovery while a majority may still have its votes", () => {
  const cluster = StrongCluster.founded(3);
  cluster.kill("node-2");
  lose(cluster, ["node-3"]);
  expect(JSON.stringify(cluster.put("node-1", "k", "2"))).toMatch(/reaches no leader(?!.*recover)/);
});
