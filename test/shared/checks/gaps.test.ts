/** A stored history gets its model's verdict, and the gaps in its evidence are warnings unless it could not have failed. */
import { expect, it } from "vitest";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";
import {
  checkHistory,
  type CheckOptions,
  type ModelName,
  parseHistory,
} from "../../../main/library/check.ts";
import { histories } from "../../promises/releases/verdicts/histories.ts";
import { invoke, jsonLines, ok } from "./history-files.ts";

function check(name: string, options: Partial<CheckOptions> = {}) {
  const [model, ...operations] = histories[name]!;
  return checkHistory(parseHistory(jsonLines(...operations.flat())), {
    model: model as ModelName,
    ...options,
  });
}

it.each([
  ["unread-key", /Key b was written, but not read/],
  ["idle-fault", /none has tested anything/],
  ["one-id", /Only one id/],
  ["transfer-unseen", /stale or transfers are lost/],
  ["lagging-reader", /stale or lost/],
  ["unchanged-counter", /No acknowledged addition changed/],
])("%s is valid with a warning, and unknown if evidence is required", (name, words) => {
  const gap = expect.stringMatching(words);
  expect(check(name)).toMatchObject({ verdict: "valid", notes: [gap], evidence: { missing: [gap] } });
  expect(check(name, { requireEvidence: true })).toMatchObject({ verdict: "unknown", summary: gap });
});

it.each([
  ["writes-failed", /No write succeeded/],
  ["cas-failed", /No cas succeeded/],
  ["read-first", /not read afterwards/],
  ["one-transaction", /not read afterwards/],
  ["one-acquire", /not read afterwards/],
])("%s is unknown", (name, words) => {
  expect(check(name)).toMatchObject({ verdict: "unknown", summary: expect.stringMatching(words) });
});

/** A line is "process type f value", or "start" or "stop" of a crash. */
function historyOfLines(text: string) {
  const lines = text.split(", ").map((line) => {
    const [process, type, f, value = "null"] = line.split(" ");
    return type === undefined
      ? { process: "nemesis", type: "info", f: line, value: "kill A", kind: "crash" }
      : { process, type, f, value: JSON.parse(value) as unknown };
  });
  return parseHistory(jsonLines(...lines));
}

const written = "a invoke write 1, a ok write 1";
const read = "b invoke read, b ok read 1";
const failedRead = "b invoke read, b fail read";
const register = {
  init: () => null,
  step: (state: unknown, { f, input }: { f: string; input: unknown }) =>
    f === "read" ? { state, output: state } : { state: input },
} as CheckOptions["model"];

it.each([
  ["unknown", "all writes fail", "a invoke write 1, a fail write 1, b invoke read, b ok read"],
  [
    "unknown",
    "no read shows a write that timed out",
    "a invoke write 1, a info write 1, b invoke read, b ok read",
  ],
  ["unknown", "it only reads, and finds nothing", "b invoke read, b ok read"],
  ["unknown", "the only read comes first", `b invoke read, b ok read, ${written}`],
  ["unknown", "the only read overlaps the write, and misses it", `b invoke read, ${written}, b ok read`],
  ["unknown", "all reads after a fault fail", `${written}, ${read}, start, stop, ${failedRead}`],
  ["unknown", "all reads in a fault that lasts fail", `${written}, ${read}, start, ${failedRead}`],
  ["unknown", "only reads during the fault succeed", `${written}, start, ${read}, stop, ${failedRead}`],
  ["valid", "one read after the fault succeeds", `${written}, start, stop, ${read}, ${failedRead}`],
  ["valid", "reads fail only during the fault", `${written}, start, ${failedRead}, stop, ${read}`],
  ["valid", "it ends with a fault", `${written}, ${read}, start, stop`],
  ["valid", "it ends with a write", `${written}, ${read}, start, stop, a invoke write 2, a ok write 2`],
])("a history is %s if %s", (verdict, _, text) => {
  for (const model of ["register" as const, register])
    expect(checkHistory(historyOfLines(text), { model }).verdict).toBe(verdict);
});

it.each([
  ["valid", "a read shows the write that it overlaps", `b invoke read, ${written}, b ok read 1`],
  ["valid", "a read shows a write that timed out", `c invoke write 1, c info write 1, ${read}, ${written}`],
  [
    "invalid",
    "a wrong read comes before the gap",
    `${written}, b invoke read, b ok read 2, start, ${failedRead}`,
  ],
])("a history is %s if %s", (verdict, _, text) => {
  expect(checkHistory(historyOfLines(text), { model: "register" }).verdict).toBe(verdict);
});

it("has no warning without a gap", () => {
  expect(check("fresh").notes).toBeUndefined();
});

it.each<[ModelName, string, unknown, unknown]>([
  ["register", "write", 1, 1],
  ["set", "add", 5, 1],
  ["g-set", "add", 5, 1],
  ["g-counter", "add", 5, 5],
  ["txn-list-append", "txn", [["append", 1, 1]], [["append", 1, 1]]],
  ["kafka", "send", [["send", "k", 1]], [["send", "k", [0, 1]]]],
])("is unknown under %s if no answer was compared", (model, f, value, answer) => {
  const history = parseHistory(jsonLines(invoke(0, f, { value }), ok(0, f, { value: answer })));
  expect(checkHistory(history, { model }).verdict).toBe("unknown");
});

it("passes a user's model with a warning, unless it compares nothing", () => {
  const comparing = { init: () => null, step: () => ({ state: null, output: 1 }) };
  const blind = { init: () => null, step: () => ({ state: null }) };
  expect(checkHistory(historyOfLines(read), { model: comparing })).toMatchObject({
    verdict: "valid",
    notes: expect.arrayContaining([expect.stringMatching(/^Warning: The history has only reads/)]),
  });
  expect(checkHistory(historyOfLines(read), { model: blind }).verdict).toBe("unknown");
});

it("refuses to require evidence under Maelstrom's rules", () => {
  expect(() => check("fresh", { requireEvidence: true, maelstromRules: true })).toThrow(/leave one out/);
});

it.each([
  ["unknown", "b", null],
  ["valid", "a", "1"],
])("a put of the key a is %s after a read of %s", (verdict, key, value) => {
  const lines = jsonLines(
    ...["invoke", "ok"].map((type) => ({ process: 0, type, f: "put", key: "a", value: "1" })),
    { process: 0, type: "invoke", f: "get", key },
    { process: 0, type: "ok", f: "get", key, value },
  );
  expect(checkHistory(parseHistory(lines), { model: "kv" }).verdict).toBe(verdict);
});

it.each([
  ["unknown", "typo"],
  ["holds", "k"],
])("steps are judged %s if they read %s after their last fault", (verdict, key) => {
  const steps = [
    { put: { node: "A", key: "k", value: "v" } },
    { get: { node: "A", key: "k" } },
    { kill: "C" },
    { get: { node: "A", key } },
  ];
  const text = JSON.stringify({
    name: "s",
    cluster: { nodes: ["A", "B", "C"] },
    steps: steps.map((step) => ({ after: "100ms", do: step })),
    expect: [{ check: { model: "kv" } }],
  });
  const result = simulate({
    scenario: parseScenario(text, "s.yaml"),
    seed: 1,
    version: "test",
    buggify: false,
  });
  expect(result.verdict.verdict).toBe(verdict);
});

it.each<[ModelName, string, unknown, unknown]>([
  ["g-set", "read", null, []],
  ["g-counter", "read", null, 0],
  ["txn-list-append", "txn", [["r", 1, null]], [["r", 1, []]]],
])("is unknown under %s if nothing is written or found", (model, f, value, answer) => {
  const history = parseHistory(jsonLines(invoke(0, f, { value }), ok(0, f, { value: answer })));
  expect(checkHistory(history, { model })).toMatchObject({
    verdict: "unknown",
    summary: expect.stringContaining("has no write"),
  });
});

const operation = (f: string, key: string, type: string, value: string | null = null) => [
  { process: 0, type: "invoke", f, key, value: f === "put" ? value : null },
  { process: 0, type, f, key, value },
];

it("is unknown if only the reads of unwritten keys succeed after the last fault", () => {
  const lines = jsonLines(
    ...operation("put", "a", "ok", "1"),
    ...operation("get", "a", "ok", "1"),
    ...["start", "stop"].map((f) => ({
      process: "nemesis",
      type: "info",
      f,
      value: "kill A",
      kind: "crash",
    })),
    ...operation("get", "a", "fail"),
    ...operation("get", "b", "ok"),
  );
  expect(checkHistory(parseHistory(lines), { model: "kv" })).toMatchObject({
    verdict: "unknown",
    summary: expect.stringContaining("after the last fault"),
  });
});

it("a load that only reads is unknown", () => {
  const text = JSON.stringify({
    name: "s",
    cluster: { nodes: ["A", "B", "C"] },
    load: { for: "1s", mix: { get: 1, put: 0 } },
  });
  const scenario = parseScenario(text, "s.yaml");
  expect(simulate({ scenario, seed: 1, version: "test", buggify: false }).verdict.verdict).toBe("unknown");
});
