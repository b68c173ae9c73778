/** An experiment plays the same requests in every column, and counts what their clients saw. */
import { describe, expect, it } from "vitest";
import {
  columnFile,
  columnsOf,
  type Planned,
  planScenario,
  planSession,
  seedFigures,
  Trials,
} from "../../../../../shared/kinds/experiments.ts";
import { offerOf } from "../../../../../shared/kinds/store/experiment/columns.ts";
import { played } from "../../../../../shared/kinds/store/experiment/play.ts";
import { parseScenario } from "../../../../../shared/scenario/parse.ts";
import type { Scenario } from "../../../../../shared/scenario/schema.ts";
import { runFigures } from "../../../../../shared/trace/outline/run-figures.ts";
import { finish } from "../../../../../shared/work.ts";
import { DrivenLab } from "../../../simulation/lab/driven-lab.ts";

const usual = ["r=1,w=1", "sloppy=true", "consistency=strong"];
const planOf = (rest: string, cluster = "nodes: 3"): Planned =>
  finish(planScenario(parseScenario(`name: test\ncluster: { ${cluster} }\n${rest}`, "test.yaml")));
const planOfLab = (lab: DrivenLab): Planned =>
  finish(planSession({ name: "mine", source: null, pages: [lab.recorded()] }));
const callsOf = (scenario: Scenario, seed = 1) => finish(played(scenario, seed)).result().record.calls;
const askedIn = (calls: ReturnType<typeof callsOf>) =>
  calls.map(({ invokedAt, call: { node, request } }) =>
    request.kind === "data" ? [invokedAt, node, request.op, request.key, request.value] : [],
  );

const light = "load: { for: 1s }";
/** Its one client would wait for a time-out again and again. */
const cut = `load: { for: 2s, rate: 15, clients: 1 }
network: { latency: { min: 2ms, max: 10ms } }
steps: [{ at: 500ms, do: { isolate: node-3 } }, { at: 1800ms, do: { heal: cuts } }]`;
const script = `steps:
  - do: { isolate: node-3 }
  - { do: { put: { node: node-3, key: a, value: x } }, repeat: { times: 2 } }
  - do: [{ heal: cuts }, { kill: node-2 }, { fill: { node: node-1, keys: 3 } }]
  - { when: { idle: true }, do: { get-all: { node: node-1, keys: 3 } } }
  - do: { get: { node: node-2, key: a } }`;

const figures = (scenario: Scenario, seed: number) => Promise.resolve(finish(seedFigures(scenario, seed)));

const columnOf = (planned: Planned, setting: string) => columnsOf(planned, [setting])[1]!;

describe("the client and the capacity", () => {
  const storm = planOf(
    "load: { for: 1s, client: { timeout: 1s, retries: 3 } }",
    "nodes: 3, capacity: { rate: 20 }",
  );

  it("are offered first where there can be a retry storm", () => {
    const labels = offerOf(storm).offered.map(({ label }) => label);
    expect(labels.slice(0, 3)).toEqual(["no retries", "retry budget of 500 tokens", "queue of 10"]);
    expect(labels).toEqual(
      expect.arrayContaining(["backoff from 200 ms", "deadline 2 s", "no idempotency keys"]),
    );
    const loop = planOf(
      "load: { for: 1s, client: { timeout: 1s, retries: 3, backoff: 50ms } }",
      "nodes: 3, capacity: { rate: 20 }",
    );
    expect(offerOf(loop).offered[1]).toEqual({ change: "client=budget", label: "retry budget" });
    expect(offerOf(planOf(light)).offered.slice(-2)).toEqual([
      { change: "client=driver", label: "retry loop" },
      { change: "client=budget", label: "retry budget" },
    ]);
  });

  it.each([
    ["client=driver", "retry-loop.yaml"],
    ["client=driver,w=3", "r-2-w-3-retry-loop.yaml"],
    ["client=simple", "simple-client.yaml"],
  ])("save the column %s under its label", (setting, name) => {
    expect(columnFile(columnsOf(storm, [setting])[1]!, []).file).toBe(name);
  });

  it("keep the fields that a setting does not name, also in a saved column", () => {
    const column = columnOf(storm, "client.backoff=1s,capacity.queue=5");
    const { planned, cluster } = parseScenario(columnFile(column, []).text, "saved.yaml");
    expect(planned!.client).toEqual({ timeout: 1_000, retries: 3, backoff: 1_000, retryOn: "other-node" });
    expect(cluster.capacity).toEqual({ rate: 20, queue: 5 });
    const clientWith = (setting: string, before = storm) =>
      columnOf(before, setting).scenario.planned!.client;
    const loop = { timeout: 1_000, retries: 3, backoff: 50, retryOn: "other-node" };
    expect([clientWith("client=driver"), clientWith("client=budget")]).toEqual([
      loop,
      { ...loop, budget: 500 },
    ]);
    const limited = planOf(
      "load: { for: 1s, client: { retries: 1, budget: 50, deadline: 2s, idempotent: false } }",
    );
    expect(clientWith("client.retries=2", limited)).toMatchObject({
      budget: 50,
      deadline: 2_000,
      idempotent: false,
    });
    expect(clientWith("client.budget=off,client.deadline=off,client.idempotent=true", limited)).toEqual({
      ...loop,
      timeout: 10_000,
      retries: 1,
      backoff: 0,
    });
    expect(columnOf(storm, "client=simple").scenario.planned!.client).toBeUndefined();
    expect(columnOf(storm, "capacity=off").scenario.cluster.capacity).toBeUndefined();
  });

  it.each([
    ["capacity.queue=5", "name capacity.rate too"],
    ["client.backoff=1s", "name client.retries too"],
    ["client.budget=500", "name client.retries too"],
    ["client.retries=1,client.budget=5", "at least 14"],
    ["client.retries=11", "at most 10"],
    ["client=fast", "driver"],
    ["capacity.rate=5,capacity.queue=2001", "at most 2"],
  ])("refuse %s", (setting, words) => {
    expect(() => columnOf(planOf(light), setting)).toThrow(words);
  });

  it("of a lab session are played again, with each request once", async () => {
    const lab = new DrivenLab();
    await lab.call("cluster.new", { nodes: 3 });
    await lab.call("capacity.set", { capacity: { rate: 5, queue: 3 } });
    await lab.call("load.set", { running: true, opsPerSecond: 20, client: { timeout: 500, retries: 2 } });
    await lab.pass(3_000);
    await lab.call("load.set", { running: false });
    await lab.pass(3_000);
    const planned = planOfLab(lab);
    const [own, again] = [runFigures(lab.recorded()).whole, finish(seedFigures(planned.scenario, 1)).whole];
    expect(again.requests).toBe(own.requests);
    for (const { failed, attempts, requests } of [own, again]) {
      expect(failed).toBeGreaterThan(0);
      expect(attempts).toBeGreaterThan(requests);
    }
    expect(finish(seedFigures(columnOf(planned, "capacity=off").scenario, 1)).whole.failed).toBe(0);
  });
});

describe("the columns", () => {
  it.each(Object.entries({ cut, script }))("of a %s make the same requests at the same times", (_, text) => {
    const planned = planOf(text);
    const first = askedIn(callsOf(planned.scenario));
    expect(first).toHaveLength(planned.plan.requests);
    const failures = columnsOf(planned, usual).map(({ scenario }, index) => {
      const calls = callsOf(scenario, index + 2);
      expect(askedIn(calls)).toEqual(first);
      const failed = calls.filter(({ outcome }) => outcome !== "ok").length;
      expect(finish(seedFigures(scenario, index + 2)).whole).toMatchObject({
        requests: calls.length,
        failed,
      });
      return failed;
    });
    expect(failures[1]).toBeLessThan(failures[0]!);
  });

  it("keep a write whose read has failed, and are read back from their files", () => {
    const planned = planOf(cut.replace("clients: 1", "contexts: 1"));
    for (const column of columnsOf(planned, ["r=3,requestTimeout=300ms"])) {
      const calls = callsOf(column.scenario);
      expect(calls).toHaveLength(planned.plan.requests);
      expect(calls.some(({ basis }) => basis !== undefined)).toBe(true);
      const { file, text } = columnFile(column, planned.plan.leftOut);
      expect(parseScenario(text, file)).toEqual(column.scenario);
    }
  });

  it("replace the options that the requests name", () => {
    const columns = columnsOf(planOf(cut.replace("clients: 1", "r: 3, w: 3")), [
      "R=1 W=1",
      "read-repair=off, hints=off",
    ]);
    expect(columns.map(({ label }) => label)).toEqual(["R 3, W 3", "R 1, W 1", "read-repair off, hints off"]);
    expect(finish(seedFigures(columns[1]!.scenario, 1)).whole.failed).toBe(0);
  });

  it("get their first seed before any gets its second, and keep it when cancelled", async () => {
    const planned = planOf("load: { for: 300ms }");
    const trials = new Trials(planned, columnsOf(planned, ["r=1"]));
    await trials.play([{ figures, close: () => Promise.resolve() }], () => {
      if (trials.state.done === 3) void trials.cancel();
    });
    expect(trials.state).toMatchObject({ status: "cancelled", done: 3, of: 10 });
    expect(trials.result.columns.map(({ runs }) => runs.map(({ seed }) => seed))).toEqual([[1, 2], [1]]);
  });
});

const offered = (cluster: string) => offerOf(planOf(light, cluster)).offered.map(({ change }) => change);

it("names the phases of partitions as the tables do", () => {
  const { scenario } = planOf(
    `load: { for: 4s, rate: 5 }
steps:
  - { at: 1s, do: { partition: { groups: [[A], [B], [C]] } } }
  - { at: 2s, do: [{ heal: cuts }, { partition: { groups: [[A, B], [B, C]], partial: true } }] }
  - { at: 3s, do: [{ heal: cuts }, { isolate: A }] }
  - { at: 4s, do: { heal: cuts } }`,
    "nodes: [A, B, C]",
  );
  const { phases } = finish(seedFigures(scenario, 1));
  expect(phases.flatMap(({ faults }) => faults)).toEqual([
    "3-way partition",
    "partition, bridged by B",
    "A cut off",
  ]);
});

it("offers only settings that are possible and new", () => {
  expect(offered("nodes: 5").slice(0, 3)).toEqual(usual);
  expect(offered("nodes: 5, r: 1, w: 1").slice(0, 3)).toEqual([...usual.slice(1), "r=2,w=2"]);
  for (const change of offered("nodes: 3, replication: { consistency: strong }").slice(0, 3))
    expect(change).toContain("consistency=eventual");
});

describe("a refusal", () => {
  it.each([
    ["r=4", "r = 4 can never be met"],
    ["n=4", "need 4 nodes"],
    ["r=0", "at least 1"],
    ["slopy=true", "sloppy"],
    ["fast", "names with values"],
    ["r=1,r=2", "twice"],
    ["consistency=strong,w=1", "no effect on strong requests"],
    ["raft.reads=lease,raft.preVote=off", "lease"],
  ])("of the setting %s has its reason", (setting, reason) => {
    expect(() => columnsOf(planOf(light), [setting])).toThrow(reason);
  });

  it("names what does not fit a setting", () => {
    const failover = planOf(
      `${light}\nsteps: [{ do: { kill-leader: {} } }]`,
      "nodes: 3, replication: { consistency: strong }",
    );
    expect(offerOf(failover).offered[0]!.label).toBe("raft reads lease");
    expect(() => columnsOf(failover, ["consistency=eventual"])).toThrow("needs a Raft leader");
    expect(() => columnsOf(planOf("load: { for: 1s, r: 3 }"), ["n=2"])).toThrow("its own quorum");
    expect(() => columnsOf(planOf(light), [...usual, "r=3"])).toThrow("1 to 3 settings");
  });

  it("names what cannot be played", () => {
    expect(() => planOf(light, "nodes: 3, kind: register")).toThrow("Only the store");
    expect(() => planOf("end: 1s")).toThrow("no requests");
    expect(() => planOf(`${light}\nsteps: [{ do: { hold: all } }, { do: { release: all } }]`)).toThrow(
      "by hand",
    );
    expect(() => planOf("load: { for: 1s, minOperations: 20001 }")).toThrow("at most 20,000");
    expect(planOf("load: { for: 1s, minOperations: 20000 }").plan.requests).toBe(20_000);
  });
});

describe("a session", () => {
  it.each(["eventual", "strong"] as const)(
    "that is %s keeps its load, also at paused and dead nodes",
    async (consistency) => {
      const lab = new DrivenLab();
      await lab.call("cluster.new", { nodes: 3, replication: { consistency } });
      await lab.pass(2_000);
      await lab.call("load.set", { running: true, opsPerSecond: 20, to: "all" });
      for (const act of ["node.pause", "node.resume", "node.kill"] as const) {
        await lab.call(act, { node: "node-3" });
        await lab.pass(700);
      }
      await lab.call("load.set", { running: false });
      await lab.pass(1_500);
      const seen = runFigures(lab.recorded());
      const { plan, scenario } = planOfLab(lab);
      const again = finish(seedFigures(scenario, 1));
      expect(plan.requests).toBe(seen.whole.requests);
      expect(seen.whole.failed).toBeGreaterThan(0);
      const during = ({ phases }: typeof seen) =>
        phases.filter(({ faults }) => faults.length > 0).map((phase) => [phase.name, phase.figures!.byNode]);
      expect(during(seen).length).toBeGreaterThan(1);
      expect(during(again)).toEqual(during(seen));
    },
  );

  it("keeps the time-out of its lab, which is unusual only for a scenario", async () => {
    const lab = new DrivenLab();
    await lab.call("cluster.new", { nodes: 3 });
    await lab.call("link.set", {
      from: "node-1",
      to: "node-2",
      settings: { latency: { kind: "constant", ms: 1_500 } },
    });
    await lab.call("data.put", { node: "node-1", key: "k", value: "v", w: 3 });
    const { plan, scenario } = planOfLab(lab);
    expect(scenario.cluster.requestTimeout).toBe(2_000);
    expect(callsOf(scenario).map(({ outcome }) => outcome)).toEqual(["ok"]);
    expect(plan.conditions.join()).not.toMatch(/timeout|a second/);
    expect(planOf("load: { rate: 20, for: 10s }", "nodes: 3").plan.conditions).toContain(
      "20 operations a second for 10 s",
    );
    const reads = [1, 3, 5].map((at) => `{ at: ${at}s, do: { get: { node: node-1, key: k } } }`);
    expect(planOf(`steps: [${reads.join()}]`, "nodes: 3").plan.conditions).toContain(
      "0.5 requests a second (measured) for 4 s",
    );
    expect(planOf(light, "nodes: 3, requestTimeout: 2s").plan.conditions).toContain("request timeout 2 s");
  });

  it("says that its slow motion is left out, and is refused after delivery by hand", async () => {
    const lab = new DrivenLab("slow");
    await lab.call("cluster.new", { nodes: 3 });
    await lab.call("data.put", { node: "node-1", key: "k", value: "v" });
    const { plan, scenario } = planOfLab(lab);
    expect(plan.leftOut.join()).toContain("Slow motion");
    expect(finish(seedFigures(scenario, 1)).whole.writes!.medianMs).toBeLessThan(20);
    await lab.call("hand.set", { on: true });
    expect(() => planOfLab(lab)).toThrow("by hand");
  });
});
