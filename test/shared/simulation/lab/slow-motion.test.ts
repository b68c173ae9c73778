import { describe, expect, it } from "vitest";
import type { CommandParams } from "../../../../shared/contract/contract.ts";
import { type Draw, drawFrom } from "../../../../shared/draw.ts";
import { isReply } from "../../../../shared/trace/clients/requests.ts";
import { storedSession } from "../../improvised/stored.ts";
import { sweepOver, sweepSeeds } from "../../../sweep.ts";
import { DrivenLab } from "./driven-lab.ts";

type Cluster = CommandParams<"cluster.new">;

async function started(cluster: Cluster): Promise<DrivenLab> {
  const lab = new DrivenLab("slow");
  await lab.call("cluster.new", cluster);
  return lab;
}

function optionsFor(draw: Draw, nodes: number, copiesMin: number) {
  const consistency = draw.one(["eventual", "eventual", "causal", "strong"] as const);
  if (consistency === "strong") return { consistency };
  const n = draw.chance(0.7) ? Math.min(3, nodes) : draw.between(copiesMin, nodes);
  return { consistency, n, r: draw.between(1, n), w: draw.between(1, n), sloppy: draw.chance(0.5) };
}

/** Forty clients begin one after the other. Each writes, reads and deletes a key, through any of the first nodes. */
async function failuresOf(
  lab: DrivenLab,
  nodes = lab.state().nodes.length,
  copiesMin = 1,
): Promise<string[]> {
  const draw = drawFrom(nodes);
  const failures: string[] = [];
  let waiting = 0;
  async function client(key: string): Promise<void> {
    let options: object = lab.state().cluster.kind === "register" ? {} : optionsFor(draw, nodes, copiesMin);
    for (const name of ["data.put", "data.get", "data.delete"] as const) {
      const params = { node: `node-${draw.between(1, nodes)}`, key, value: "1", ...options };
      await lab
        .send(name, params)
        .then(({ session }) => (options = { ...options, session }))
        .catch((error: Error) => failures.push(`${name} ${JSON.stringify(params)}: ${error.message}`));
    }
  }
  for (let number = 0; number < 40; number++) {
    waiting += 1;
    void client(`k${number}`).then(() => (waiting -= 1));
    await lab.pass(200);
  }
  await lab.until(() => expect(waiting).toBe(0));
  return failures;
}

const clusters: Cluster[] = [
  { nodes: 1 },
  { nodes: 2, n: 2 },
  { nodes: 5 },
  { nodes: 9, preset: "lan" },
  { nodes: 9, preset: "classroom" },
  { nodes: 16 },
  { nodes: 32 },
  { nodes: 12, replication: { readRepair: "blocking", raft: { electionTimeout: 100, reads: "lease" } } },
  { nodes: 12, replication: { conflicts: { k: "last-write-wins" }, raft: { splits: ["k2"] } } },
  { nodes: 16, kind: "register" },
  { nodes: 5, kind: "register", settings: { requestTimeout: 500 } },
];

describe("a healthy cluster in slow motion", () => {
  it.each(sweepOver(clusters, 3))("answers every request: %j", async (cluster) => {
    expect(await failuresOf(await started(cluster))).toEqual([]);
  });

  it.each(sweepOver([5, 14]))("answers while the pace of %i nodes changes", async (nodes) => {
    const lab = await started({ nodes });
    const failures = failuresOf(lab);
    for (const ms of [2_000, 10, 700, 300, 1_500, 50]) {
      await lab.pass(ms);
      await lab.call("pace.set", { pace: lab.state().pace === "slow" ? "real" : "slow" });
    }
    expect(await failures).toEqual([]);
  });

  it.each(sweepSeeds(4))(
    "keeps its Raft leader and its strong requests through changes of pace: seed %i",
    async (seed) => {
      const [lab, draw] = [new DrivenLab("slow", seed), drawFrom(seed)];
      const nodes = draw.between(3, 14);
      await lab.call("cluster.new", { nodes });
      const failures: unknown[] = [];
      for (let number = 0; number < 70; number++) {
        const write = { node: `node-${draw.between(1, nodes)}`, key: `a${number}`, value: "1" };
        lab
          .send("data.put", { ...write, consistency: draw.one(["strong", "eventual"]) })
          .catch((error) => failures.push(error));
        if (draw.chance(0.12))
          void lab.send("pace.set", { pace: lab.state().pace === "slow" ? "real" : "slow" });
        await lab.pass(200);
      }
      await lab.pass(18_000);
      expect(failures).toEqual([]);
      expect(lab.recorded().findLast(({ name }) => name === "raft-role")?.detail).toMatchObject({ term: 1 });
    },
  );

  // The waits differ, because the timeouts of real speed must have run out since the last heartbeat.
  it.each([0, 400, 800])("keeps its Raft leader when real speed returns after %i ms more", async (ms) => {
    const lab = await started({ nodes: 3 });
    await lab.call("data.put", { node: "node-2", key: "k", value: "1", consistency: "strong" });
    await lab.pass(10_000 + ms);
    const before = lab.recorded().length;
    await lab.call("pace.set", { pace: "real" });
    await lab.pass(2_000);
    // Each node records its role once more, with the new timers.
    const roles = lab
      .recorded()
      .slice(before)
      .filter(({ name }) => name === "raft-role")
      .map(({ detail }) => `${detail!["role"] as string} ${detail!["term"] as number}`);
    expect(roles.toSorted()).toEqual(["follower 1", "follower 1", "leader 1"]);
  });

  it.each([1, 2, 3])(
    "finishes strong writes when the pace changes while the Raft group forms: %i",
    async (number) => {
      const { lab, actions } = await storedSession(`change-of-pace-${number}`);
      await lab.pass(10_000);
      const writes = actions.filter(({ name }) => name === "data.put");
      expect(writes.map(({ answer, error }) => error ?? answer !== undefined)).toEqual([true, true]);
      const change = actions.find(({ name }) => name === "pace.set")!;
      expect(lab.recorded().findIndex(isReply), "the first write is still pending").toBeGreaterThan(
        change.after,
      );
    },
  );

  it.each(sweepOver([5, 12]))("answers while %i nodes gain one and lose two", async (nodes) => {
    const lab = await started({ nodes });
    for (const change of [
      () => lab.call("node.add", {}),
      () => lab.call("node.stop", { node: `node-${nodes}` }),
      () => lab.call("node.remove", { node: `node-${nodes - 1}` }),
    ]) {
      // At any pace, a node that is leaving coordinates nothing, so each key needs a second owner.
      const [failures] = await Promise.all([failuresOf(lab, nodes - 2, 2), change()]);
      expect(failures).toEqual([]);
    }
    expect(lab.notices).toEqual([]);
  });
});
