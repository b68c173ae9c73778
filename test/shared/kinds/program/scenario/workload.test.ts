/** The verdict on a run of programs, from its calls, its events and the host's counts. */
import { describe, expect, it } from "vitest";
import type { ProgramCounts } from "../../../../../shared/kinds/program/counts.ts";
import type { ProgramRequest } from "../../../../../shared/kinds/program/types.ts";
import { failed } from "../../../../../shared/scenario/client-answers.ts";
import { idleFaultWarnings } from "../../../../../shared/scenario/expectations/idle-faults.ts";
import { judge } from "../../../../../shared/scenario/expectations/judge.ts";
import type { CallAnswer, ClientCall } from "../../../../../shared/scenario/run.types.ts";
import type { Detail, RecordedEvent } from "../../../../../shared/events/event.ts";
import { answered, played, scenarioOf } from "./scenarios.ts";

interface Case {
  readonly workload?: string;
  readonly rest?: string;
  readonly answer?: (call: ClientCall) => CallAnswer;
  readonly events?: readonly object[];
  readonly counts?: Partial<ProgramCounts>;
  readonly blocked?: number;
}

const load = "load: { for: 1s, rate: 40 }\n";
const replay = "load: { for: 1s, replay: [{ id: 1, at: 500ms, client: 1, f: generate }] }";
const ownId = ({ id }: ClientCall): CallAnswer => ({ ok: true, values: [], result: id });
const timeout = failed("timeout", "n1 did not answer generate within 5 s.", false);
const firstLate = (call: ClientCall) => (call.id === 1 ? timeout : ownId(call));
const onceLate = (call: ClientCall) => (call.id === 5 ? timeout : ownId(call));

function judged({
  workload = "unique-ids",
  rest = load,
  answer = ownId,
  events = [],
  blocked = 0,
  counts,
}: Case) {
  const scenario = scenarioOf(workload, 3, rest);
  const cluster = lab("cluster", { nodes: [...scenario.cluster.nodes], features: ["program"] });
  const recorded = [cluster, ...events].map((event, id) => ({
    id,
    at: 100 + id,
    seq: id,
    life: 1,
    clock: null,
    ...event,
  }));
  const all = { betweenNodes: 100, lost: { blocked }, misbehaviours: [], ...counts };
  const views = [{ node: scenario.cluster.nodes[0]!, running: true, counts: all }];
  const record = played(scenario, { answer }).run.record(recorded as RecordedEvent[], views);
  const whole = judge(scenario, record, { states: 1e6, isTimeUp: () => false });
  return { ...whole.results.at(-1)!, verdict: whole.verdict, warnings: idleFaultWarnings(record, whole) };
}

const lab = (name: string, detail: Detail) => ({ node: "lab", type: "local", op: "lab", name, detail });
const partition = lab("partition", { kind: "custom", cut: ["n0>n1", "n1>n0"] });
const heal = lab("heal", { id: 1 });
const oneWay = (to: string) => lab("link", { from: "n0", to, settings: { blocked: true } });
const lost = { node: "n0", peer: "n1", type: "lost", op: "put", name: "X", detail: { reason: "blocked" } };
const storm = (faults: string) => `${load}storm: { for: 1s, faults: [${faults}] }`;

const echoes = ({ id, request }: ClientCall): CallAnswer =>
  id === 5
    ? timeout
    : {
        ok: true,
        values: [],
        result: (request as unknown as { request: ProgramRequest }).request["echo"]!,
      };

describe("the history", () => {
  it("decides when a scenario expects nothing", () => {
    expect(judged({})).toMatchObject({ verdict: "holds", words: "the workload unique-ids passes" });
    expect(judged({ answer: () => ({ ok: true, values: [], result: 7 }) }).verdict).toBe("violated");
  });

  it("is not a pass when it is empty", () => {
    expect(judged({ rest: "load: { for: 1s, rate: 0 }" }).verdict).toBe("unknown");
  });

  it("fails when a kind of operation never succeeds", () => {
    expect(judged({ answer: () => timeout })).toMatchObject({
      verdict: "violated",
      found: expect.stringMatching(/No generate succeeded in \d+ attempts\..* The reason: n1 did not answer/),
    });
  });

  it.each([
    ["", 40, "violated", "a cas found nothing"],
    ["maelstromRules: true", 40, "holds", "Linearizable"],
    ["maelstromRules: true", 400, "violated", "No cas succeeded"],
  ])("with { %s } at the rate %i, a store that finds no key for a cas: %s", (rules, rate, verdict, found) => {
    const values = new Map<unknown, unknown>();
    const answer = ({ request }: ClientCall): CallAnswer => {
      const { kind, key, value } = (request as unknown as { request: Record<string, unknown> }).request;
      if (kind === "write") values.set(key, value);
      if (kind === "cas" || !values.has(key)) return failed("key-does-not-exist", "No key.", true);
      return kind === "write" ? answered : { ok: true, values: [], result: values.get(key) as number };
    };
    const rest = `load: { for: 1s, rate: ${rate} }\nexpect: [workload: { ${rules} }]`;
    expect(judged({ workload: "lin-kv", rest, answer })).toMatchObject({
      verdict,
      found: expect.stringContaining(found),
    });
  });

  it("fails on one malformed reply, which Maelstrom's rules pass", () => {
    const wrong = failed("malformed-reply", 'The reply of n1 to generate lacks the field "id".', false);
    const answer = (call: ClientCall) => (call.id === 5 ? wrong : ownId(call));
    expect(judged({ answer })).toMatchObject({
      verdict: "violated",
      found: expect.stringContaining(
        '1 reply is malformed. The reply of n1 to generate lacks the field "id".',
      ),
      notes: [expect.stringContaining("stricter than Maelstrom's")],
    });
    expect(judged({ answer, rest: `${load}expect: [workload: { maelstromRules: true }]` }).verdict).toBe(
      "holds",
    );
  });

  it("fails on an echo without an answer, as in Maelstrom, unless a node was paused", () => {
    const found = judged({ workload: "echo", answer: echoes });
    expect([found.verdict, found.notes]).toEqual(["violated", undefined]);
    const events = [
      { ...lab("pause", { node: "n1" }), at: 0 },
      { ...lab("resume", { node: "n1" }), at: 500 },
    ];
    expect(judged({ workload: "echo", answer: echoes, events }).verdict).toBe("holds");
  });

  it.each([
    ["", "holds"],
    ["availability: 0.9", "holds"],
    ["availability: 0.99", "violated"],
    ["availability: total", "violated"],
  ])("with one time-out and { %s } %s", (demand, verdict) => {
    expect(judged({ rest: `${load}expect: [workload: { ${demand} }]`, answer: onceLate }).verdict).toBe(
      verdict,
    );
  });
});

/** A correct log, which answers the requests that `isRefused` picks with error 20. */
function judgedLog(isRefused: (request: ProgramRequest) => boolean) {
  const logs: Record<string, [number, number][]> = {};
  const answer = (call: ClientCall): CallAnswer => {
    const { request } = call.request as unknown as { request: ProgramRequest };
    if (isRefused(request)) return failed("key-does-not-exist", "No key.", true);
    if (request.kind !== "send") return { ok: true, values: [], result: request["final"] ? logs : {} };
    const log = (logs[request["key"] as string] ??= []);
    return { ok: true, values: [], result: log.push([log.length, request["msg"] as number]) - 1 };
  };
  return judged({ workload: "kafka", answer });
}

describe("kafka", () => {
  it("is not a pass when no committed offsets are ever listed, although it is one in Maelstrom", () => {
    expect(judgedLog(({ kind }) => kind === "list_committed_offsets")).toMatchObject({
      verdict: "unknown",
      found: expect.stringMatching(/^No assign succeeded.*The last error was: No key\.$/),
      notes: [expect.stringContaining("stricter than Maelstrom's")],
    });
  });

  it("fails when no final poll succeeds", () => {
    expect(judgedLog(({ final }) => final === true)).toMatchObject({
      verdict: "violated",
      found: expect.stringContaining("No final poll succeeded"),
    });
  });
});

describe("faults", () => {
  it("that stopped messages are counted, also beyond a limited recording", () => {
    expect(
      judged({ rest: storm("partition"), events: [partition, heal, partition], blocked: 9 }),
    ).toMatchObject({
      verdict: "holds",
      found: expect.stringContaining("2 partitions stopped 9 messages."),
    });
  });

  it("that met no message are not a pass", () => {
    expect(judged({ rest: storm("partition"), events: [partition] })).toMatchObject({
      verdict: "unknown",
      found: expect.stringMatching(/No partition stopped a message.*: raise the rate/),
    });
  });

  it("cannot affect nodes that send each other nothing", () => {
    expect(
      judged({ rest: storm("partition"), events: [partition], counts: { betweenNodes: 0 } }),
    ).toMatchObject({
      verdict: "holds",
      found: expect.stringContaining("The nodes sent no message to each other"),
      warnings: ["No fault tested anything, because the nodes never talk to each other."],
    });
  });

  it("that met no message make a replay unknown, and leave a pass with a warning by Maelstrom's rules", () => {
    const sent = { node: "n0", peer: "n1", type: "send", op: "put", name: "X" };
    const warnings = ["No fault tested anything, so the run could not reveal a bug that needs a fault."];
    const lenient = `${storm("partition")}\nexpect: [workload: { maelstromRules: true }]`;
    expect(judged({ rest: lenient, events: [sent, partition] })).toMatchObject({
      verdict: "holds",
      warnings,
    });
    expect(judged({ rest: replay, events: [sent, partition] })).toMatchObject({
      verdict: "unknown",
      found: expect.stringMatching(/^No fault stopped a message.* hunt again/),
    });
    for (const rest of [replay, lenient])
      expect(judged({ rest, events: [sent, partition, lost] })).toMatchObject({
        verdict: "holds",
        warnings: [],
      });
  });

  it("may hit the only operation of a replay, if the program answers afterwards", () => {
    const events = [{ ...partition, at: 0 }, lost];
    expect(judged({ rest: replay, events, answer: firstLate }).verdict).toBe("holds");
    expect(judged({ rest: replay, answer: firstLate }).verdict).toBe("unknown");
    expect(judged({ rest: replay, events, answer: () => timeout }).verdict).toBe("violated");
  });

  it("count for each kind by itself", () => {
    const rest = storm("partition, one-way");
    const events = [partition, lost, heal, oneWay("n1"), oneWay("n2")];
    expect(judged({ rest, events, blocked: 1 }).found).toContain("No one-way partition stopped a message");
    expect(judged({ rest, events: [...events, lost], blocked: 2 })).toMatchObject({
      verdict: "holds",
      found: expect.stringContaining("1 partition stopped 1 message. 1 one-way partition stopped 1 message."),
    });
  });

  it("that did not take place are not a pass", () => {
    expect(judged({ rest: storm("kill") }).verdict).toBe("unknown");
    expect(judged({ rest: storm("kill"), events: [lab("kill", { node: "n0" })] }).verdict).toBe("holds");
  });
});

describe("a misbehaviour", () => {
  it("is a note with its count", () => {
    const one = { kind: "not-json", node: "n0" as never, text: "n0 printed text.", isFatal: false, count: 3 };
    expect(judged({ counts: { misbehaviours: [one] } })).toMatchObject({
      verdict: "holds",
      notes: ["n0 printed text. This happened 3 times."],
    });
  });

  it("that is fatal violates any scenario", () => {
    const detail = { kind: "ended", text: "n0 ended with exit code 3.", isFatal: true };
    const events = [{ node: "n0", type: "local", op: "internal", name: "misbehaved", detail }];
    expect(judged({ rest: `${load}expect: [operations: { outcome: ok }]`, events })).toMatchObject({
      verdict: "violated",
      found: expect.stringContaining(detail.text),
    });
  });
});
