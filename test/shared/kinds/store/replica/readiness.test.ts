import { describe, expect, it } from "vitest";
import { asKey, asNodeId } from "../../../../../shared/ids.ts";
import { StrongCluster } from "../strong/cluster.ts";
import { Cluster } from "./cluster.ts";

const three = ["node-1", "node-2", "node-3"];
const reasons = (cluster: Cluster, node: string): string =>
  cluster
    .replica(node)
    .obstacles.map(({ reason, detail }) => `${reason} ${detail}`)
    .join("\n");
const isReady = (cluster: Cluster, node: string): boolean => reasons(cluster, node) === "";
const untilReady = (cluster: Cluster, ...nodes: string[]): void =>
  cluster.runUntil(() => nodes.every((node) => isReady(cluster, node)), 20_000);

function staysNotReady(cluster: Cluster, node: string, ms: number): void {
  expect(() => cluster.runUntil(() => isReady(cluster, node), ms)).toThrow("not reached");
}

function replaceDisk(cluster: StrongCluster, node: string): void {
  cluster.kill(node);
  cluster.wipe(node);
  cluster.restart(node);
}

describe("a start", () => {
  it("of a single node is ready at once, also when it is its own seed", () => {
    for (const seeds of [[], ["node-1"]]) {
      const cluster = new Cluster();
      cluster.start("node-1", seeds);
      expect(reasons(cluster, "node-1")).toBe("");
    }
  });

  it("of a whole cluster becomes ready, the first time and after a power cut", () => {
    const cluster = new StrongCluster(0, { splits: ["m"] });
    for (const node of three) cluster.start(node, three);
    untilReady(cluster, ...three);
    expect(cluster.voters("node-3")).toEqual(three);
    for (const node of three) cluster.kill(node);
    cluster.run(1);
    cluster.start("node-2", three);
    staysNotReady(cluster, "node-2", 3_000);
    expect(reasons(cluster, "node-2")).toContain("Start node-1 and node-3");
    cluster.start("node-1", three);
    untilReady(cluster, "node-1", "node-2");
  });

  it("is not ready while its seed is silent, even when it serves alone", () => {
    const cluster = new Cluster();
    cluster.start("node-2", ["node-1"]);
    staysNotReady(cluster, "node-2", 31_000);
    expect(reasons(cluster, "node-2")).toContain("Check that nodes run at node-1:1");
  });

  it("is not ready when two empty nodes of five have found only each other", () => {
    const cluster = new Cluster();
    const five = [...three, "node-4", "node-5"];
    for (const node of ["node-4", "node-5"]) cluster.start(node, five);
    staysNotReady(cluster, "node-4", 3_000);
    expect(reasons(cluster, "node-4")).toContain("has not found its cluster");
  });

  it("is not ready while one living node does not reach it", () => {
    const cluster = new StrongCluster(3);
    cluster.cut("node-2", "node-3");
    cluster.restart("node-3");
    staysNotReady(cluster, "node-3", 3_000);
    expect(reasons(cluster, "node-3")).toContain("Nothing has come from node-2.");
    cluster.heal();
    untilReady(cluster, "node-3");
  });
});

describe("a node that has restarted, and that only one other node reaches yet", () => {
  const keys = Array.from({ length: 24 }, (_, index) => asKey(`key-${index}`));

  it.each(["put", "get"] as const)("lets no forwarded %s fail", (op) => {
    const cluster = new StrongCluster(4);
    for (const from of ["node-3", "node-4"]) cluster.cut(from, "node-1");
    cluster.restart("node-1");
    cluster.run(300);
    const asked = keys.map((key) =>
      cluster.request("node-2", { op, key, ...(op === "put" && { value: "v" }) }),
    );
    cluster.runUntil(() => asked.every((id) => cluster.outcomes.has(id)), 10_000);
    expect(asked.map((id) => cluster.outcomes.get(id)!).filter(({ ok }) => !ok)).toEqual([]);
  });
});

describe("a node on an empty disk", () => {
  it("is not ready before it has its keys", () => {
    const cluster = new StrongCluster(3);
    cluster.ask("node-1", { op: "put", key: asKey("k"), value: "v" });
    cluster.lose("HANDOVER", "node-3");
    replaceDisk(cluster, "node-3");
    staysNotReady(cluster, "node-3", 2_000);
    expect(reasons(cluster, "node-3")).toContain("does not have its keys");
    cluster.lose();
    untilReady(cluster, "node-3");
    expect(cluster.values(asKey("k"))["node-3"]).toEqual(["v"]);
  });

  it.each([
    ["RAFT_HELLO", "is not a member of the Raft groups"],
    ["SNAPSHOT", "does not have the log of Raft group 0"],
  ])("is not ready while no %s arrives", (kind, words) => {
    const cluster = StrongCluster.founded(3);
    cluster.lose(kind, "node-3");
    replaceDisk(cluster, "node-3");
    staysNotReady(cluster, "node-3", 2_000);
    expect(reasons(cluster, "node-3")).toContain(words);
    cluster.lose();
    untilReady(cluster, "node-3");
  });

  it.each([
    { nodes: 3, raft: undefined, leaves: false },
    { nodes: 3, raft: undefined, leaves: true },
    { nodes: 5, raft: { voters: 3, splits: ["m"] }, leaves: false },
  ])("may be followed by the next at the very moment at which it is ready: %j", ({ nodes, raft, leaves }) => {
    const cluster = StrongCluster.founded(nodes, raft);
    cluster.ask("node-1", { op: "put", key: asKey("e"), value: "v" });
    for (const node of cluster.up) {
      if (leaves) cluster.leave(node);
      if (leaves) cluster.runUntil(() => !cluster.up.includes(node), 10_000);
      replaceDisk(cluster, node);
      untilReady(cluster, node);
    }
    cluster.run(2_000);
    expect(cluster.get("node-1", "k")).toBe("1");
    expect(cluster.put("node-1", "z", "2").ok).toBe(true);
    expect(Object.values(cluster.values(asKey("e"))).flat()).toEqual(["v", "v", "v"]);
  });

  it("that took itself for a single node is not ready any more when the others find it", () => {
    const cluster = StrongCluster.founded(3);
    cluster.kill("node-1");
    cluster.wipe("node-1");
    cluster.lose("SNAPSHOT", "node-1");
    cluster.start("node-1");
    cluster.run(3_000);
    expect(reasons(cluster, "node-1")).toContain("Raft group 0");
  });
});

it("a node on an old copy of its disk is not ready before it is refilled", () => {
  const cluster = StrongCluster.founded(3);
  const machine = cluster.machines.get(asNodeId("node-3"))!;
  const old = machine.disk;
  cluster.restart("node-3");
  cluster.run(1_000);
  cluster.ask("node-1", { op: "put", key: asKey("e"), value: "v" });
  cluster.kill("node-3");
  machine.disk = old;
  cluster.restart("node-3");
  untilReady(cluster, "node-3");
  expect(cluster.values(asKey("e"))["node-3"]).toEqual(["v"]);
});

function warningAtStop(cluster: StrongCluster, node: string): string | null {
  const replica = cluster.replica(node);
  cluster.input(node, { kind: "leave" });
  cluster.runUntil(() => replica.hasLeft, 60_000);
  return replica.leave!.end!.voteWarning;
}

describe("a ready node", () => {
  it("stays ready without a quorum, and knows that its disk is needed", () => {
    const cluster = StrongCluster.founded(3);
    cluster.kill("node-2");
    cluster.kill("node-3");
    expect(() => cluster.runUntil(() => !isReady(cluster, "node-1"), 5_000)).toThrow("not reached");
    expect(warningAtStop(cluster, "node-1")).toContain("without the vote of node-1.");
  });

  it("knows that its disk is needed while another node has not got its vote back", () => {
    const cluster = StrongCluster.founded(3);
    cluster.lose("SNAPSHOT", "node-3");
    replaceDisk(cluster, "node-3");
    cluster.run(2_000);
    expect(warningAtStop(cluster, "node-2")).toContain("without the vote of node-2.");
  });

  it("is not ready from the moment at which it begins to leave", () => {
    const cluster = StrongCluster.founded(4);
    cluster.leave("node-4");
    expect(reasons(cluster, "node-4")).toContain("is leaving");
  });
});
