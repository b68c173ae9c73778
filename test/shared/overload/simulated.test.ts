/** The capacity and the retrying client in simulated runs. */
import { describe, expect, it } from "vitest";
import { nativeHasher } from "../../../main/scenario/native-hasher.ts";
import { detailOf, isLab } from "../../../shared/events/typed.ts";
import { runHistory } from "../../../shared/kinds/dialects.ts";
import { explainRun } from "../../../shared/report/explained.ts";
import { reportLines } from "../../../shared/report/lines.ts";
import { runPage, runReport } from "../../../shared/report/run.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { expand } from "../../../shared/scenario/plan.ts";
import type { RunRecord } from "../../../shared/scenario/run.types.ts";
import type { Scenario } from "../../../shared/scenario/schema.ts";
import { scenarioToYaml } from "../../../shared/scenario/write.ts";
import { minimise } from "../../../shared/simulation/minimise.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";

const parse = (yaml: string) => parseScenario(`name: test\n${yaml}`, "test.yaml");
const run = (scenario: Scenario) =>
  simulate({ scenario, seed: 1, version: "test", buggify: false, hasher: nativeHasher() });

function play(yaml: string) {
  const result = run(parse(yaml));
  expect(result.verdict.broken).toBeNull();
  return result;
}

/** When the nodes took up each request, in tenths of a second. */
const servedAt = ({ events, span }: RunRecord) =>
  events.filter(({ name }) => name === "request").map(({ at }) => Math.round((at - span!.from) / 100));
const endsOf = ({ calls }: RunRecord) => calls.map(({ answer }) => (answer!.ok ? "ok" : answer!.code));

/** Four clients write at node A at once, and it admits one request a second. */
const burst = (steps: string, client = "", capacity = ", capacity: { rate: 1 }") =>
  play(`
cluster: { nodes: [A, B, C]${capacity} }
planned:
  ${client}
  operations:
${[1, 2, 3, 4].map((n) => `    - { at: ${100 + n}ms, client: c${n}, do: { put: { node: A, key: k${n}, value: v } } }`).join("\n")}
steps: [${steps}]
`).record;
const wait = "{ at: 7s, do: { note: end } }";

describe("a node's queue", () => {
  it("is held by a pause", () => {
    const record = burst("{ at: 500ms, do: { pause: A } }, { at: 3s, do: { resume: A } }");
    expect(servedAt(record)).toEqual([1, 30, 40, 50]);
    expect(endsOf(record)).toEqual(["ok", "ok", "ok", "ok"]);
  });

  it("is emptied by a kill, and the next process has the same capacity", () => {
    const gets = [1, 2].map(
      (n) => `{ at: 6s, background: true, do: { get: { node: A, key: k1, client: g${n} } } }`,
    );
    const record = burst(`{ at: 500ms, do: { kill: A } }, { at: 1s, do: { restart: A } }, ${gets.join()}`);
    expect(servedAt(record)).toEqual([1, 60, 70]);
    expect(record.calls.map(({ outcome }) => outcome).join()).toBe("ok,unknown,unknown,unknown,ok,ok");
  });

  it("is left alone by a heal", () => {
    expect(servedAt(burst("{ at: 500ms, do: { heal: all } }"))).toEqual([1, 11, 21, 31]);
  });

  it("limits a node that was paused when the capacity was set", () => {
    const steps = "{ do: [{ pause: A }, { capacity: { rate: 1 } }] }, { at: 1s, do: { resume: A } }";
    expect(servedAt(burst(steps, "", ""))).toEqual([10, 20, 30, 40]);
  });

  it("rejects what does not fit, which then certainly has no effect", () => {
    const record = burst("", "", ", capacity: { rate: 1, queue: 1 }");
    expect(endsOf(record)).toEqual(["ok", "ok", "busy", "busy"]);
    expect(record.calls.at(-1)!.outcome).toBe("fail");
  });

  it("serves requests whose clients have abandoned them", () => {
    const record = burst(wait, "client: { timeout: 300ms }");
    expect(endsOf(record)).toEqual(["ok", "timed_out", "timed_out", "timed_out"]);
    expect(servedAt(record)).toEqual([1, 11, 21, 31]);
  });

  it("is emptied at the end of the run, before the final reads", () => {
    const { record, verdict } = play(`
cluster: { nodes: [A, B, C], capacity: { rate: 2 }, replication: { consistency: strong } }
load: { rate: 40, for: 2s, keys: 2, client: { timeout: 300ms, retries: 1 } }
expect: [{ check: { model: kv } }]
`);
    const lifted = record.events.findLast((event) => isLab(event, "capacity"))!;
    const later = record.events.filter(({ name, at }) => name === "request" && at > lifted.at);
    expect(detailOf(lifted, "capacity")).toEqual({});
    expect(later.filter((event) => detailOf(event, "request").attempt !== undefined)).toEqual([]);
    const finals = record.calls.filter(({ invokedAt }) => invokedAt + record.span!.from > lifted.at);
    expect(finals.length).toBeGreaterThanOrEqual(6);
    expect(finals.filter((call) => call.outcome !== "ok" || call.returnedAt! - call.invokedAt > 250)).toEqual(
      [],
    );
    expect(verdict.verdict).not.toBe("violated");
  });
});

const requestsOf = ({ events }: RunRecord) =>
  events.filter((event) => isLab(event, "client-request")).map((event) => detailOf(event, "client-request"));

const fails = (candidate: Scenario) => run(candidate).verdict.results[0]!.verdict === "violated";

/** Reads a counter whose one increment was retried, and whose first attempt was served late. */
function counted(client: string) {
  const { record, verdict } = play(`
cluster: { nodes: [A, B, C], capacity: { rate: 50 }, replication: { conflicts: { hits: counter } } }
planned:
  client: { timeout: 500ms, retries: 1${client} }
  operations: [{ at: 200ms, client: c, do: { put: { node: A, key: hits, value: "1", context: blind } } }]
steps:
  - { at: 100ms, do: { pause: A } }
  - { at: 1s, do: { resume: A } }
  - { at: 2s, do: { get: { node: B, key: hits, r: 3 } } }
expect: [{ explained-reads: true }, { no-lost-writes: true }]
`);
  expect(verdict.verdict).toBe("holds");
  return record.calls.at(-1)!.answer;
}

it("applies a retried write twice only without an idempotency key, and the checkers allow that", () => {
  expect(counted("")).toMatchObject({ values: ["1"] });
  expect(counted(", idempotent: false")).toMatchObject({ values: ["2"] });
});

describe("a load with retries", () => {
  const yaml = `
cluster: { nodes: [A, B, C], capacity: { rate: 100, queue: 50 } }
load: { rate: 20, for: 4s, keys: 3, client: { timeout: 200ms, retries: 1, backoff: 20ms, retryOn: same-node, keys: zipfian } }
steps:
  - { at: 1s, do: { pause: C } }
  - { at: 2s, do: { resume: C } }
  - { at: 5s, do: { capacity: off } }
expect: [{ operations: { outcome: unknown, count: 0 } }, { explained-reads: true }]
`;

  it("sends all attempts of a write, and no other write, with one idempotency key", () => {
    const writes = play(yaml).record.calls.flatMap(({ call: { request } }) =>
      request.kind === "data" && request.op === "put" ? [[request.token, request.value]] : [],
    );
    const distinct = (of: (write: (typeof writes)[number]) => unknown) => new Set(writes.map(of)).size;
    const values = distinct(([, value]) => value);
    expect(writes.length).toBeGreaterThan(values);
    expect([distinct(([token]) => token), distinct(String)]).toEqual([values, values]);
  });

  it("is reported as requests and as attempts", () => {
    const { record, verdict } = play(yaml);
    const judged = { record, history: runHistory(record), ...explainRun(record, verdict), isVirtual: true };
    const report = runReport("test", verdict, judged, { again: { command: "" } });
    const puts = requestsOf(record).filter(({ op }) => op === "put");
    const ok = puts.filter(({ attempts }) => attempts!.at(-1)!.error === undefined);
    const attempts = puts.flatMap((request) => request.attempts!).length;
    const text = reportLines(report).join("\n");
    expect(text).toContain(
      `put: ${ok.length} ok, ${puts.length - ok.length} unknown, in ${attempts} attempts`,
    );
    expect(text).toMatch(/^evidence +attempts +\w+: /m);
    expect(text).toMatch(/^recovery +Recovery /m);
    expect(text).toContain(`put attempts: ${attempts - ok.length} × `);
    expect(text).toContain(` of ${requestsOf(record).length} operations`);
    const { latency } = report.timing.requests!.find(({ f }) => f === "put")!;
    expect(latency!.max).toBeCloseTo(Math.max(...ok.map(({ ms }) => ms!)), 2);
    expect(latency!.max).toBeGreaterThan(200);
    expect(runPage(report, judged).requests!.all).toHaveLength(requestsOf(record).length);
  });

  it("counts a cas as the history does", () => {
    const { record, verdict } = play(`
cluster: { nodes: [A, B, C], replication: { consistency: strong } }
load: { rate: 100, for: 500ms, keys: 1, mix: { put: 0, get: 0, cas: 1 }, client: {} }
`);
    const judged = { record, history: runHistory(record), ...explainRun(record, verdict) };
    const { timing } = runReport("test", verdict, judged, { again: { command: "" } });
    const count = judged.history.filter(({ f }) => f === "cas").length;
    expect(endsOf(record)).toContain("compare_failed");
    expect(timing.requests).toContainEqual(expect.objectContaining({ f: "cas", ok: count, attempts: count }));
  });

  it("is the same run when it is written as a file, or as a plan", () => {
    const scenario = parse(yaml);
    const limited = parse(
      yaml.replace("retries: 1", "retries: 1, budget: 28, deadline: 1.5s, idempotent: false"),
    );
    expect(parseScenario(scenarioToYaml(limited), "again.yaml")).toEqual(limited);
    expect(scenarioToYaml(expand(limited, 1))).toMatch(/budget: 28,?\s+deadline: 1.5s,?\s+idempotent: false/);
    const [again, planned] = [scenario, expand(scenario, 1)].map((each) =>
      parseScenario(scenarioToYaml(each), "again.yaml"),
    );
    expect(again).toEqual(scenario);
    expect(requestsOf(run(planned!).record)).toEqual(requestsOf(run(scenario).record));
  });

  it("keeps its client and its capacity when it is minimised", () => {
    const scenario = parse(yaml.replace("for: 4s", "for: 1500ms"));
    const small = minimise({ scenario, seed: 1, fails, budget: 8 });
    const kept = parseScenario(scenarioToYaml(small.scenario), "small.yaml");
    expect(small.after.operations).toBeLessThan(small.before.operations);
    expect(kept.planned!.client).toEqual({ timeout: 200, retries: 1, backoff: 20, retryOn: "same-node" });
    expect(kept.cluster.capacity).toEqual({ rate: 100, queue: 50 });
    expect(fails(kept)).toBe(true);
  });
});
