import { describe, expect, it } from "vitest";
import type { CommandParams } from "../../../../../../shared/contract/contract.ts";
import { asKey, asNodeId } from "../../../../../../shared/ids.ts";
import {
  describeNeed,
  describeRemoval,
} from "../../../../../../shared/kinds/store/trace/availability/words.ts";
import { allOf } from "../../../../../../shared/kinds/store/trace/availability/margin.ts";
import type { Situation } from "../../../../../../shared/kinds/store/trace/availability/situation.ts";
import { Ring } from "../../../../../../shared/kinds/store/ring/ring.ts";
import { sweepSeeds } from "../../../../../sweep.ts";
import { disagrees, play, Trial } from "./generated.ts";
import { blocked, named, settled } from "./situations.ts";

const key = asKey("k5");

async function started(cluster: CommandParams<"cluster.new">): Promise<Trial> {
  const trial = new Trial();
  await trial.lab.call("cluster.new", { load: 0, ...cluster });
  await trial.lab.pass(500);
  return trial;
}

/** The outcomes that the model predicts, once real requests have confirmed them. */
async function confirmed(trial: Trial): Promise<string[]> {
  const requests = await trial.compare([key]);
  expect(requests.filter(disagrees)).toEqual([]);
  return [...new Set(requests.map(({ operation, predicted }) => `${operation} ${predicted.is}`))].sort();
}

const spare = (nodes: number) => ({ is: "spare", nodes, isLowerBound: false });

describe("the model of availability", () => {
  it("knows that blocked links between the owners fail all requests", async () => {
    const trial = await started({ nodes: 8 });
    await trial.block(["node-4", "node-5"], ["node-4", "node-6"], ["node-5", "node-6"]);
    expect(await confirmed(trial)).toEqual(["read failing", "write failing"]);
    expect(trial.watchedMargin).toEqual({ is: "lost" });
  });

  it("knows that a wiped owner responds to no read until its resync is over", async () => {
    const trial = await started({ nodes: 3 });
    await trial.kill("node-2", "node-3");
    await trial.lab.call("node.wipe", { node: "node-3" });
    await trial.lab.call("node.restart", { node: "node-3", clock: "keep" });
    await trial.lab.pass(3_000);
    expect(await confirmed(trial)).toEqual(["read failing", "write working"]);
  });

  it("does not know the outcome of a request that is forwarded to a node before its death is detected", async () => {
    const trial = await started({ nodes: 8 });
    await trial.lab.call("node.pause", { node: "node-6" });
    const requests = trial.availability.ofKey(key);
    expect(requests.through(asNodeId("node-1"), "read")).toEqual({
      is: "unknown",
      doubt: { kind: "detection", node: "node-6" },
    });
    expect(requests.through(asNodeId("node-4"), "read").is).toBe("working");
    expect(trial.watchedMargin).toEqual(spare(0));
  });

  it("does not count on probes through a helper in a distant zone", async () => {
    const trial = await started({
      nodes: 3,
      zones: ["eu-a", "eu-b", "eu-c"],
      zoneLatencyMs: 40,
      n: 2,
      r: 1,
      w: 1,
    });
    const [owner, other] = Ring.of(named("123")).owners(key, 2);
    const entry = named("123").find((node) => node !== owner && node !== other)!;
    await trial.block([entry, owner!]);
    expect(trial.availability.ofKey(key).through(entry, "read")).toEqual({
      is: "unknown",
      doubt: { kind: "flapping", node: owner },
    });
  });

  it("does not know the margin on a lossy link or during overload", async () => {
    const trial = await started({ nodes: 3 });
    const links = [{ from: "node-1", to: "node-2" }];
    await trial.lab.call("links.set", { links, settings: { loss: 0.2 } });
    expect(trial.watchedMargin).toMatchObject({ is: "unknown", doubt: { kind: "loss" } });
    await trial.lab.call("partition.heal", { all: true });
    expect(trial.watchedMargin).toEqual(spare(1));
    await trial.lab.call("capacity.set", { capacity: { rate: 5, queue: 5 } });
    await trial.lab.call("load.set", { running: true, opsPerSecond: 100 });
    await trial.lab.pass(1_500);
    expect(trial.watchedMargin).toMatchObject({ is: "unknown", doubt: { kind: "overload" } });
  });

  it("follows Raft through an election, and names the voters that its majority needs", async () => {
    const trial = await started({ nodes: 3, replication: { consistency: "strong" } });
    await trial.compare([key]);
    expect(trial.watchedMargin).toEqual(spare(1));
    const leader = trial.availability.situation.members.find(({ role }) => role === "leader")!.node;
    await trial.kill(leader);
    expect(trial.watchedMargin).toEqual({ is: "unknown", doubt: { kind: "election" } });
    await trial.lab.pass(1_500);
    expect(await confirmed(trial)).toEqual(["read working", "write working"]);
    const { availability } = trial;
    const [voter] = availability.situation.running;
    expect(describeNeed(availability, voter!)).toBe("needed for Raft’s majority");
    expect(describeRemoval(availability, voter!)).toBe(
      `Without ${voter}, reads and writes would fail for all strong keys.`,
    );
    expect(describeRemoval(availability, leader)).toBeNull();
  });

  it(
    "equals the outcome of requests in generated states that have settled",
    { timeout: 600_000 },
    async () => {
      const counts = { working: 0, failing: 0, unknown: 0 };
      for (const seed of sweepSeeds(60, 4)) {
        const { states, kills } = await play(seed);
        for (const { requests, margin, watchedMargin } of states) {
          expect(requests.filter(disagrees), `seed ${seed}`).toEqual([]);
          expect(watchedMargin, `seed ${seed}`).toEqual(margin);
          for (const { predicted } of requests) counts[predicted.is] += 1;
        }
        expect(
          kills.filter(({ expected, works }) => expected !== works),
          `seed ${seed}`,
        ).toEqual([]);
      }
      expect(Math.min(counts.working, counts.failing)).toBeGreaterThan(counts.unknown);
    },
  );
});

it.each([
  [{ running: named("123456") }],
  [{ links: blocked("12", "34", "35") }],
  [{ links: blocked("12", "13"), running: named("12345"), isSloppy: true }],
  [{ running: named("12"), isSloppy: true }],
])("the bounds of the whole ring are the least of its keys: %#", (more: Partial<Situation>) => {
  const availability = settled(7, { virtualNodes: 3 }, more);
  const ofKeys = allOf(
    Array.from({ length: 2_000 }, (_, index) => availability.ofKey(asKey(`k${index}`)).bounds),
  );
  const { least, most, needed } = availability.boundsOf("ring");
  expect([least, most, needed.toSorted()]).toEqual([ofKeys.least, ofKeys.most, ofKeys.needed.toSorted()]);
});

const needs = (running: string, isSloppy = false) =>
  named(running).filter((node) => describeNeed(settled(4, {}, { running: named(running), isSloppy }), node));

const removing = (count: number) => describeRemoval(settled(count), asNodeId("node-2"));

describe("a warning", () => {
  it("names the nodes that a quorum needs", () => {
    expect([needs("1234"), needs("123"), needs("123", true), needs("12", true)]).toEqual([
      [],
      named("123"),
      [],
      named("12"),
    ]);
  });

  it("says what a removal leaves", () => {
    expect(removing(4)).toBeNull();
    expect(removing(3)).toBe(
      "Without node-2, only 2 nodes would remain, and each key should have 3 replicas.",
    );
    expect(removing(2)).toBe(
      "Without node-2, only 1 node would remain, and each key should have 3 replicas. Reads and writes would fail for all keys.",
    );
  });
});
