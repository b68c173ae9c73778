import { describe, expect, it } from "vitest";
import type { Operation } from "../../../../../shared/checks/types.ts";
import {
  failingWrites,
  refusedWrites,
  unrecoveredNodes,
} from "../../../../../shared/kinds/system/scenario/availability.ts";
import { scenarioOf } from "./scenarios.ts";

const ends: Record<string, Partial<Operation>> = {
  e: { outcome: "unknown", error: "error", reason: "no pool" },
  t: { outcome: "unknown", error: "timeout" },
  r: { outcome: "fail", error: "refused", reason: "sold out" },
};

/** One write each millisecond: a dot succeeds, and the letters are an error, a time-out and a refusal. */
const writes = (fromMs: number, signs: string, more: Partial<Operation> = {}): Operation[] =>
  signs.split("").map((sign, index) => {
    const at = fromMs + index;
    const times = { invoked: at, returned: at, invokedNs: at * 1e6, returnedNs: at * 1e6 };
    const request = { id: at, process: "c1", node: "A", f: "write", key: "x", input: at };
    return { ...request, ...times, output: null, outcome: "ok", ...ends[sign], ...more };
  });
const retries = (node: string, signs: string) => writes(9_000, signs, { node, process: `retry-${node}` });
const faults = [{ kind: "kill", from: 1_000, to: 2_000 }] as const;
const healthy = writes(0, ".".repeat(200));

describe("writes with no fault in force", () => {
  it.each([
    [
      /^40 of 60 attempts at add failed with no fault .*: no pool\.$/,
      writes(300, ".ee".repeat(20), { f: "add" }),
    ],
    [/^40 of 60 writes at B failed with no fault/, writes(300, ".ee".repeat(20), { node: "B" })],
    [/^40 of 60 writes failed after all faults/, writes(3_000, ".ee".repeat(20))],
    [/^20 of 60 writes timed out after all faults/, writes(3_000, "..t".repeat(20))],
  ])("do not pass: %s", (sentence, more) => {
    expect(failingWrites([...healthy, ...more], faults)).toEqual([expect.stringMatching(sentence)]);
  });

  it.each([
    ["half of them fail", writes(3_000, ".e".repeat(50))],
    ["all fail during a fault", writes(1_000, "e".repeat(900))],
    ["they were under way when it began", writes(600, "t".repeat(300), { returnedNs: 1.5e9 })],
    ["recovery is slow", writes(2_001, `${"e".repeat(900)}.`)],
    [
      "each client times out once",
      writes(3_000, `.${"t".repeat(16)}`).map((each) => ({ ...each, process: `c${each.id}` })),
    ],
    ["most are refused", writes(3_000, ".rrrr".repeat(200))],
    ["a cas finds another value", writes(3_000, ".".repeat(900), { f: "cas", output: false })],
  ])("pass if %s", (_, more) => {
    expect(failingWrites([...healthy, ...more], faults)).toEqual([]);
  });

  it("get a warning if most are refused, unless that is at a standby", () => {
    expect(refusedWrites(writes(0, ".rr".repeat(20)), [])[0]).toMatch(/40 of 60 .*sold out/);
    expect(refusedWrites([...healthy, ...writes(0, "r".repeat(400), { node: "B" })], [])).toEqual([]);
  });
});

it.each([
  ["an instance hangs", ".", "tt", 1],
  ["an instance refuses for ever", ".", "rr", 1],
  ["an instance comes back", ".", "ttr.", 0],
  ["the leader has changed", "r", "rr", 0],
])("at the end, %s", (_, earlierAtB, atA, gaps) => {
  const history = [
    ...healthy,
    ...writes(0, earlierAtB, { node: "B" }),
    ...retries("A", atA),
    ...retries("B", "."),
  ];
  expect(unrecoveredNodes(history, faults, true)).toHaveLength(gaps);
});

const expecting = (text: string) =>
  scenarioOf(`load: { for: 1s }\nexpect: [${text}]`, { operations: ["put", "get", "promote"] }).expect;

describe("an expectation", () => {
  it("of availability keeps the check of the load", () => {
    expect(expecting("workload: { availability: total }")).toEqual([
      { operations: { outcome: "ok", share: 1 } },
      { check: { model: "kv", is: "valid" } },
    ]);
  });

  it.each([
    ["f: promot", /has no operation "promot".*promote/],
    ["f: promote, share: 0.5", /outcome: ok/],
    ["outcome: ok, share: 0.5, count: 3", /keep one/],
    ["outcome: ok, share: 90", /0 to 1/],
  ])("of operations with %s is refused", (fields, message) => {
    expect(() => expecting(`operations: { ${fields} }`)).toThrow(message);
  });
});
