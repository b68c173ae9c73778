/** The steps of a generated session: one for each command of the lab that changes a cluster of the store. */
import type { CommandName, CommandParams, CommandResults } from "../../../../shared/contract/contract.ts";
import { LabError } from "../../../../shared/contract/errors.ts";
import type { NodeStatus } from "../../../../shared/contract/state.ts";
import type { Draw } from "../../../../shared/draw.ts";
import { keptApartName } from "../../../../shared/text/shown-words.ts";

/** A lab, simulated or real. */
export interface Driver {
  readonly call: <Name extends CommandName>(
    name: Name,
    params: CommandParams<Name>,
  ) => Promise<CommandResults[Name]>;
  readonly nodes: () => Promise<readonly { readonly id: string; readonly status: NodeStatus }[]>;
}

interface Turn extends Driver {
  readonly draw: Draw;
  /** It runs, unless none does. */
  readonly node: string;
  readonly other: string;
}

type Step = readonly [weight: number, act: (turn: Turn) => Promise<unknown>];

export const clusterFor = (draw: Draw, nodesMax: number): CommandParams<"cluster.new"> => ({
  nodes: draw.between(3, nodesMax),
  replication: {
    autoCleanup: draw.chance(0.6),
    tombstones: draw.chance(0.9),
    conflicts: { clock: "last-write-wins" },
    ...(draw.chance(0.3) && { antiEntropyInterval: 0 }),
    ...(draw.chance(0.3) && { hintLifetime: 3_000, tombstoneLifetime: 8_000 }),
  },
});

function asked({ draw, node }: Turn) {
  const key = draw.one(["cart", "cart", "basket", "seat", "user:7", "clock", "lock"]);
  return key === "lock" ? { node, key, consistency: "strong" as const } : { node, key };
}

function written(turn: Turn) {
  const [{ draw }, request] = [turn, asked(turn)];
  if (request.consistency) return request;
  return { ...request, w: draw.one([1, 2, 2]), ...(draw.chance(0.4) && { context: {} }) };
}

const put = (turn: Turn) =>
  turn.call("data.put", { ...written(turn), value: `v${turn.draw.between(1, 999_999)}` });

async function oneThatIs({ nodes, draw, node }: Turn, ...statuses: NodeStatus[]): Promise<string> {
  const fitting = (await nodes()).filter(({ status }) => statuses.includes(status));
  return fitting.length === 0 ? node : draw.one(fitting).id;
}

async function restoreSnapshot(turn: Turn) {
  const { id } = await turn.call("snapshot.take", {});
  await put(turn);
  await turn.call("snapshot.restore", { id });
}

async function putOldDiskBack(turn: Turn) {
  const { call, node } = turn;
  const { label } = await call("disk.copy", { node });
  await put(turn);
  await call("node.kill", { node });
  await call("disk.putBack", { node, label });
  await call("node.restart", { node });
}

async function damageRecord({ call, node, draw }: Turn) {
  await call("node.kill", { node });
  const { file } = (await call("node.storage", { node })).log.segments.at(-1)!;
  const { offset } = draw.one((await call("node.records", { node, file, limit: 1_000 })).records);
  await call("disk.damage", { node, damage: { kind: "record", file, offset } });
  await call("node.restart", { node });
}

async function resumeCluster({ call }: Turn) {
  const [running] = (await call("cluster.list", {})).clusters.filter(({ isRunning }) => isRunning);
  await call("cluster.new", { nodes: 1 });
  await call("cluster.resume", { cluster: running!.name });
}

/** Writes by hand, makes a choice, and lets a fault strike what still waits. The mode ends, so that later steps can. */
const byHand = (act: (turn: Turn, id: number) => Promise<unknown>): Step => [
  2,
  async (turn) => {
    const { call, draw, node } = turn;
    await call("hand.set", { on: true });
    const writes = Promise.allSettled([put(turn), put({ ...turn, node: turn.other })]);
    try {
      const { waiting } = await call("hand.passTime", { ms: 20 });
      if (draw.chance(0.2)) await call("node.kill", { node });
      if (draw.chance(0.2)) await call("partition.make", { kind: "isolate", node });
      await act(turn, draw.shuffled(waiting)[0]?.id ?? 0);
    } finally {
      await call("hand.set", { on: false });
    }
    for (const write of await writes) if (write.status === "rejected") throw write.reason;
  },
];

export const steps = {
  "data.put": [30, put],
  "data.get": [6, (turn) => turn.call("data.get", asked(turn))],
  "data.delete": [7, (turn) => turn.call("data.delete", written(turn))],
  "node.kill": [4, ({ call, node }) => call("node.kill", { node })],
  "node.pause": [1, ({ call, node }) => call("node.pause", { node })],
  "node.resume": [3, async (turn) => turn.call("node.resume", { node: await oneThatIs(turn, "paused") })],
  "node.stop": [2, ({ call, node }) => call("node.stop", { node })],
  "node.restart": [
    12,
    async (turn) =>
      turn.call("node.restart", {
        node: await oneThatIs(turn, "killed", "stopped", "failed"),
        clock: turn.draw.chance(0.15) ? "lose" : "keep",
      }),
  ],
  "node.add": [4, ({ call }) => call("node.add", {})],
  "node.remove": [
    3,
    async ({ call, nodes, other }) => (await nodes()).length > 3 && call("node.remove", { node: other }),
  ],
  "node.wipe": [3, ({ call, node }) => call("node.kill", { node }).then(() => call("node.wipe", { node }))],
  "node.clock": [
    2,
    ({ call, node, draw }) => call("node.clock", { node, offset: draw.one([-60_000, 0, 5_000, 3_600_000]) }),
  ],
  "disk.fault": [
    3,
    ({ call, node, draw }) =>
      call("disk.fault", {
        node,
        fault: draw.one([
          { kind: "power-cut" },
          { kind: "power-cut" },
          { kind: "slow", ms: 50 },
          { kind: "fail", operation: draw.one(["write", "sync"]), nth: 1, lasts: "once" },
        ]),
      }),
  ],
  "disk.damage": [2, damageRecord],
  "disk.putBack": [3, putOldDiskBack],
  "snapshot.restore": [3, restoreSnapshot],
  "snapshot.cancel": [1, (turn) => restoreSnapshot(turn).then(() => turn.call("snapshot.cancel", {}))],
  "cluster.resume": [4, resumeCluster],
  "link.set": [
    1,
    ({ call, node, other }) => call("link.set", { from: node, to: other, settings: { loss: 0.5 } }),
  ],
  "links.set": [
    1,
    ({ call, node, other }) =>
      call("links.set", { links: [{ from: node, to: other }], settings: { duplicate: 0.8, reorder: 0.8 } }),
  ],
  "partition.make": [
    4,
    ({ call, node, draw }) =>
      call("partition.make", { kind: draw.one(["isolate", "bridge", "one-way"]), node }),
  ],
  "partition.heal": [7, ({ call }) => call("partition.heal", { all: true })],
  "merkle.compare": [2, ({ call, node, other }) => call("merkle.compare", { from: node, to: other })],
  "merkle.differ": [0.5, ({ call, node, other }) => call("merkle.differ", { from: node, to: other })],
  "rule.end": [0.5, ({ call }) => call("rule.end", { name: keptApartName })],
  "load.set": [
    1,
    async (turn) => {
      await turn.call("load.set", { running: true, opsPerSecond: 10 });
      try {
        await put(turn);
      } finally {
        await turn.call("load.set", { running: false });
      }
    },
  ],
  "capacity.set": [
    0.5,
    async (turn) => {
      await turn.call("capacity.set", { capacity: { rate: 2, queue: turn.draw.one([0, 10]) } });
      try {
        await Promise.all([put(turn), put(turn)]);
      } finally {
        await turn.call("capacity.set", { capacity: null });
      }
    },
  ],
  "pace.set": [1, ({ call, draw }) => call("pace.set", { pace: draw.one(["slow", "real"]) })],
  "raft.transfer": [0.5, ({ call, node }) => call("raft.transfer", { node })],
  "raft.campaign": [0.5, ({ call, node }) => call("raft.campaign", { node })],
  "raft.voters": [0.5, ({ call, node, other }) => call("raft.voters", { nodes: [node, other] })],
  "raft.killLeader": [0.5, ({ call }) => call("raft.killLeader", {})],
  "raft.isolateLeader": [0.5, ({ call }) => call("raft.isolateLeader", {})],
  "hand.set": byHand(async () => undefined),
  "hand.deliver": byHand(({ call }, id) => call("hand.deliver", { id })),
  "hand.drop": byHand(({ call }, id) => call("hand.drop", { id })),
  "hand.duplicate": byHand(({ call }, id) => call("hand.duplicate", { id })),
  "hand.deliverAll": byHand(({ call }) => call("hand.deliverAll", {})),
  "hand.passTime": byHand(({ call }) => call("hand.passTime", { ms: 2_000 })),
  "hand.cancel": byHand(({ call }) =>
    Promise.all([call("hand.passTime", { ms: 2_000 }), call("hand.cancel", {})]),
  ),
  undo: [1, ({ call }) => call("undo", {})],
} satisfies Partial<Record<CommandName, Step>>;

export type StepName = keyof typeof steps;
export const stepNames = Object.keys(steps) as StepName[];

/** Why the other commands need no step. */
export const withoutStep = {
  "they only read, or copy":
    /^(lab\.state|hand\.steps|kind\.list|system\.describe|cluster\.list|node\.(storage|records|replay|findRecord)|disk\.copy|raft\.leader|snapshot\.(take|list|verify|collect|delete|progress))$/,
  "they are about recordings, or have nodes of their own":
    /^(note$|(session|events|annotations|sql|transfer|algorithm|scenario|hunt|experiment|speed)\.)/,
  "they are about another cluster": /^(cluster\.(new|join|cancelJoin|delete)|hand\.(continue|answer))$/,
  "they are for other kinds of node": /^(node\.call|clients\.locate|link\.reset|answers\.lose)$/,
  "they need zones, and have the effects of the commands on nodes and links": /^zone\./,
  "they combine the commands on nodes, links and data": /^(faults|check)\./,
};

export const drawStep = (draw: Draw, among: readonly StepName[]): StepName =>
  draw.weighted(Object.fromEntries(among.map((name) => [name, steps[name][0]])) as Record<StepName, number>);

/** Returns the lab's refusal, if there is one. Many steps meet a fault of an earlier one. */
export async function takeStep(driver: Driver, draw: Draw, name: StepName): Promise<string | null> {
  const nodes = draw.shuffled(await driver.nodes());
  const node = (nodes.find(({ status }) => status === "running") ?? nodes[0]!).id;
  const other = nodes.find(({ id }) => id !== node)?.id ?? node;
  try {
    await steps[name][1]({ ...driver, draw, node, other });
    return null;
  } catch (error) {
    if (!(error instanceof LabError) || error.code === "internal") throw error;
    return error.message;
  }
}
