/**
 * Improvised sessions: what somebody might do to a lab, drawn from a seed and played in the simulator through the lab's
 * own commands. Besides its events, a session has a log of each command and its answer, as the user saw them.
 */
import type { CommandName, CommandParams, DataAnswer } from "../../../shared/contract/contract.ts";
import { LabError } from "../../../shared/contract/errors.ts";
import type { NodeStatus, Pace } from "../../../shared/contract/state.ts";
import { type Draw, drawFrom } from "../../../shared/draw.ts";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { DrivenLab } from "../simulation/lab/driven-lab.ts";

export interface Action {
  readonly name: CommandName;
  readonly params: Record<string, unknown>;
  /** How many events the session had when the command was sent. */
  readonly after: number;
  /** A command that has neither was still waiting at the end. */
  answer?: unknown;
  error?: LabError;
}

export interface Session {
  readonly seed: number;
  readonly pace: Pace;
  readonly actions: readonly Action[];
  readonly events: readonly RecordedEvent[];
  /** It stands still at the end of the session, so its nodes can be asked what they hold. */
  readonly lab: DrivenLab;
}

/** Many differ only at their end, or only in their middle. */
const keyNames = [
  ["x", "cart", "lock"],
  ["seat:12A", "seat:12B", "seat:21A"],
  ["customer/4711/shipping-address", "customer/4712/shipping-address", "Warenkorb für Jürgen"],
].flat();
const valueShapes: readonly ((number: number) => string)[] = [
  (number) => `v${number}`,
  (number) => `cappuccino${number}`,
  (number) => `reserved for passenger number ${number}`,
  (number) => `{"status":"paid","order":${number},"currency":"EUR"}`,
];

export class User {
  readonly actions: Action[] = [];
  readonly lab: DrivenLab;
  readonly draw: Draw;
  readonly #keys: readonly string[];
  readonly #contexts = new Map<string, DataAnswer["context"]>();
  #writes = 0;

  constructor(lab: DrivenLab, draw: Draw) {
    this.lab = lab;
    this.draw = draw;
    this.#keys = draw.shuffled(keyNames).slice(0, draw.between(2, 4));
  }

  /** Sends a command, and does not wait for its answer. */
  send<Name extends CommandName>(name: Name, params: CommandParams<Name>): Promise<Action> {
    const action: Action = { name, params, after: this.lab.recorded().length };
    this.actions.push(action);
    return this.lab.send(name, params).then(
      (answer) => Object.assign(action, { answer }),
      (error: unknown) => {
        if (!(error instanceof LabError)) throw error;
        return Object.assign(action, { error });
      },
    );
  }

  nodes(...statuses: NodeStatus[]): string[] {
    const { nodes } = this.lab.state();
    return nodes
      .filter(({ status }) => statuses.length === 0 || statuses.includes(status))
      .map(({ id }) => id);
  }

  /** The first key is mostly strong, and the others are mostly eventual. No value is written twice. */
  async request(node: string): Promise<void> {
    const { draw } = this;
    const key = draw.one(this.#keys);
    const isStrong = draw.chance(key === this.#keys[0] ? 0.8 : 0.05);
    const asked = { node, key, ...(isStrong && { consistency: "strong" as const }) };
    const quorum = isStrong || draw.chance(0.5) ? undefined : draw.one([1, 1, 3]);
    const context = isStrong || draw.chance(0.3) ? undefined : this.#contexts.get(key);
    const written = { ...asked, ...(quorum && { w: quorum }), ...(context && { context }) };
    const { answer } = await {
      put: () => this.send("data.put", { ...written, value: draw.one(valueShapes)(++this.#writes) }),
      get: () => this.send("data.get", { ...asked, ...(quorum && { r: quorum }) }),
      delete: () => this.send("data.delete", written),
    }[draw.weighted({ put: 6, get: 4, delete: 0.7 })]();
    if (answer !== undefined && !isStrong) this.#contexts.set(key, (answer as DataAnswer).context);
  }
}

type Move = (user: User, node: string) => Promise<unknown>;

const otherThan = (user: User, node: string) => user.draw.one(user.nodes().filter((each) => each !== node));

/** Each acts on a running node, or on the network around it. */
export const faults = {
  kill: (user, node) => user.send("node.kill", { node }),
  pause: (user, node) => user.send("node.pause", { node }),
  stop: (user, node) => user.send("node.stop", { node }),
  restart: (user, node) => user.send("node.restart", { node, clock: user.draw.one(["keep", "lose"]) }),
  wipe: (user, node) => user.send("node.kill", { node }).then(() => user.send("node.wipe", { node })),
  isolate: (user, node) => user.send("partition.make", { kind: "isolate", node }),
  sides(user) {
    const count = user.draw.between(2, 3);
    const sides = Map.groupBy(user.draw.shuffled(user.nodes()), (_, index) => index % count);
    return user.send("partition.make", { kind: "custom", groups: [...sides.values()] });
  },
  partial: (user, node) =>
    user.send("partition.make", { kind: user.draw.one(["bridge", "one-way", "majorities-ring"]), node }),
  link: (user, node) =>
    user.send("link.set", {
      from: node,
      to: otherThan(user, node),
      settings: user.draw.one([
        { blocked: true },
        { loss: 0.6 },
        { latency: { kind: "constant", ms: 4_000 } },
        { duplicate: 0.8 },
        { reorder: 0.8 },
      ]),
    }),
  disk: (user, node) =>
    user.send("disk.fault", {
      node,
      fault: user.draw.one([
        { kind: "slow", ms: 1_500 },
        { kind: "full" },
        { kind: "power-cut" },
        { kind: "fail", operation: "write", nth: 1, lasts: "always" },
      ]),
    }),
} satisfies Record<string, Move>;

const moves = {
  request: (user, node) => user.request(node),
  fault: (user, node) => user.draw.one(Object.values(faults))(user, node),
  heal: (user) => user.send("partition.heal", { all: user.draw.chance(0.5) }),
  revive: (user) =>
    Promise.all([
      ...user.nodes("paused").map((node) => user.send("node.resume", { node })),
      ...user.nodes("killed", "stopped", "failed").map((node) => user.send("node.restart", { node })),
    ]),
  load: (user) => user.send("load.set", { running: !user.lab.state().load.running, opsPerSecond: 2 }),
  undo: (user) => user.send("undo", {}),
  add: (user) => user.send("node.add", {}),
  remove: async (user, node) => user.nodes("running").length > 3 && user.send("node.remove", { node }),
  differ: (user, node) => user.send("merkle.differ", { from: node, to: otherThan(user, node) }),
  compare: (user, node) => user.send("merkle.compare", { from: node, to: otherThan(user, node) }),
} satisfies Record<string, Move>;

const weights: Record<keyof typeof moves, number> = {
  request: 50,
  fault: 20,
  heal: 8,
  revive: 10,
  load: 5,
  undo: 2,
  add: 1,
  remove: 1,
  differ: 1,
  compare: 1,
};

const choose =
  (name: "hand.deliver" | "hand.drop" | "hand.duplicate"): Move =>
  (user, node) => {
    const waiting = user.lab.state().byHand?.waiting ?? [];
    return waiting.length === 0 ? user.request(node) : user.send(name, { id: user.draw.one(waiting).id });
  };

const handMoves = {
  ...moves,
  fault: (user, node) =>
    faults[user.draw.one(["kill", "kill", "isolate", "sides", "pause", "wipe"] as const)](user, node),
  deliver: choose("hand.deliver"),
  drop: choose("hand.drop"),
  duplicate: choose("hand.duplicate"),
  deliverAll: (user) => user.send("hand.deliverAll", {}),
  passTime: (user) => user.send("hand.passTime", { ms: user.draw.one([300, 6_000]) }),
  cancel: (user) => user.send("hand.cancel", {}),
  talk: async (user) => user.lab.advance(600_000),
  leave: (user) => user.send("hand.set", { on: false }),
} satisfies Record<string, Move>;

const handWeights = {
  request: 18,
  deliver: 36,
  drop: 9,
  duplicate: 3,
  deliverAll: 6,
  passTime: 10,
  cancel: 1,
  talk: 5,
  leave: 2,
  fault: 6,
  heal: 4,
  revive: 6,
};

/** A session in which most messages are delivered by hand. Half of them end while messages wait. */
export async function improviseByHand(seed: number): Promise<Session> {
  const draw = drawFrom(seed);
  const pace = draw.one(["slow", "real"] as const);
  const lab = new DrivenLab(pace, seed);
  await lab.call("cluster.new", { nodes: draw.between(3, 5), preset: "lab" });
  const user = new User(lab, draw);
  for (let left = draw.between(30, 60); left > 0; left--) {
    const running = user.nodes("running");
    if (running.length === 0) void moves.revive(user);
    else if (lab.state().byHand) void handMoves[draw.weighted(handWeights)](user, draw.one(running));
    else void (draw.chance(0.4) ? user.send("hand.set", { on: true }) : user.request(draw.one(running)));
    await lab.pass(draw.between(100, 2_000));
  }
  if (draw.chance(0.5)) void user.send("hand.set", { on: false });
  await lab.pass(12_000);
  return { seed, pace, actions: user.actions, events: [...lab.recorded()], lab };
}

export async function improvise(seed: number): Promise<Session> {
  const draw = drawFrom(seed);
  const pace = draw.chance(0.7) ? "slow" : "real";
  const lab = new DrivenLab(pace, seed);
  const nodes = draw.chance(0.7) ? draw.between(3, 6) : draw.between(7, 16);
  await lab.call("cluster.new", { nodes, preset: "lab", replication: { autoCleanup: true } });
  const user = new User(lab, draw);
  let node = "node-1";
  for (let left = draw.between(12, 30); left > 0; left--) {
    const running = user.nodes("running");
    // People stay with one node for a while: they cut it off, write through it, and kill it.
    if (!running.includes(node) || draw.chance(0.4)) node = draw.one(running);
    void moves[running.length === 0 ? "revive" : draw.weighted(weights)](user, node);
    // A short wait puts the next move into the middle of this one.
    await lab.pass(draw.chance(0.35) ? draw.between(10, 700) : draw.between(1_000, 3_500));
  }
  void user.send("load.set", { running: false });
  await lab.pass(12_000);
  return { seed, pace, actions: user.actions, events: [...lab.recorded()], lab };
}
