/** Conditional writes are judged alike in a run, in its history file and in its session. */
import { describe, expect, it } from "vitest";
import { checkAnswers } from "../../../../shared/checks/check-answers.ts";
import { historyToJsonLines } from "../../../../shared/checks/reading/json-lines.ts";
import { SessionHistory } from "../../../../shared/checks/recorded/session-history.ts";
import type { History } from "../../../../shared/checks/types.ts";
import { asKey, asRequestId } from "../../../../shared/ids.ts";
import type { Expected } from "../../../../shared/kinds/store/replication/types.ts";
import { storeHistoryOf } from "../../../../shared/kinds/store/scenario/client.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import type { CallRecord } from "../../../../shared/scenario/run.types.ts";
import { simulate } from "../../../../shared/simulation/simulate.ts";
import type { Detail, TraceEvent } from "../../../../shared/events/event.ts";
import { callOf, judged } from "../../scenario/expectations/record.ts";
import { TraceBuilder } from "../../trace/events.ts";
import { read as readFile } from "../history-files.ts";

const limits = { states: 100_000, isTimeUp: () => false };
const key = asKey("lock");
const far = Number.MAX_SAFE_INTEGER - 9;

/** The answer is the version that the write got, a mismatch, or none. Null is a delete. */
function write(
  value: string | null,
  answer: number | "mismatch" | "none",
  expected?: Expected,
  token?: string,
): CallRecord {
  const request = {
    kind: "data",
    key,
    quorum: {},
    ...(value === null ? { op: "delete" as const } : { op: "put" as const, value }),
    ...(expected && { expected }),
    ...(token !== undefined && { token }),
  } as const;
  if (typeof answer === "number") return callOf("A", request, { dots: [`raft:${answer}`] });
  if (answer === "none")
    return callOf("A", request, { outcome: "unknown", answer: null, client: `lost ${value}` });
  return callOf("A", request, {
    outcome: "fail",
    answer: { ok: false, definite: true, code: "compare_failed", message: "" },
  });
}

const read = (value: string, version: number): CallRecord =>
  callOf("A", { kind: "data", op: "get", key, quorum: {} }, { values: [value], dots: [`raft:${version}`] });

const at = (version: number): Expected => ({ version });

function sessionOf(events: readonly TraceEvent[]): History {
  const reader = new SessionHistory("s.lightcone");
  for (const event of events) reader.add(event);
  return reader.finish(false);
}

describe("a write that expects a version", () => {
  it.each<[string, string, CallRecord[]]>([
    ["a free lock is given once", "valid", [write("ann", 5, at(0)), write("bob", "mismatch", at(0))]],
    [
      "a free lock is given twice",
      "invalid",
      [write("ann", 5, at(0)), write("bob", 6, at(0)), read("bob", 6)],
    ],
    ["a free lock is refused", "invalid", [write("ann", "mismatch", at(0))]],
    [
      "a lock is released and taken",
      "valid",
      [write("ann", 5, at(0)), write(null, 6, at(5)), write("bob", 7, at(0))],
    ],
    [
      "a version is replaced twice",
      "invalid",
      [write("ann", 5), write("bob", 6, at(5)), write("eve", 7, at(5))],
    ],
    [
      "a version after a recovery is replaced twice",
      "invalid",
      [write("ann", far), write("bob", far + 1, at(far)), write("eve", far + 2, at(far))],
    ],
    ["an outdated version is deleted", "invalid", [write("ann", 5), write("bob", 6), write(null, 7, at(5))]],
    ["the present version is refused", "invalid", [write("ann", 5), write("bob", "mismatch", at(5))]],
    [
      "a renewal outdates a version",
      "valid",
      [write("ann", 5), write("ann", 6, at(5)), write("bob", "mismatch", at(5)), read("ann", 6)],
    ],
    ["a renewal is overlooked", "invalid", [write("ann", 5), write("ann", 6, at(5)), write("bob", 7, at(5))]],
    ["a version that never was is refused", "valid", [write("ann", 5), write("bob", "mismatch", at(99))]],
    ["a version that never was is accepted", "invalid", [write("ann", 5), write("bob", 6, at(99))]],
    [
      "a read shows the version of an unanswered write",
      "valid",
      [write("ann", "none"), read("ann", 5), write("bob", 6, at(5))],
    ],
    [
      "a retry gets the mismatch of its first attempt",
      "valid",
      [
        write("ann", 5),
        write("bob", "none", at(0), "t"),
        write(null, 7),
        write("bob", "mismatch", at(0), "t"),
      ],
    ],
    [
      "no answer shows the version",
      "unknown",
      [write("ann", "none"), write("bob", 6, at(5)), read("bob", 6)],
    ],
    [
      "an unanswered write has the same value",
      "unknown",
      [write("ann", 5), write("ann", "none"), write("bob", 7, at(5))],
    ],
    ["two values had the version", "unknown", [write("ann", 5), write("eve", 5), write("bob", 6, at(5))]],
  ])("%s: %s", (_, verdict, calls) => {
    const history = storeHistoryOf({ calls, events: [] });
    for (const each of [history, readFile(historyToJsonLines(history))]) {
      const found = checkAnswers("kv", each, limits);
      expect(found.verdict, found.summary).toBe(verdict);
      expect(found.summary.includes("was not judged")).toBe(verdict === "unknown");
    }
  });

  it("is not judged by a model without compare-and-set", () => {
    const history = storeHistoryOf({
      calls: [write("ann", 5, at(0)), write("bob", 6, at(0)), read("bob", 6)],
      events: [],
    });
    expect(checkAnswers("kv-append", history, limits)).toMatchObject({
      verdict: "unknown",
      summary: expect.stringContaining("only the model kv"),
    });
  });
});

const taking = (value: string, version: number, compared = "lock"): CallRecord => {
  const body = { compare: [{ key: compared, version: 0 }], success: [{ put: "lock", value }] };
  const transaction = { succeeded: true, results: [{ key: "lock", version }] };
  return callOf(
    "A",
    { kind: "transaction", body },
    { answer: { ok: true, values: [], dots: [], context: {}, transaction } },
  );
};
const check = (...calls: CallRecord[]) => judged({ check: { model: "kv" } }, { calls });

describe("the comparison of a transaction", () => {
  it("is the condition of its write", () => {
    expect(check(taking("ann", 5), write("bob", 6, at(5)), read("bob", 6)).verdict).toBe("holds");
    expect(check(taking("ann", 5), taking("bob", 6), read("bob", 6)).verdict).toBe("violated");
  });

  it("is said not to be judged when it is of another key", () => {
    expect(check(taking("ann", 5, "other"), read("ann", 5)).found).toContain("1 transaction was not judged");
  });
});

describe("a session", () => {
  it("has the conditions and versions of a run, and shows a lock that is given twice", () => {
    const text = `
name: locks
cluster: { nodes: [A], n: 1, r: 1, w: 1, replication: { consistency: strong } }
steps:
  - do:
      - put: { node: A, key: lock, value: ann, if: { version: 0 } }
      - put: { node: A, key: lock, value: bob, if: { version: 0 } }
      - put: { node: A, key: lock, value: eve, if: { value: ann } }
expect:
  - check: { model: kv }
`;
    const scenario = parseScenario(text, "locks.yaml");
    const { record, verdict } = simulate({ scenario, seed: 1, version: "test", buggify: false });
    expect(verdict.verdict).toBe("holds");
    const history = sessionOf(record.events);
    const versions = storeHistoryOf(record).map(({ version }) => version);
    expect(history.map(({ version }) => version)).toEqual(versions);
    expect(history).toMatchObject([
      { if: { version: 0 }, version: expect.any(Number) },
      { if: { version: 0 }, isMismatch: true },
      { if: { value: "ann" } },
    ]);
    expect(checkAnswers("kv", history, limits).verdict).toBe("valid");
    const twice = history.with(2, { ...history[2]!, if: { version: 0 } });
    expect(checkAnswers("kv", twice, limits).verdict).toBe("invalid");
  });

  it.each<[string, string, Detail, Detail]>([
    ["among a lab's options", "invalid", { options: { if: { version: 0 } } }, { ok: true, version: 6 }],
    ["nowhere", "unknown", {}, { ok: false, error: "compare_failed" }],
  ])("of an earlier version, with the condition %s, is %s", (_, verdict, asked, answered) => {
    const trace = new TraceBuilder();
    const puts: [Detail, Detail][] = [
      [{ value: "ann" }, { ok: true, version: 5 }],
      [{ value: "bob", ...asked }, answered],
    ];
    for (const [index, [request, reply]] of puts.entries()) {
      const about = { op: "put", key, request: asRequestId(`r${index}`) } as const;
      trace.local("A", "request", { ...about, detail: request });
      trace.local("A", "reply", { ...about, detail: reply });
    }
    const found = checkAnswers("kv", sessionOf(trace.events), limits);
    expect(found.verdict).toBe(verdict);
    expect(found.summary.includes("does not contain conditions")).toBe(verdict === "unknown");
  });
});
