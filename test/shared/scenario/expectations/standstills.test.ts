/** Verdicts on runs in which the lab stood still, on records made by hand. Times count from the cluster's readiness. */
import { describe, expect, it } from "vitest";
import { labLane, type RecordedEvent } from "../../../../shared/events/event.ts";
import { judge } from "../../../../shared/scenario/expectations/judge.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import type { CallAnswer, CallRecord, RunRecord } from "../../../../shared/scenario/run.types.ts";
import { onClockOfEvents } from "../../../../shared/scenario/standstills.ts";
import { callOf, get, nodeIds, put } from "./record.ts";

const start = 1_000_000;
const limits = { states: 1_000_000, isTimeUp: () => false };

function eventOf(node: string, name: string, at: number, detail: object): RecordedEvent {
  const op = node === labLane ? "lab" : "internal";
  const event = {
    id: at,
    node,
    life: 1,
    seq: at,
    at: start + at,
    type: "local",
    op,
    name,
    clock: null,
    detail,
  };
  return event as RecordedEvent;
}

const stood = (from: number, to: number) =>
  eventOf(labLane, "stood-still", to, { from: start + from, to: start + to, ms: to - from });

const recordOf = (calls: readonly CallRecord[], events: readonly RecordedEvent[]): RunRecord => ({
  events: [eventOf(labLane, "note", 1, { text: "The run begins." }), ...events],
  calls,
  snapshots: new Map(),
  final: [],
  nodes: nodeIds("n0", "n1"),
  span: { from: start, to: start + 100_000 },
  ending: { nodes: nodeIds("n0", "n1"), unready: null },
});

const during = (invokedAt: number, returnedAt = invokedAt + 1) => ({ invokedAt, returnedAt });
const timeout: CallAnswer = { ok: false, definite: false, code: "timeout", message: "No answer came." };
const timedOut = { outcome: "unknown", answer: timeout } as const;

function judgeOf(text: string) {
  const scenario = parseScenario(`name: x\n${text}`, "x.yaml");
  return (calls: readonly CallRecord[], ...events: RecordedEvent[]) =>
    judge(scenario, { ...recordOf(calls, events), kind: scenario.cluster.kind }, limits);
}

const answered = (result: object) => ({ answer: { ok: true, values: [], result } as CallAnswer });

const send = (message: number, more: Partial<CallRecord>) =>
  callOf(
    "n0",
    { kind: "call", request: { kind: "broadcast", message } as never },
    { ...answered({}), ...more },
  );

const finalReads = (...answers: number[][]) =>
  answers.map((messages, index) =>
    callOf(
      `n${index}`,
      { kind: "call", request: { kind: "read" } },
      { client: `final-n${index}`, ...during(60_000 + 2 * index), ...answered(messages) },
    ),
  );

const timingOut = (...times: number[]) => [
  send(1, during(10)),
  ...times.map((at) => send(at, { ...during(at, at + 5_000), ...timedOut })),
  ...finalReads([1], [1]),
];

const crash = (at: number) =>
  eventOf("n0", "misbehaved", at, { kind: "ended", text: "n0 has ended.", isFatal: true });

const judgedBy = (expectation: string) => judgeOf(`cluster: { nodes: [n0, n1] }\nexpect: [${expectation}]`);

const write = (more: Partial<CallRecord>) => callOf("n0", put("k", "a"), more);

describe("a broadcast", () => {
  const judged = judgeOf(`
cluster: { kind: program, nodes: 2, settings: { command: [node], workload: broadcast } }
calm: 10s
expect: [{ workload: { availability: total } }]`);

  it("that misses a message is unknown only if the standstill fell into the calm", () => {
    const calls = [send(1, during(10)), ...finalReads([1], [])];
    expect(judged(calls).verdict).toBe("violated");
    expect(judged(calls, stood(1_000, 16_000)).verdict).toBe("violated");
    const { verdict, results } = judged(calls, stood(40_000, 55_000));
    expect(verdict).toBe("unknown");
    expect(results[0]!.found).toMatch(/^The lab stalled for 15 s, so this proves nothing: run it again\. /);
    expect(results[0]).not.toHaveProperty("refuted");
  });

  it("that invents a message stays violated", () => {
    const calls = [send(1, during(10)), ...finalReads([1], [1, 99])];
    expect(judged(calls, stood(40_000, 55_000)).verdict).toBe("violated");
  });

  it("keeps its pass", () => {
    const calls = [send(1, during(10)), ...finalReads([1], [1])];
    expect(judged(calls, stood(40_000, 55_000)).verdict).toBe("holds");
  });

  it("is excused only the time-outs of the standstill", () => {
    expect(judged(timingOut(900)).verdict).toBe("violated");
    expect(judged(timingOut(900), stood(1_000, 5_800)).verdict).toBe("unknown");
    expect(judged(timingOut(900, 30_000), stood(1_000, 5_800)).verdict).toBe("violated");
  });

  it("is excused only a crash on waking", () => {
    expect(judged([], stood(1_000, 16_000), crash(16_100)).verdict).toBe("unknown");
    expect(judged([], stood(1_000, 16_000), crash(30_000)).verdict).toBe("violated");
    expect(judged([], crash(500), stood(1_000, 16_000)).verdict).toBe("violated");
  });
});

describe("the store", () => {
  const standstill = stood(1_000, 16_000);

  it("stays violated by a stale read", () => {
    const calls = [write(during(10)), callOf("n1", get("k"), during(16_100))];
    expect(judgedBy("{ check: { model: kv } }")(calls, standstill).verdict).toBe("violated");
  });

  it.each(["{ outcome: ok, share: 1 }", "{ outcome: unknown, count: 0 }"])(
    "is excused %s only by a standstill that it has met",
    (wanted) => {
      const judged = judgedBy(`{ operations: ${wanted} }`);
      const ok = write(during(10));
      expect(judged([ok, write({ ...during(900, 16_001), ...timedOut })], standstill).verdict).toBe(
        "unknown",
      );
      expect(judged([ok, write({ ...during(20, 900), ...timedOut })], standstill).verdict).toBe("violated");
    },
  );

  it("is excused an event that did not come", () => {
    const judged = judgedBy("{ event: { name: reply } }");
    expect([judged([]).verdict, judged([], standstill).verdict]).toEqual(["violated", "unknown"]);
  });
});

it("moves the interpreter's times past each standstill", () => {
  const calls = [during(10, 999), during(999, 1_001), during(2_500)].map((times) =>
    callOf("n0", get("k"), times),
  );
  const moved = onClockOfEvents(recordOf(calls, [stood(1_000, 16_000), stood(17_000, 20_000)]));
  expect(moved.calls).toMatchObject([during(10, 999), during(999, 16_001), during(20_500)]);
  expect(moved.span).toEqual({ from: start, to: start + 118_000 });
});
