/** The load that follows the answers, as programs and real servers get it. */
import { describe, expect, it } from "vitest";
import type { CallRecord } from "../../../../shared/scenario/run.types.ts";
import { played, scenarioOf as programScenario } from "../../kinds/program/scenario/scenarios.ts";

/** Without the expectation `workload`, these workloads make no final reads. */
const scenarioOf = (workload: string, nodes: number, load: string) =>
  programScenario(workload, nodes, `${load}\nexpect: [check: { model: ${workload}, is: any }]`);
const between = (calls: readonly CallRecord[], from: number, to: number) =>
  calls.filter(({ invokedAt }) => invokedAt >= from && invokedAt < to).length;

describe("the load", () => {
  it("reaches 1000 requests a second with three clients and coarse timers, and ends at its limit", () => {
    const scenario = scenarioOf("unique-ids", 3, "load: { for: 5s, rate: 1000 }");
    const { calls, endedAt } = played(scenario, { answerMs: () => 2, tickMs: 4 });
    expect(calls.length).toBeGreaterThan(4_850);
    expect(calls.length).toBeLessThan(5_150);
    expect(between(calls, 5_000, Infinity)).toBe(0);
    expect(endedAt).toBeLessThan(5_010);
  });

  it("gives the turns of a waiting client to the free ones", () => {
    const scenario = scenarioOf("echo", 3, "load: { for: 10s, rate: 100 }");
    const { calls } = played(scenario, { answerMs: ({ node }) => (node === "n0" ? 5_000 : 1) });
    expect(calls.length).toBeGreaterThan(950);
    expect(calls.filter(({ call }) => call.node === "n0")).toHaveLength(2);
  });

  it("makes up for nothing after all clients have waited", () => {
    const scenario = scenarioOf("echo", 3, "load: { for: 8s, rate: 100 }");
    const { calls } = played(scenario, { answerMs: (_, now) => (now < 1_000 ? 5_000 : 1) });
    expect(between(calls, 1_000, 5_000)).toBe(0);
    expect(between(calls, 5_000, 6_000)).toBeGreaterThan(80);
    expect(between(calls, 5_000, 6_000)).toBeLessThan(120);
  });

  it("keeps each client with its node", () => {
    const { calls } = played(scenarioOf("lin-kv", 2, "load: { for: 2s, rate: 50 }"));
    const pairs = new Set(calls.map(({ call }) => `${call.client} ${call.node}`));
    expect([...pairs].sort()).toEqual(["c1 n0", "c2 n1", "c3 n0", "c4 n1"]);
  });

  it("follows from the seed", () => {
    const scenario = scenarioOf("g-counter", 3, "load: { for: 2s, rate: 20 }");
    expect(played(scenario, { seed: 7 }).calls).toEqual(played(scenario, { seed: 7 }).calls);
    expect(played(scenario, { seed: 8 }).calls).not.toEqual(played(scenario, { seed: 7 }).calls);
  });

  it("with the rate 0 has no request, and lasts as long", () => {
    expect(played(scenarioOf("echo", 1, "load: { for: 3s, rate: 0 }"))).toMatchObject({
      calls: [],
      endedAt: 3_000,
    });
  });
});
