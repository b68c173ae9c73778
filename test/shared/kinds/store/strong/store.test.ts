import { describe, expect, it } from "vitest";
import { asNodeId } from "../../../../../shared/ids.ts";
import { slowMembership } from "../../../../../shared/kinds/store/membership/presets.ts";
import { keptOnRebuild } from "../../../../../shared/kinds/store/replica/durable.ts";
import { Tables } from "../../../../../shared/node/tables/tables.ts";
import { refusal, StrongCluster, strongPut } from "./cluster.ts";

const three = ["node-1", "node-2", "node-3"];
const saying = (text: string) => ({ error: { message: expect.stringContaining(text) } });
const voters = (...nodes: string[]) => ({ kind: "voters", group: 0, nodes: nodes.map(asNodeId) }) as const;

function loseDisk(cluster: StrongCluster, node: string) {
  cluster.kill(node);
  cluster.wipe(node);
  cluster.restart(node);
}

describe("founding", () => {
  it("waits for the first strong request, at any node", () => {
    const cluster = new StrongCluster(3);
    cluster.run(2_000);
    expect([cluster.seen("RAFT_HELLO"), cluster.saved("node-1", "raft", "state")]).toEqual([[], []]);
    expect(cluster.put("node-3", "k", "v").ok).toBe(true);
    expect(cluster.voters("node-2")).toEqual(three);
  });

  it("happens by itself when Raft is configured, and spreads the leaders", () => {
    const cluster = new StrongCluster(3, { splits: ["p", "h"] });
    cluster.run(1_500);
    expect(three.map((node, group) => cluster.raft(node, group).role)).toEqual([
      "leader",
      "leader",
      "leader",
    ]);
    expect(["a", "h", "z"].map((key) => cluster.put("node-1", key, key))).toMatchObject(
      [0, 1, 2].map((group) => ({ result: { raft: { group } } })),
    );
    cluster.run(500);
    for (const node of three) cluster.restart(node);
    expect(["a", "h", "z"].map((key) => cluster.get("node-2", key))).toEqual(["a", "h", "z"]);
  });

  it("asks once in each round trip of slow motion", () => {
    const cluster = new StrongCluster(2);
    cluster.input("node-1", {
      kind: "command",
      command: { kind: "retime", membership: slowMembership, rarity: 1, roundTrip: 1_600 },
    });
    cluster.lose("RAFT_HELLO", "node-1");
    cluster.request("node-1", strongPut("k", "v"));
    cluster.run(1_600);
    expect(cluster.seen("RAFT_HELLO").filter((node) => node === "node-1")).toHaveLength(1);
  });

  it("names the node that it waits for, and goes on when that is taken out", () => {
    const cluster = new StrongCluster(3);
    cluster.kill("node-1");
    expect(cluster.put("node-3", "k", "v")).toMatchObject(saying("none from node-1."));
    cluster.evict("node-2", "node-1");
    cluster.run(2_000);
    expect(cluster.put("node-3", "k", "v").ok).toBe(true);
  });

  it("does not happen again on a node that lost its disk and has no seed", () => {
    const cluster = StrongCluster.founded(3);
    cluster.kill("node-1");
    cluster.wipe("node-1");
    cluster.isolate("node-1");
    cluster.start("node-1");
    expect(cluster.put("node-1", "k", "v")).toMatchObject(saying("They need 2 nodes"));
    cluster.heal();
    cluster.run(3_000);
    expect(cluster.get("node-1", "k")).toBe("1");
  });

  it("waits for silent seeds however long it takes", () => {
    const cluster = StrongCluster.founded(5);
    const five = cluster.up;
    for (const node of five) cluster.kill(node);
    for (const node of ["node-1", "node-2"]) cluster.wipe(node);
    // The founder itself misses nobody.
    cluster.start("node-1", ["node-2"]);
    cluster.start("node-2", five);
    cluster.run(35_000);
    for (const node of cluster.up)
      expect(cluster.put(node, "k", "2")).toMatchObject(
        saying("node-2 has no response from its seeds node-3:1, node-4:1 and node-5:1"),
      );
    for (const node of five.slice(2)) cluster.start(node, five);
    cluster.run(5_000);
    expect(five.map((node) => cluster.get(node, "k"))).toEqual(five.map(() => "1"));
  });

  it("says that it waits for a seed, and goes on when the node is started without it", () => {
    const cluster = new StrongCluster(1, { voters: 3 });
    cluster.start("node-2", ["node-1", "gone"]);
    cluster.run(3_000);
    for (const node of cluster.up)
      expect(cluster.replica(node).waitsFor).toContainEqual(
        expect.stringMatching(/not formed.* its seed gone:1.* restart node-2 without that --seed-node/),
      );
    cluster.restart("node-2");
    cluster.run(2_000);
    expect(cluster.put("node-2", "k", "v").ok).toBe(true);
    expect(cluster.up.flatMap((node) => cluster.replica(node).waitsFor)).toEqual([]);
  });

  it("in two clusters that meet later stops strong requests until an operator chooses", () => {
    const cluster = new StrongCluster(1, {}, 1);
    cluster.start("other");
    for (const node of ["node-1", "other"]) cluster.put(node, node, "v");
    cluster.input("other", { kind: "command", command: { kind: "join", addresses: ["node-1:1"] } });
    cluster.run(2_000);
    for (const node of cluster.up)
      expect(cluster.put(node, "k", "v")).toMatchObject(saying("formed separately"));
    cluster.order("other", { kind: "recover" });
    cluster.run(1_000);
    expect([cluster.get("node-1", "other"), cluster.get("node-1", "node-1")]).toEqual(["v", null]);
    expect(cluster.saved("node-1", "strong", "keys")).toEqual(["other"]);
  });
});

describe("members", () => {
  it("follow the ring: a newcomer learns, and votes when a voter is taken out", () => {
    const cluster = StrongCluster.founded(3, { voters: 3 });
    cluster.start("node-4", ["node-1"]);
    cluster.kill("node-2");
    cluster.run(3_000);
    expect([cluster.get("node-4", "k"), cluster.voters("node-4")]).toEqual(["1", three]);
    cluster.evict("node-1", "node-2");
    cluster.run(4_000);
    expect(cluster.voters("node-4")).toEqual(["node-1", "node-3", "node-4"]);
  });

  it("do not shrink to the last node when a cluster is stopped node by node", () => {
    const cluster = StrongCluster.founded(3);
    for (const node of three) {
      cluster.leave(node);
      cluster.run(2_000);
    }
    cluster.start("node-1");
    cluster.start("node-2", ["node-1"]);
    cluster.run(2_000);
    expect(cluster.get("node-1", "k")).toBe("1");
  });

  it("have a new leader before the old one has stopped", () => {
    const cluster = StrongCluster.founded(3);
    cluster.leave("node-1");
    cluster.run(20);
    expect(cluster.raft("node-3")).toMatchObject({ term: 2, leader: expect.stringMatching(/^node-[23]/) });
  });

  it("stay as an operator pinned them, also through a lost disk, until they are released", () => {
    const cluster = StrongCluster.founded(4);
    expect(cluster.order("node-4", voters("node-2", "node-3", "node-4")).ok).toBe(true);
    loseDisk(cluster, "node-3");
    cluster.run(3_000);
    expect(cluster.voters("node-1")).toEqual(["node-2", "node-3", "node-4"]);
    expect(cluster.raft("node-1").log.configuration.voters).toContain(cluster.raft("node-3").self);
    cluster.order("node-1", { kind: "voters", group: 0, nodes: null });
    cluster.run(500);
    expect(cluster.voters("node-1")).toHaveLength(4);
  });

  it("are changed by the successor of a leader that loses its vote", () => {
    const cluster = StrongCluster.founded(3);
    const { term } = cluster.raft("node-1");
    expect(cluster.order("node-1", voters("node-2", "node-3")).ok).toBe(true);
    const { log } = cluster.raft("node-1");
    const joint = log
      .between(log.base.index, log.lastIndex)
      .findLast((entry) => entry.configuration?.outgoing.length);
    expect(joint?.term).toBe(term + 1);
  });

  it("are not changed to voters without a quorum, and a dead voter is not made the leader", () => {
    const cluster = StrongCluster.founded(3);
    cluster.kill("node-3");
    cluster.run(600);
    expect(cluster.order("node-2", voters("node-1", "node-3"))).toMatchObject(
      saying("no recent answer from node-3. Nothing was changed."),
    );
    expect(cluster.order("node-2", { kind: "transfer", group: 0, to: asNodeId("node-3") })).toMatchObject(
      refusal("refused"),
    );
    expect(cluster.voters("node-1")).toEqual(three);
  });
});

describe("a node that has forgotten", () => {
  it.each(["lost", "damaged"])(
    "gives no vote to a node without an acknowledged write when its disk was %s",
    (how) => {
      const cluster = StrongCluster.founded(3);
      const tables = new Tables();
      tables.applyAll({ mutations: [...cluster.machine("node-2").disk.tables!] });
      cluster.isolate("node-3");
      cluster.put("node-1", "k", "2");
      for (const node of ["node-1", "node-2"]) cluster.kill(node);
      const machine = cluster.machine("node-2");
      if (how === "lost") cluster.wipe("node-2");
      else machine.disk = { ...machine.disk, tables: [...keptOnRebuild(tables)] };
      cluster.restart("node-2");
      cluster.heal();
      cluster.run(2_000);
      expect(cluster.get("node-3", "k")).toBe("quorum_not_met");
      cluster.restart("node-1");
      cluster.run(2_000);
      expect(three.map((node) => cluster.get(node, "k"))).toEqual(["2", "2", "2"]);
    },
  );

  it("finds out without a leader that its disk is an old copy, and elects nobody who lacks a write", () => {
    const cluster = StrongCluster.founded(3);
    const { disk } = cluster.machine("node-2");
    for (let start = 0; start < 2; start++) {
      cluster.restart("node-2");
      cluster.run(500);
    }
    cluster.isolate("node-3");
    expect(cluster.put("node-1", "k", "2").ok).toBe(true);
    for (const node of ["node-1", "node-2"]) cluster.kill(node);
    cluster.machine("node-2").disk = disk;
    cluster.heal();
    cluster.restart("node-2");
    cluster.run(2_000);
    expect(cluster.get("node-3", "k")).toBe("quorum_not_met");
    expect(cluster.seen("raft-amnesia")).toEqual(["node-2"]);
    cluster.restart("node-1");
    cluster.run(2_000);
    expect(cluster.get("node-2", "k")).toBe("2");
  });

  it("becomes a new member when it returns with an old copy of its disk", () => {
    const cluster = StrongCluster.founded(3);
    const { disk } = cluster.machine("node-3");
    const before = cluster.raft("node-3").self;
    cluster.put("node-3", "k", "2");
    cluster.kill("node-3");
    cluster.machine("node-3").disk = disk;
    cluster.restart("node-3");
    expect(cluster.get("node-3", "k")).toBe("2");
    cluster.run(1_500);
    expect(cluster.seen("raft-amnesia")).toEqual(["node-3"]);
    expect(cluster.raft("node-1").log.configuration.voters).not.toContain(before);
    expect(cluster.voters("node-1")).toEqual(three);
  });
});

it("recovers from the loss of a majority only on an operator's order, with the end of the log", () => {
  const cluster = StrongCluster.founded(3);
  expect(cluster.order("node-3", { kind: "recover" })).toMatchObject(refusal("refused"));
  cluster.put("node-1", "k", "2");
  for (const node of ["node-1", "node-2"]) loseDisk(cluster, node);
  cluster.run(3_000);
  expect(three.map((node) => cluster.get(node, "k"))).toEqual(Array(3).fill("quorum_not_met"));
  expect(cluster.order("node-1", { kind: "recover" })).toMatchObject(saying("has no data"));
  expect(cluster.order("node-3", { kind: "recover" }).ok).toBe(true);
  cluster.restart("node-3");
  cluster.run(2_000);
  expect([cluster.get("node-1", "k"), cluster.voters("node-2")]).toEqual(["2", three]);
});

describe("a planned stop", () => {
  it("leaves each acknowledged write in the tables, where a backup finds it", () => {
    const cluster = new StrongCluster(1, {}, 1);
    const saved = () => cluster.saved("node-1", "strong", "keys");
    cluster.put("node-1", "last", "v");
    expect(saved()).toEqual([]);
    cluster.input("node-1", { kind: "command", command: { kind: "drain" } });
    cluster.run(10);
    expect(saved()).toEqual(["last"]);
  });

  it("also saves a write that was under way", () => {
    const cluster = StrongCluster.founded(3);
    const request = cluster.request("node-1", strongPut("last", "v"));
    for (const node of three) cluster.input(node, { kind: "command", command: { kind: "drain" } });
    expect(cluster.outcome(request).ok).toBe(true);
    cluster.run(1);
    expect(cluster.saved("node-1", "strong", "keys")).toContain("last");
  });
});
