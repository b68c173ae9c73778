/** Generated sessions of the simulated lab, which end with a check. The seed chooses the faults and the requests. */
import type { CommandName, CommandParams, DataAnswer } from "../../../../shared/contract/contract.ts";
import { type Draw, drawFrom } from "../../../../shared/draw.ts";
import type { CheckResult } from "../../../../shared/events/checked.ts";
import { DrivenLab } from "../../simulation/lab/driven-lab.ts";

interface Variant {
  readonly cluster?: CommandParams<"cluster.new">;
  readonly client?: CommandParams<"load.set">["client"];
  /** Beside kills, pauses, partitions, bad links, slow disks, wrong clocks and power cuts. */
  readonly extra?: "wipes" | "losses" | "ring" | "quorums" | "counters";
  /** The causes that may excuse an anomaly. */
  readonly allows: readonly string[];
}

const retrying = { timeout: 300, retries: 3, backoff: 50 };

export const variants = {
  usual: { allows: [] },
  retries: { client: retrying, allows: [] },
  "retries without keys": { client: { ...retrying, idempotent: false }, allows: [] },
  raft: { cluster: { replication: { consistency: "strong" } }, client: retrying, allows: [] },
  "raft without keys": {
    cluster: { replication: { consistency: "strong" } },
    client: { ...retrying, idempotent: false },
    allows: [],
  },
  register: { cluster: { kind: "register" }, allows: [] },
  "own quorums": { extra: "quorums", allows: ["quorums"] },
  "weak quorums": { cluster: { r: 1, w: 1 }, client: retrying, allows: ["quorums"] },
  sloppy: { cluster: { replication: { sloppy: true } }, allows: ["quorums", "hints"] },
  "last-write-wins": {
    cluster: { replication: { conflicts: { "": "last-write-wins" } } },
    client: retrying,
    allows: ["last-write-wins"],
  },
  counters: { cluster: { replication: { conflicts: { count: "counter" } } }, extra: "counters", allows: [] },
  wipes: { extra: "wipes", allows: ["disks"] },
  "wipes with W 1": { cluster: { r: 3, w: 1 }, extra: "wipes", allows: ["disks"] },
  "wipes with weak quorums": { cluster: { r: 1, w: 1 }, extra: "losses", allows: ["disks", "quorums"] },
  "wipes with retries": {
    cluster: { r: 1, w: 1 },
    client: retrying,
    extra: "losses",
    allows: ["disks", "quorums"],
  },
  "power cuts with weak quorums": {
    cluster: { r: 1, w: 1, storage: { sync: "off" } },
    extra: "losses",
    allows: ["disks", "quorums"],
  },
  "power cuts without sync": { cluster: { storage: { sync: "off" } }, allows: ["disks"] },
  "no tombstones": { cluster: { replication: { tombstones: false } }, allows: ["tombstones"] },
  "no repair": {
    cluster: { replication: { hints: false, readRepair: "off", antiEntropyInterval: 0 } },
    allows: [],
  },
  "joins and leaves": { extra: "ring", allows: ["disks"] },
} satisfies Record<string, Variant>;
export type VariantName = keyof typeof variants;

class Operator {
  readonly #lab: DrivenLab;
  readonly #draw: Draw;
  readonly #variant: Variant;
  #values = 0;
  #isRingChanging = false;
  #isolated: string | null = null;

  constructor(lab: DrivenLab, draw: Draw, variant: Variant) {
    this.#lab = lab;
    this.#draw = draw;
    this.#variant = variant;
  }

  /** A command may be refused in the node's present state. */
  #send<Name extends CommandName>(name: Name, params: CommandParams<Name>): Promise<unknown> {
    return this.#lab.send(name, params).catch(() => undefined);
  }

  get #node(): string {
    return this.#draw.one(this.#lab.state().nodes).id;
  }

  breakSomething(): void {
    const [draw, node, { extra }] = [this.#draw, this.#node, this.#variant];
    const others = this.#lab.state().nodes.filter(({ id }) => id !== node);
    const links = others.map(({ id }) => ({ from: node, to: id }));
    const wipe = async () => {
      await this.#send("node.kill", { node });
      await this.#send("node.wipe", { node });
      if (draw.chance(0.5)) await this.#send("node.restart", { node });
    };
    const lose = async () => {
      const isolated = this.#isolated;
      this.#isolated = isolated === null ? node : null;
      if (isolated === null) return this.#send("partition.make", { kind: "isolate", node });
      if (draw.chance(0.3)) await this.#send("disk.fault", { node: isolated, fault: { kind: "power-cut" } });
      else {
        await this.#send("node.kill", { node: isolated });
        await this.#send("node.wipe", { node: isolated });
      }
      return this.#send("faults.end", {});
    };
    const stall = () => this.#send("disk.fault", { node, fault: { kind: "slow", ms: 1_500 } });
    const changeRing = async () => {
      if (this.#isRingChanging) return;
      this.#isRingChanging = true;
      await (others.length > 3 ? this.#send("node.remove", { node }) : this.#send("node.add", {}));
      this.#isRingChanging = false;
    };
    const moves: (() => Promise<unknown>)[] = [
      () => this.#send("node.kill", { node }),
      () => this.#send("node.pause", { node }),
      () => this.#send("partition.make", { kind: draw.one(["halves", "majorities-ring"] as const) }),
      () => this.#send("partition.make", { kind: draw.one(["isolate", "one-way"] as const), node }),
      () => this.#send("links.set", { links, settings: { loss: 0.3, duplicate: 0.2, reorder: 0.3 } }),
      () =>
        this.#send("links.set", { links, settings: { latency: { kind: "uniform", minMs: 20, maxMs: 400 } } }),
      () => this.#send("disk.fault", { node, fault: { kind: "slow", ms: 80 } }),
      () => this.#send("disk.fault", { node, fault: { kind: "power-cut" } }),
      () => this.#send("node.clock", { node, offset: draw.one([-60_000, 60_000]) }),
      () => this.#send("faults.end", {}),
      () => this.#send("faults.end", {}),
      ...(extra === "wipes" ? [wipe, wipe, wipe] : extra === "ring" ? [changeRing, changeRing] : []),
      ...(extra === "losses" ? [stall, ...Array.from({ length: 12 }, () => lose)] : []),
    ];
    void draw.one(moves)();
  }

  /** Reads a key, and writes it with the context of that read, with none, or with an empty one. */
  async useKey(round: number): Promise<void> {
    const [draw, { extra, cluster }] = [this.#draw, this.#variant];
    const key = extra === "counters" ? "count" : draw.one(["hot", `key-${Math.floor(round / 8)}`]);
    const quorum = () =>
      extra === "quorums" ? { r: draw.between(1, 3), w: draw.between(1, 3), sloppy: draw.chance(0.2) } : {};
    const read = (await this.#send("data.get", { node: this.#node, key, ...quorum() })) as
      | DataAnswer
      | undefined;
    if (read === undefined) return;
    const [node, { context }] = [this.#node, read];
    const shown = read.shown ?? read.values.map(({ value }) => value);
    if (extra === "counters")
      return void this.#send("data.put", { node, key, context, value: String(Number(shown[0] ?? 0) + 1) });
    const isPlain = cluster?.kind !== undefined || cluster?.replication?.["consistency"] === "strong";
    const asked = { node, key, ...quorum(), ...(!isPlain && draw.one([{ context }, { context: {} }, {}])) };
    if (draw.chance(0.15)) await this.#send("data.delete", asked);
    else await this.#send("data.put", { ...asked, value: `v${++this.#values}` });
  }
}

export async function checkedSession(
  name: VariantName,
  seed: number,
): Promise<{ lab: DrivenLab; result: CheckResult }> {
  const [variant, draw, lab]: [Variant, Draw, DrivenLab] = [
    variants[name],
    drawFrom(seed),
    new DrivenLab("real", seed),
  ];
  const operator = new Operator(lab, draw, variant);
  await lab.call("cluster.new", { nodes: draw.between(4, 5), ...variant.cluster });
  await lab.call("load.set", { running: true, opsPerSecond: 20, to: "all", client: variant.client });
  for (let round = 0; round < 40; round++) {
    await lab.pass(300);
    void operator.useKey(round);
    if (draw.chance(0.3)) operator.breakSomething();
  }
  const { result } = await lab.call("check.run", {});
  return { lab, result: result! };
}

/** Both sides of a partition write one key, and nobody writes it again. */
export async function checkedConflict(): Promise<CheckResult> {
  const lab = new DrivenLab();
  await lab.call("cluster.new", { nodes: 3 });
  await lab.call("partition.make", { kind: "isolate", node: "node-1" });
  await lab.call("data.put", { node: "node-1", key: "meeting", value: "noon", w: 1 });
  await lab.call("data.put", { node: "node-2", key: "meeting", value: "six" });
  return (await lab.call("check.run", {})).result!;
}
