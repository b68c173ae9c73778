/** Joins, leaves, kills and restarts in random orders that keep a quorum, under writes and reads; reproducible by seed. */
import { describe, expect, it } from "vitest";
import { asKey } from "../../../../../../shared/ids.ts";
import { createRandom } from "../../../../../../shared/random.ts";
import { Cluster } from "../../replica/cluster.ts";
import { sweepSeeds } from "../../../../../sweep.ts";
import { Traffic } from "./traffic.ts";

const seeds = sweepSeeds(8, 2);
const turns = 25;

/** One node at most is down or refilled at a time, and three remain that serve. */
class Orders {
  readonly cluster = new Cluster({ n: 3, r: 2, w: 2 });
  readonly traffic: Traffic;
  readonly #random: () => number;
  #down: string | null = null;
  #nodes = 4;

  constructor(seed: number) {
    this.#random = createRandom(seed);
    this.cluster.startAll(this.#nodes);
    this.traffic = new Traffic(this.cluster, seed, 12);
    this.traffic.fill();
  }

  turn(): void {
    this.#act();
    this.traffic.run(Math.floor(this.#random() * 12), 2);
    if (this.#random() < 0.3) this.cluster.run(Math.floor(this.#random() * 4_000));
  }

  end(): void {
    this.#restart();
    const { cluster } = this;
    const isSettled = () =>
      cluster.up.every((node) => {
        const { isSettled, ring } = cluster.replica(node);
        return isSettled && ring.nodes.length === cluster.up.length;
      });
    cluster.runUntil(isSettled, 30_000);
    this.traffic.rest();
    this.traffic.checkAll();
  }

  #act(): void {
    const { cluster } = this;
    const chance = this.#random();
    if (this.#down !== null) {
      if (chance < 0.6) this.#restart();
    } else if (chance < 0.35) {
      this.#nodes += 1;
      cluster.start(`node-${this.#nodes}`, [this.#pick(cluster.up)]);
    } else if (chance < 0.6) {
      const serving = cluster.up.filter((node) => cluster.replica(node).ring.nodes.includes(node));
      if (serving.length > 4) cluster.leave(this.#pick(serving));
    } else {
      this.#down = this.#pick(cluster.up);
      const isAtRest = cluster.up.every((node) => cluster.replica(node).isSettled);
      cluster.kill(this.#down);
      if (isAtRest && chance > 0.9) cluster.wipe(this.#down);
    }
  }

  #restart(): void {
    if (this.#down === null) return;
    this.cluster.start(this.#down, [this.#pick(this.cluster.up)]);
    this.#down = null;
  }

  #pick(nodes: readonly string[]): string {
    return nodes[Math.floor(this.#random() * nodes.length)]!;
  }
}

describe("in any order of join, leave, kill and restart that keeps a quorum", () => {
  it.each(seeds)(
    "no read misses an acknowledged write, and every move comes to its end (seed %i)",
    (seed) => {
      const orders = new Orders(seed);
      for (let turn = 0; turn < turns; turn++) orders.turn();
      orders.end();
      expect(orders.traffic.done.put + orders.traffic.done.get).toBeGreaterThan(0);
    },
  );
});

it("a coordinator responds to a forwarder of which it has heard no rumour", () => {
  const cluster = new Cluster();
  const [coordinator, forwarder] = ["node-2", "node-4"];
  cluster.startAll(3);
  const keys = Array.from({ length: 20 }, (_, i) => asKey(`k${i}`));
  const key = keys.find((each) => cluster.replica(coordinator).owners(each)[0] === coordinator)!;
  const cutOff = () => ["node-1", "node-3", forwarder].forEach((node) => cluster.cut(node, coordinator));
  cutOff();
  cluster.start(forwarder, ["node-1"]);
  cluster.runUntil(() => cluster.replica(forwarder).ring.nodes.length === 3, 1_000);
  // Only the request reaches the coordinator, which responds in a later step, at its timeout.
  cluster.heal();
  cluster.lose("TOPOLOGY", coordinator);
  cluster.request(forwarder, { op: "put", key, value: "v" });
  cluster.run(1);
  cutOff();
  const response = () =>
    cluster.happenings.find(({ event }) => event.type === "receive" && event.name === "FORWARD_REPLY");
  cluster.runUntil(() => response() !== undefined, 2_000);
  expect(response()).toMatchObject({ node: forwarder, event: { peer: coordinator } });
  const replica = cluster.replica(coordinator);
  expect([...replica.members(), ...replica.topology.nodes].map(({ node }) => node)).not.toContain(forwarder);
});

it("a joining node that restarts unnoticed gets the acknowledged handover reports again", () => {
  const cluster = new Cluster({ n: 3, r: 2, w: 2 }, "lan");
  const joiner = "node-4";
  cluster.startAll(3);
  const acknowledged = () =>
    cluster.happenings
      .filter(({ event }) => event.type === "receive" && event.name === "HANDOVER_DONE_ACK")
      .map(({ node }) => node);
  // The join cannot end without the report of node-3.
  cluster.cut("node-3", joiner);
  cluster.start(joiner, ["node-1"]);
  cluster.runUntil(() => new Set(acknowledged()).size === 2, 5_000);
  cluster.run(100);
  expect(cluster.replica(joiner).ring.nodes).not.toContain(joiner);
  cluster.kill(joiner);
  cluster.start(joiner, ["node-1"]);
  cluster.heal();
  cluster.settle(4);
  expect(cluster.replica("node-1").ring.nodes).toContain(joiner);
});
