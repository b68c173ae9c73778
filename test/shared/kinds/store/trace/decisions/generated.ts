/** A session by hand, drawn from a seed: three clients with fresh, stale and empty contexts, and every fate of a message. */
import type { CommandParams, DataAnswer } from "../../../../../../shared/contract/contract.ts";
import { LabError } from "../../../../../../shared/contract/errors.ts";
import { type Draw, drawFrom } from "../../../../../../shared/draw.ts";
import type { RecordedEvent } from "../../../../../../shared/events/event.ts";
import { DrivenLab } from "../../../../simulation/lab/driven-lab.ts";
import { type NodeStep, withNodeSteps } from "./node-steps.ts";

const choiceCount = 120;

/** The key "clock" is under last-write-wins, and "plain" has vectors without dots. */
function clusterFor(draw: Draw): CommandParams<"cluster.new"> {
  return {
    nodes: draw.between(3, 4),
    load: 0,
    replication: {
      conflicts: { clock: "last-write-wins", plain: "server-vectors" },
      sloppy: draw.chance(0.3),
      tombstones: draw.chance(0.85),
      readRepair: draw.one(["background", "background", "blocking", "off"] as const),
      antiEntropyInterval: draw.one([0, 3_000]),
      ...(draw.chance(0.25) && { hintLifetime: 3_000, tombstoneLifetime: 8_000 }),
    },
  };
}

/** A command may meet an earlier fault, or wait for messages that are never delivered. */
function unlessRefused(error: unknown): void {
  if (!(error instanceof LabError) || error.code === "internal") throw error;
}

class Session {
  readonly #lab: DrivenLab;
  readonly #draw: Draw;
  /** By client and key, the contexts of its answers. */
  readonly #contexts = new Map<string, DataAnswer["context"][]>();
  readonly #tokenWrites: CommandParams<"data.put">[] = [];
  /** Most sessions keep their disks, so that their writes can be counted to the end. */
  readonly #losesData: boolean;
  #keys = ["cart", "cart", "cart", "clock", "plain"];

  constructor(lab: DrivenLab, draw: Draw) {
    this.#lab = lab;
    this.#draw = draw;
    this.#losesData = draw.chance(0.35);
  }

  choose(): Promise<unknown> {
    const [lab, draw] = [this.#lab, this.#draw];
    const { nodes, byHand } = lab.state();
    const node = draw.one(nodes).id;
    const down = nodes.find(({ status }) => status === "killed")?.id;
    const id = draw.shuffled(byHand!.waiting)[0]?.id ?? 0;
    const lossWeight = this.#losesData ? 1 : 0;
    const choices: Record<string, readonly [weight: number, act: () => Promise<unknown>]> = {
      request: [24, () => this.#request(node)],
      deliver: [45, () => lab.send("hand.deliver", { id })],
      drop: [6, () => lab.send("hand.drop", { id })],
      duplicate: [4, () => lab.send("hand.duplicate", { id })],
      deliverAll: [4, () => lab.send("hand.deliverAll", {})],
      passTime: [7, () => lab.call("hand.passTime", { ms: 5_000 })],
      kill: [down === undefined ? 2 : 0, () => lab.send("node.kill", { node })],
      restart: [down === undefined ? 0 : 6, () => lab.send("node.restart", { node: down! })],
      loseClock: [lossWeight, () => lab.send("node.restart", { node, clock: "lose" })],
      wipe: [down === undefined ? 0 : 8 * lossWeight, () => lab.send("node.wipe", { node: down! })],
      join: [nodes.length < 5 ? 0.7 : 0, () => lab.send("node.add", {})],
    };
    const name = draw.weighted(
      Object.fromEntries(Object.entries(choices).map(([each, [weight]]) => [each, weight])),
    );
    const done = choices[name]![1]().catch(unlessRefused);
    return name === "passTime" ? done : lab.pass(20);
  }

  /**
   * All nodes end, and start from their disks. Returns how the recording of the resumed cluster begins: with the first
   * event, and the events from this index on. The key "list" is new in it.
   */
  async resume(): Promise<[first: RecordedEvent, from: number]> {
    const lab = this.#lab;
    await lab.call("hand.set", { on: false });
    await lab.pass(500);
    const nodes = lab.state().nodes.map(({ id }) => id);
    for (const node of nodes) await lab.call("node.kill", { node }).catch(unlessRefused);
    await lab.pass(500);
    const [cluster, ...later] = lab.recorded();
    const first = { ...cluster!, at: later.at(-1)!.at, detail: { ...cluster!.detail, nodes, resumed: true } };
    for (const node of nodes) {
      // A real node lists its keys at every start, and a simulated one when it finds another disk.
      const { disk } = lab.lab.machineOf(node);
      disk.load(disk.image());
      await lab.call("node.restart", { node }).catch(unlessRefused);
    }
    await lab.pass(3_000);
    await lab.call("hand.set", { on: true });
    this.#keys = ["cart", "list", "list", "clock", "plain"];
    return [first, later.length + 1];
  }

  async #request(node: string): Promise<void> {
    const [lab, draw] = [this.#lab, this.#draw];
    const [client, key] = [draw.one(["ann", "bob", "eve"]), draw.one(this.#keys)];
    const known = this.#contexts.get(`${client} ${key}`) ?? [];
    this.#contexts.set(`${client} ${key}`, known);
    const context = draw.one([undefined, undefined, {}, known.at(-1), known.at(-1), draw.shuffled(known)[0]]);
    const write = { node, key, client, w: draw.between(1, 3), ...(context && { context }) };
    const value = draw.chance(0.3) ? "Tuesday" : `v${draw.between(1, 9_999)}`;
    const op = draw.weighted({
      put: 10,
      get: 6,
      delete: 2,
      token: 1,
      retry: this.#tokenWrites.length > 0 ? 1 : 0,
    });
    if (op === "token") this.#tokenWrites.push({ ...write, value, token: `t${this.#tokenWrites.length}` });
    const answer = await (op === "get"
      ? lab.send("data.get", { node, key, client, r: draw.between(1, 3) })
      : op === "delete"
        ? lab.send("data.delete", write)
        : lab.send("data.put", op === "put" ? { ...write, value } : { ...this.#tokenWrites.at(-1)!, node }));
    if (answer.key === key) known.push(answer.context);
  }
}

export const isResumed = (seed: number): boolean => seed % 4 === 2;

export function playGenerated(seed: number): Promise<[readonly RecordedEvent[], NodeStep[]]> {
  return withNodeSteps(async () => {
    const draw = drawFrom(seed);
    const lab = new DrivenLab("real", seed);
    await lab.call("cluster.new", clusterFor(draw));
    await lab.call("hand.set", { on: true });
    const session = new Session(lab, draw);
    let resumed: Awaited<ReturnType<Session["resume"]>> | undefined;
    for (let count = 0; count < choiceCount; count++) {
      if (isResumed(seed) && count === choiceCount / 4) resumed = await session.resume();
      await session.choose();
    }
    // Joins end, and hints reach their owners.
    await lab.call("hand.set", { on: false });
    await lab.pass(3_000);
    if (resumed === undefined) return lab.recorded();
    return [resumed[0], ...lab.recorded().slice(resumed[1])].map((event, index) => ({
      ...event,
      id: index + 1,
    }));
  });
}
