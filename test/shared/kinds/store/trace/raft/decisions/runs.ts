/** Generated runs of Raft: storms under a load, and elections by hand. */
import { drawFrom } from "../../../../../../../shared/draw.ts";
import type { RecordedEvent } from "../../../../../../../shared/events/event.ts";
import { store } from "../../../../../../../shared/kinds/store/replica/kind.ts";
import { Instructor } from "../../../../../lab/hand/instructor.ts";
import { paperCluster } from "../../../../../lab/hand/raft-demonstrations.ts";
import { simulatedLab } from "../../../../../lab/hand/simulated.ts";
import { simulated, watched, type WatchedRun } from "../../../../../trace/decisions/watched-steps.ts";
import { type Member, membersIn } from "./members.ts";

export type RaftRun = WatchedRun<Member[]>;

export function storm(seed: number): Promise<RaftRun> {
  const draw = drawFrom(seed);
  const reads = draw.one(["index", "index", "lease", "local"]);
  const raft = {
    timers: "fast",
    voters: draw.one([3, 5]),
    batch: draw.one([1, 256]),
    keptEntries: draw.one([8, 2_000]),
    splits: draw.one([[], [], ["k1"]]),
    preVote: reads === "lease" || draw.chance(0.5),
    checkQuorum: draw.chance(0.6),
    reads,
  };
  const yaml = `
name: storm
cluster: { nodes: ${draw.between(3, 5)}, replication: { consistency: strong, raft: ${JSON.stringify(raft)} } }
load: { clients: 5, rate: 40, for: 3s, keys: 2, mix: { put: 4, get: 2, delete: 0.5 } }
storm: { for: 3s, every: 250ms, faults: [kill, pause, isolate, partition, one-way, loss, duplicate, reorder, delay, stop] }
calm: 500ms
`;
  return watched(store, membersIn, () => simulated(yaml, seed));
}

export const byHand = (play: (by: Instructor) => Promise<void>, seed = 1): Promise<RaftRun> =>
  watched(store, membersIn, async (): Promise<readonly RecordedEvent[]> => {
    const by = new Instructor(simulatedLab(seed));
    await play(by);
    return by.events();
  });

/** With Raft as in the paper, somebody writes, starts elections, kills nodes and chooses messages at random. */
export const randomElections = (seed: number): Promise<RaftRun> =>
  byHand(async (by) => {
    const [draw, { lab }] = [drawFrom(seed), by];
    const nodes = draw.one([3, 5]);
    await by.begin({ ...paperCluster, nodes });
    for (let step = 1; step <= 120; step++) {
      const state = await lab.state();
      const { waiting } = state.byHand!;
      const number = draw.between(1, nodes);
      const { id: node, status } = state.nodes[number - 1]!;
      if (waiting.length > 0 && draw.chance(0.8)) {
        const { id, obstacle } = draw.one(waiting);
        const isDelivered = obstacle === null && draw.chance(0.8);
        await lab.call(isDelivered ? "hand.deliver" : draw.one(["hand.drop", "hand.duplicate"] as const), {
          id,
        });
      } else if (status !== "running") await lab.call("node.restart", { node });
      else if (draw.chance(0.5))
        await (draw.chance(0.85) ? by.put(number, `v${step}`, { key: "x" }) : by.get(number, { key: "x" }));
      else await lab.call(draw.chance(0.75) ? "raft.campaign" : "node.kill", { node });
    }
    // The requests that still wait run out of time.
    if (seed % 2 === 0) for (let round = 0; round < 4; round++) await by.pass(20_000);
    await by.deliverAll();
  }, seed);
