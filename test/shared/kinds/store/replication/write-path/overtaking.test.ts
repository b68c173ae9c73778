/** A reply that may overtake unflushed records must not rely on any of them. */
import { readFileSync } from "node:fs";
import { afterEach, expect, it, vi } from "vitest";
import type { KeyState } from "../../../../../../shared/clock/dotted.ts";
import { StoreOutbox } from "../../../../../../shared/kinds/store/replica/outbox.ts";
import { parseScenario } from "../../../../../../shared/scenario/parse.ts";
import { SimulatedDisk } from "../../../../../../shared/simulation/disk.ts";
import { SimulatedHost } from "../../../../../../shared/simulation/host.ts";
import { simulate } from "../../../../../../shared/simulation/simulate.ts";
import { VirtualTime } from "../../../../../../shared/simulation/virtual-time.ts";
import { sweepOver, sweepSeeds } from "../../../../../sweep.ts";

afterEach(() => void vi.restoreAllMocks());

/** Counts the successful writes of a run, and those that may overtake. Checks each of these when the core makes it. */
function repliesOf(text: string, seed: number) {
  const counts = { written: 0, overtaking: 0 };
  const durable = new WeakSet<KeyState>();
  const { commit } = Object.getOwnPropertyDescriptors(SimulatedDisk.prototype);
  const { reply } = Object.getOwnPropertyDescriptors(StoreOutbox.prototype);
  const wrong: string[] = [];
  vi.spyOn(SimulatedDisk.prototype, "commit").mockImplementation(function (this: SimulatedDisk, ...args) {
    for (const { row, from } of args[0].flatMap(({ mutations }) => mutations))
      if (from !== undefined) durable.add(row as unknown as KeyState);
    commit.value!.apply(this, args);
  });
  vi.spyOn(StoreOutbox.prototype, "reply").mockImplementation(function (this: StoreOutbox, ...args) {
    const [request, { op }, outcome, mayOvertake] = args;
    if (outcome.ok && op !== "get") counts.written += 1;
    if (outcome.ok && mayOvertake === true) {
      const { state, repeated, successful, replicas } = outcome.result;
      const hasHint = successful.some((node) => !replicas.includes(node));
      if (hasHint || (repeated !== true && !durable.has(state))) wrong.push(request);
      counts.overtaking += 1;
    }
    reply.value!.apply(this, args);
  });
  simulate({ scenario: parseScenario(text, "storm"), seed, version: "test", buggify: true, hasher: null });
  vi.restoreAllMocks();
  expect(wrong).toEqual([]);
  return counts;
}

const puts = (cluster: string) => `
name: puts
cluster: ${cluster}
load: { clients: 8, rate: 500, for: 4s, keys: 50, mix: { put: 1 } }
expect: [{ converged: true }]`;

it("marks the replies to writes that another owner has acknowledged", () => {
  const { written, overtaking } = repliesOf(puts("{ nodes: 3 }"), 1);
  expect(overtaking).toBeGreaterThan(0.5 * written);
});

it("marks none when the coordinator's own copy is enough", () => {
  const { written, overtaking } = repliesOf(puts("{ nodes: 1, n: 1, r: 1, w: 1 }"), 1);
  expect([written > 100, overtaking]).toEqual([true, 0]);
});

/** The times from the arrival of each put to its reply, where every flush takes 20 ms. */
function waitsAtSlowDisks(buggify: boolean): number[] {
  const waits: number[] = [];
  const { request } = Object.getOwnPropertyDescriptors(SimulatedHost.prototype);
  const { after } = Object.getOwnPropertyDescriptors(VirtualTime.prototype);
  const times: VirtualTime[] = [];
  vi.spyOn(VirtualTime.prototype, "after").mockImplementationOnce(function (this: VirtualTime, ...args) {
    times.push(this);
    return after.value!.apply(this, args);
  });
  vi.spyOn(SimulatedHost.prototype, "request").mockImplementation(function (
    this: SimulatedHost,
    asked,
    caller,
  ) {
    const since = times[0]!.now;
    request.value!.call(this, asked, {
      broken: () => caller.broken(),
      answered: (...args) => {
        waits.push(times[0]!.now - since);
        caller.answered(...args);
      },
    });
  });
  const text = `
name: slow disks
cluster: { nodes: 3 }
load: { clients: 64, rate: 1000, for: 500ms, keys: 500, mix: { put: 1 } }
steps: [{ do: [${[1, 2, 3].map((n) => `{ disk: { node: node-${n}, slow: 20ms } }`).join(", ")}] }]
expect: [{ converged: true }]`;
  simulate({ scenario: parseScenario(text, "slow"), seed: 1, version: "test", buggify, hasher: null });
  vi.restoreAllMocks();
  return waits.sort((a, b) => a - b);
}

it("saves a put under load one flush, in a simulation with rare paths", () => {
  const [early, late] = [true, false].map(waitsAtSlowDisks).map((waits) => waits[waits.length >> 1]!);
  expect(late! - early!).toBeGreaterThan(10);
});

it.each(sweepOver(["kv", "operators", "requests"]))(
  "marks only durable writes, and none for which a hint counts, in storm-%s",
  (name) => {
    const text = readFileSync(`assets/scenarios/storm-${name}.yaml`, "utf8");
    const marked = sweepSeeds(3).map((seed) => repliesOf(text, seed).overtaking);
    expect(Math.max(...marked)).toBeGreaterThan(5);
  },
);
