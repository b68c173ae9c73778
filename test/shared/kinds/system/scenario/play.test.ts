/** Steps, loads, storms and checks of real servers, in a world that answers by a script. */
import { describe, expect, it } from "vitest";
import { asRequestId } from "../../../../../shared/ids.ts";
import { systemFaults } from "../../../../../shared/kinds/system/scenario/problems.ts";
import { judge } from "../../../../../shared/scenario/expectations/judge.ts";
import { planOf } from "../../../../../shared/scenario/plan.ts";
import type { CallAnswer } from "../../../../../shared/scenario/run.types.ts";
import { failed, ok, ScriptedWorld } from "../../../scenario/scripted-world.ts";
import { scenarioOf } from "./scenarios.ts";

const limits = { states: 100_000, isTimeUp: () => false };

function started(rest: string, answers: readonly CallAnswer[] = []) {
  const scenario = scenarioOf(rest);
  const world = new ScriptedWorld(scenario, 1);
  for (const [index, answer] of answers.entries()) world.answers.set(index + 1, answer);
  const role = (node: string, is: string) => world.event(node, "role", { role: is });
  role("A", "master");
  role("B", "replica");
  role("C", "replica");
  const result = () => judge(scenario, world.run.record(world.events), limits).results[0]!;
  return { world, role, result };
}

const finalIn = ({ run }: ScriptedWorld) => run.calls.filter(({ call }) => call.client.startsWith("final"));

const calls = (model: string, requests: readonly string[]) =>
  `steps: [{ do: [${requests.map((request) => `{ call: { node: A, request: { ${request} } } }`).join()}] }]
expect: [{ check: { model: ${model} } }]`;

const resultOf = (...given: Parameters<typeof started>) => {
  const { world, result } = started(...given);
  world.play(60_000);
  return result();
};

const plan = (faults: string, seed: number) =>
  planOf(scenarioOf(`storm: { for: 15s, faults: [${faults}] }`, { hasUdp: true }), seed).faults;

describe("steps", () => {
  it("wait for two masters, and hit the newer one", () => {
    const { world, role } = started(
      "steps: [{ when: { role: { is: master, count: 2 } }, do: { kill-leader: {} } }]",
    );
    world.play(1_000);
    expect(world.lines).toEqual([]);
    role("C", "master");
    expect(world.lines.at(-1)).toBe("1000 act 1: kill C");
  });

  it("say which roles there were when they give up", () => {
    const { world } = started("steps: [{ when: { role: { is: replica, node: A } }, do: { kill: A } }]");
    world.play(60_000);
    expect(world.run.broken).toBe("Step 1 (kill A) waited 10 s for A to be replica, and A is master.");
  });

  it.each([
    [5, 3, null],
    [2, 2, "Step 1 (get k at A, until it succeeds) did not succeed in 2 tries: It is down."],
  ])("repeat a request at most %i times until it succeeds", (times, calls, broken) => {
    const step = `{ do: { get: { node: A, key: k } }, repeat: { times: ${times}, every: 1s, until: ok } }`;
    const { world } = started(`steps: [${step}]`, [failed(true), failed(false)]);
    world.play(60_000);
    expect([world.run.calls.length, world.run.broken]).toEqual([calls, broken]);
  });
});

describe("the final reads", () => {
  const load = "load: { for: 1s, mix: { put: 1 }, keys: 1 }\nexpect: [{ check: { model: register } }]";

  it("wait until the second master is demoted", () => {
    const { world, role } = started(load);
    role("B", "master");
    world.play(12_000);
    expect(finalIn(world)).toEqual([]);
    role("A", "replica");
    world.play(13_000);
    expect(finalIn(world).map(({ call }) => call.node)).toEqual(["A", "B", "C"]);
    expect(world.run.isOver).toBe(true);
  });

  it("are made after 30 s in any case, with a note", () => {
    const { world, role } = started(load);
    role("B", "master");
    world.play(60_000);
    expect(world.lines.join("\n")).toContain("not ready again 30 s after the calm: A is master, B is master");
    expect(finalIn(world)).toHaveLength(3);
  });
});

describe("a check", () => {
  const adds = [...[1, 2, 3, 4].map((value) => `kind: add, value: ${value}`), "kind: read"];

  it("counts only acknowledged writes as lost", () => {
    const answers = [ok(), ok(), ok(), failed(false), ok({ result: [1] })];
    expect(resultOf(calls("set-full", adds), answers)).toMatchObject({
      verdict: "violated",
      detail: { proof: { headline: expect.stringContaining("2 are lost in all") } },
    });
  });

  it.each([
    [false, "holds"],
    [true, "violated"],
  ])("of an element whose write failed, definitely: %s", (definite, verdict) => {
    const answers = [ok(), ok(), ok(), failed(definite), ok({ result: [1, 2, 3, 4] })];
    expect(resultOf(calls("set-full", adds), answers).verdict).toBe(verdict);
  });

  it("does not pass when no write has succeeded", () => {
    const answers = [...adds.slice(1).map(() => failed(false)), ok({ result: [] })];
    expect(resultOf(calls("set-full", adds), answers)).toMatchObject({
      verdict: "unknown",
      found: expect.stringMatching(
        /^No add succeeded in 4 attempts, .* The last error was: It is down\. No element /,
      ),
    });
  });

  it("fails a read whose answer has the wrong form, and names the node", () => {
    const answers = [ok(), ok(), ok(), ok(), ok({ result: { elements: [1, 2, 3, 4] } })];
    expect(resultOf(calls("set-full", adds), answers)).toMatchObject({
      verdict: "violated",
      found: expect.stringMatching(/^A answered a read with \{"elements".*, which is not a list\./),
    });
  });

  it("does not pass when the load has ended before it drew some operation of its mix", () => {
    const load = "load: { for: 1s, rate: 5, keys: 1, mix: { put: 100, cas: 0.001 } }";
    const { verdict, evidence } = resultOf(`${load}\nexpect: [{ check: { model: register-cas } }]`);
    expect(verdict).not.toBe("holds");
    expect(evidence?.missing).toContain(
      "No cas was sent, so that kind of operation was not tested: let the load run longer.",
    );
  });

  it("blames the node that has answered a read, and not the client's location", () => {
    const requests = ["kind: put, key: k, value: a", "kind: put, key: k, value: b", "kind: get, key: k"];
    const request = asRequestId("r3");
    const { world, result } = started(calls("register", requests), [
      ok(),
      ok(),
      ok({ result: "a", request }),
    ]);
    world.play(60_000);
    world.events.push({ ...world.events[0]!, id: 108, name: "request", seq: 8, request, detail: {} });
    world.events.push({
      ...world.events[0]!,
      id: 109,
      name: "reply",
      seq: 9,
      request,
      detail: { servedBy: "C" },
    });
    expect(result().detail).toMatchObject({ proof: { nodes: ["C"] } });
  });

  it("names a stale read", () => {
    const requests = ["kind: put, key: k, value: a", "kind: cas, key: k, value: [a, b]", "kind: get, key: k"];
    const { found } = resultOf(calls("register-cas", requests), [
      ok(),
      ok({ result: true }),
      ok({ result: "a" }),
    ]);
    expect(found).toMatch(/^Not linearizable: a read found "a" in k, after "b" had been written/);
  });
});

describe("a storm", () => {
  it.each(systemFaults)("has the fault %s", (fault) => {
    expect(plan(fault, 1)).not.toEqual([]);
  });

  it("leaves each partition time for an election", () => {
    for (let seed = 1; seed <= 50; seed++) {
      const times = plan("partition", seed).map(({ at }) => at);
      for (let index = 0; index < times.length; index += 2)
        expect(times[index + 1]! - times[index]!).toBeGreaterThanOrEqual(2_500);
    }
  });
});
