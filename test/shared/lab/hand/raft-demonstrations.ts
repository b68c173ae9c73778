/** Figure 8 of the Raft paper and a split vote, on five nodes. Each is judged by the nodes' logs. */
import { expect } from "vitest";
import { detailOf } from "../../../../shared/events/typed.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { paperRaft } from "../../../../shared/kinds/store/replication/strong-settings.ts";
import type { Instructor } from "./instructor.ts";

export const paperCluster = { nodes: 5, replication: { consistency: "strong", raft: paperRaft } } as const;

const key = { key: "x" };

/** For each node, such as "leader 3: 1 1=v2 3": its role and term, and the terms and values of its entries. */
export function logsIn(events: readonly RecordedEvent[]): string[] {
  return [1, 2, 3, 4, 5].map((number) => {
    const log: string[] = [];
    let role = "";
    for (const event of events.filter(({ node }) => node === `node-${number}`)) {
      const detail = detailOf(event, "raft-role");
      if (event.name === "raft-role") role = `${detail.role} ${detail.term}`;
      if (event.name !== "raft-append") continue;
      const { index = 0, entries = [] } = detailOf(event, "raft-append");
      const added = entries.map(({ term, text = "" }) => [term, ...text.split(" = ").slice(1)].join("="));
      // The first entry has the index 2.
      log.splice(index - 2, Infinity, ...added);
    }
    return `${role}: ${log.join(" ")}`;
  });
}

/** The values that any node has applied. */
export const appliedIn = (events: readonly RecordedEvent[]): (string | null)[] => [
  ...new Set(events.flatMap((event) => detailOf(event, "raft-apply").values ?? [])),
];

export const expectedLogs = {
  c: [
    "leader 3: 1 1=v2 3",
    "follower 3: 1 1=v2",
    "follower 3: 1 1=v2",
    "follower 3: 1",
    "leader 2: 1 2 2=v3",
  ],
  d: [
    "leader 3: 1 1=v2 3",
    "follower 4: 1 2 2=v3 4",
    "follower 4: 1 2 2=v3 4",
    "follower 4: 1 2 2=v3 4",
    "leader 4: 1 2 2=v3 4",
  ],
  e: [
    "leader 3: 1 1=v2 3",
    "follower 4: 1 1=v2 3",
    "follower 4: 1 1=v2 3",
    "follower 4: 1 1=v2 3",
    "candidate 4: 1 2 2=v3",
  ],
  split: ["leader 1: 1", "candidate 2: 1", "follower 2: 1", "candidate 2: 1", "follower 2: 1"],
};

const campaign = (by: Instructor, node: number) => by.lab.call("raft.campaign", { node: `node-${node}` });
const kill = (by: Instructor, node: number) => by.lab.call("node.kill", { node: `node-${node}` });
const restart = (by: Instructor, node: number) => by.lab.call("node.restart", { node: `node-${node}` });

async function drop(by: Instructor, ...lines: string[]): Promise<void> {
  for (const line of lines) await by.choose("drop", line);
}

/** Parts a to c: v2 is on a majority, and not committed. The paper's terms are higher by one. */
export async function beginFigure8(by: Instructor): Promise<void> {
  await by.begin(paperCluster);
  await by.put(1, "v2", key);
  await by.deliver("entry 1>2");
  await kill(by, 1);
  await drop(by, "entry 1>3", "entry 1>4", "entry 1>5");

  await campaign(by, 5);
  await by.deliver("vote? 5>3", "vote? 5>4", "yes 3>5", "yes 4>5");
  await by.put(5, "v3", key);
  await kill(by, 5);
  await drop(by, "entry 5>2", "entry 5>3", "entry 5>4");

  await restart(by, 1);
  // Nodes 3 and 4 have voted in term 2.
  await campaign(by, 1);
  await by.deliverAll();
  await campaign(by, 1);
  await by.deliver("vote? 1>2", "vote? 1>3", "vote? 1>4", "yes 2>1", "yes 3>1");
  await by.deliver("entry 1>3", "log differs 3>1", "entry 1>3 v2", "stored 3>1");
  const events = await by.events();
  expect([logsIn(events), appliedIn(events)]).toEqual([expectedLogs.c, []]);
}

/** Node 5 returns, and stands twice, because the others have voted in term 3. */
async function replaceLeader(by: Instructor): Promise<readonly RecordedEvent[]> {
  await restart(by, 5);
  await campaign(by, 5);
  await campaign(by, 5);
  await by.deliverAll();
  return by.events();
}

/** Part d: the leader dies, and v2 is overwritten. */
export async function endFigure8WithLoss(by: Instructor): Promise<void> {
  await kill(by, 1);
  await drop(by, "entry 1>2", "entry 1>3", "entry 1>4");
  const events = await replaceLeader(by);
  expect([logsIn(events), appliedIn(events)]).toEqual([expectedLogs.d, ["v3"]]);
}

/** Part e: the leader first commits an entry of its own term, so node 5 cannot win. */
export async function endFigure8WithCommit(by: Instructor): Promise<void> {
  await by.deliverAll();
  await kill(by, 1);
  const events = await replaceLeader(by);
  expect([logsIn(events), appliedIn(events)]).toEqual([expectedLogs.e, ["v2"]]);
}

export const raftDemonstrations: Record<string, (by: Instructor) => Promise<void>> = {
  async "figure 8 of the Raft paper, a to d"(by) {
    await beginFigure8(by);
    await endFigure8WithLoss(by);
  },

  async "figure 8 of the Raft paper, with the ending e"(by) {
    await beginFigure8(by);
    await endFigure8WithCommit(by);
  },

  async "a split vote"(by) {
    await by.begin(paperCluster);
    await kill(by, 1);
    await campaign(by, 2);
    await campaign(by, 4);
    await by.deliver("vote? 2>3", "vote? 4>5");
    await by.deliverAll();
    expect(logsIn(await by.events())).toEqual(expectedLogs.split);
  },
};
