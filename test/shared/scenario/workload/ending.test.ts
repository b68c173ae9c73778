/** How a run with a load ends: it heals, settles, tries failed writes again, and reads at every node. */
import { describe, expect, it } from "vitest";
import type { ProgramRequest } from "../../../../shared/kinds/program/types.ts";
import { failed } from "../../../../shared/scenario/client-answers.ts";
import { judge } from "../../../../shared/scenario/expectations/judge.ts";
import type { CallAnswer, CallRecord, ClientCall } from "../../../../shared/scenario/run.types.ts";
import type { Scenario } from "../../../../shared/scenario/schema.ts";
import type { Json } from "../../../../shared/events/event.ts";
import { ownWorkloadOf } from "../../../../shared/workloads/own.ts";
import { played, scenarioOf } from "../../kinds/program/scenario/scenarios.ts";
import { scenarioOf as systemScenario } from "../../kinds/system/scenario/scenarios.ts";

const isFinal = ({ call }: CallRecord) => call.client.startsWith("final-");
const requestOf = ({ request }: ClientCall) => (request as unknown as { request: ProgramRequest }).request;
const ok = (result: Json = null): CallAnswer => ({ ok: true, values: [], result });
const down = failed("temporarily-unavailable", "There is no leader.", true);

/** A correct store of lin-kv. `instead` may answer in its place. */
function store(
  instead: (call: ClientCall, values: Map<unknown, Json>) => CallAnswer | undefined = () => undefined,
) {
  const values = new Map<unknown, Json>();
  return (call: ClientCall): CallAnswer => {
    const { kind, key, value, from, to } = requestOf(call);
    const own = instead(call, values);
    if (own !== undefined) return own;
    if (kind !== "write" && !values.has(key)) return failed("key-does-not-exist", "No key.", true);
    if (kind === "read") return ok(values.get(key));
    if (kind === "cas" && values.get(key) !== from)
      return failed("precondition-failed", "Another value.", true);
    values.set(key, (value ?? to)!);
    return ok();
  };
}

function judged(scenario: Scenario, answer: (call: ClientCall) => CallAnswer) {
  const { run, calls, endedAt } = played(scenario, { answer });
  const { results } = judge(scenario, run.record([]), { states: 1e6, isTimeUp: () => false });
  return { ...results[0]!, results, calls, endedAt };
}

describe("the calm", () => {
  it("lasts 10 s where nodes may lag behind, and then each node reads once", () => {
    const { calls, faults } = played(scenarioOf("broadcast", 2, "load: { for: 2s, clients: 3 }"));
    expect(calls.filter(isFinal).map(({ call, invokedAt }) => [call.node, invokedAt])).toEqual([
      ["n0", 12_000],
      ["n1", 12_000],
    ]);
    expect(faults).toEqual([]);
  });

  it("comes once after a storm, for as long as the scenario says", () => {
    const rest = "load: { for: 2s }\nstorm: { for: 3s, faults: [partition, kill] }\ncalm: 500ms";
    const finals = played(scenarioOf("broadcast", 3, rest)).calls.filter(isFinal);
    expect(finals.map(({ invokedAt }) => invokedAt)).toEqual([3_500, 3_500, 3_500]);
  });

  it("follows the repair of what steps have left, also without a load", () => {
    const steps = "calm: 1s\nsteps: [{ at: 1s, do: [{ isolate: n0 }, { pause: n1 }, { kill: n2 }] }]";
    const { calls, faults } = played(scenarioOf("g-set", 3, steps));
    expect(faults.slice(3).map(({ action }) => action.name)).toEqual(["heal", "resume", "restart"]);
    expect(calls.map(({ invokedAt }) => invokedAt)).toEqual([2_000, 2_000, 2_000]);
  });

  it("is left out where no node may lag behind", () => {
    const rest = "load: { for: 2s }\nstorm: { for: 2s, faults: [partition] }";
    expect(played(scenarioOf("unique-ids", 3, rest)).endedAt).toBeLessThan(2_010);
  });

  it.each([
    [6_000, "holds"],
    [Infinity, "violated"],
  ])(
    "goes on while the sets of real servers differ: a replica that lags until %d ms %s",
    (until, verdict) => {
      const scenario = systemScenario("load: { for: 1s, mix: { add: 1 } }");
      const added: Json[] = [];
      let now = 0;
      const { run } = played(scenario, {
        answerMs: (_, at) => ((now = at), 1),
        answer(call) {
          const { kind, value } = requestOf(call);
          if (kind === "add") added.push(value!);
          return ok(kind === "read" ? (call.node === "B" && now < until ? [] : [...added]) : null);
        },
      });
      expect(judge(scenario, run.record([]), { states: 1e6, isTimeUp: () => false }).verdict).toBe(verdict);
    },
  );
});

const linKv = (rest = "") => scenarioOf("lin-kv", 2, `load: { for: 3s, rate: 100 }\n${rest}`);

const keysOf = (some: readonly CallRecord[]) => new Set(some.map(({ call }) => requestOf(call)["key"]));

const forgetful = () => store((call, values) => void (requestOf(call)["key"] === 3 && values.delete(0)));

describe("the final reads", () => {
  it("ask each node for every key that was written, in the form in which it was written", () => {
    const { calls, verdict, evidence } = judged(linKv(), store());
    const written = keysOf(calls.filter(({ call }) => requestOf(call).kind === "write"));
    expect(written.size).toBeGreaterThan(3);
    for (const node of ["n0", "n1"])
      expect(keysOf(calls.filter((each) => isFinal(each) && each.call.node === node))).toEqual(written);
    expect([verdict, evidence?.readFinally]).toEqual(["holds", ["n0", "n1"]]);
  });

  it("find an old key that was lost after its last use", () => {
    expect(judged(linKv(), forgetful())).toMatchObject({
      verdict: "violated",
      notes: [expect.stringContaining("stricter")],
    });
    expect(judged(linKv("expect: [workload: { maelstromRules: true }]"), forgetful()).verdict).toBe("holds");
  });

  it("name a node that does not answer", () => {
    const mute = store(({ node, id }) => (node === "n1" && id > 200 ? down : undefined));
    expect(judged(linKv(), mute)).toMatchObject({
      verdict: "unknown",
      found: expect.stringMatching(
        /^A final read got no response from n1, .*\(n1 last responded at \d\.\d s\).*There is no leader\.$/,
      ),
    });
  });

  it("are repeated while a correct cluster elects a leader after a fault", () => {
    let refusals = 100;
    const electing = store(({ client }) => (client.startsWith("final") && refusals-- > 0 ? down : undefined));
    const { verdict, endedAt } = judged(linKv("steps: [{ at: 1s, do: { isolate: n0 } }]"), electing);
    expect([verdict, endedAt > 15_000]).toEqual(["holds", true]);
  });

  it("leave out a node that a step has killed for good", () => {
    const { evidence } = judged(linKv("steps: [{ at: 1s, do: { kill: n0 } }]"), store());
    expect(evidence?.readFinally).toEqual(["n1"]);
  });

  it("wait for an answer that takes long", () => {
    const scenario = scenarioOf("kafka", 1, "load: { for: 1s, rate: 0 }\ncalm: 0");
    expect(played(scenario, { answerMs: () => 20_000 }).calls).toMatchObject([{ outcome: "ok" }]);
  });

  it("do not change what other expectations count", () => {
    const step = "steps: [{ do: { call: { node: n0, request: { kind: write, key: 1, value: 2 } } } }]";
    const scenario = scenarioOf("lin-kv", 2, `${step}\nexpect: [workload: {}, operations: { count: 1 }]`);
    const { results, calls } = judged(scenario, store());
    expect([calls.length, ...results.map(({ verdict }) => verdict)]).toEqual([3, "holds", "holds"]);
  });
});

const isOfLoad = ({ client }: ClientCall) => /^c\d/.test(client);

/** Refuses each cas of the load. */
const busy = () => store((call) => (requestOf(call).kind === "cas" && isOfLoad(call) ? down : undefined));

describe("a write whose last attempt has failed", () => {
  it("is tried again on a new key, so that bad luck is not taken for missing evidence", () => {
    const unlucky = judged(scenarioOf("lin-kv", 1, "load: { for: 1s, rate: 10 }"), store());
    const cas = unlucky.calls.filter(
      ({ call, outcome }) => requestOf(call).kind === "cas" && outcome === "ok",
    );
    expect(cas.map(({ call }) => call.client)).toEqual(["retry-n0"]);
    expect(unlucky.verdict).toBe("holds");
  });

  it.each([
    ["in a few attempts", "load: { for: 1s, rate: 40 }"],
    ["in many, with a fault", "load: { for: 3s, rate: 200 }\nsteps: [{ at: 1s, do: { pause: n1 } }]"],
  ])("is neither accused nor passed when it succeeds only after the load: %s", (_, load) => {
    const { verdict, evidence, notes = [] } = judged(scenarioOf("lin-kv", 2, load), busy());
    expect([verdict, notes]).toEqual(["unknown", []]);
    expect(evidence?.missing).toEqual([
      expect.stringMatching(
        /^No cas succeeded in \d+ attempts during the load \(the first success came after the load\), /,
      ),
    ]);
    const graded = scenarioOf("lin-kv", 2, `${load}\nexpect: [workload: { maelstromRules: true }]`);
    expect(judged(graded, busy()).verdict).toBe("violated");
  });

  it("is not bad luck when a cas is refused whenever its key exists", () => {
    const refusing = store((call, values) => {
      const { kind, key } = requestOf(call);
      return kind === "cas" && isOfLoad(call) && values.has(key) ? down : undefined;
    });
    const { verdict, calls } = judged(scenarioOf("lin-kv", 1, "load: { for: 2s, rate: 30 }"), refusing);
    const errors = calls.flatMap(({ call, answer }) =>
      requestOf(call).kind === "cas" && answer?.ok === false ? answer.code : [],
    );
    expect(new Set(errors)).toEqual(new Set(["key-does-not-exist", "temporarily-unavailable"]));
    expect(verdict).toBe("unknown");
  });

  it("is named only if it never succeeded, also when another kind failed throughout the load", () => {
    const refusing = store((call) => {
      const { kind } = requestOf(call);
      return kind === "cas" || (kind === "read" && isOfLoad(call)) ? down : undefined;
    });
    expect(judged(scenarioOf("lin-kv", 1, "load: { for: 2s, rate: 30 }"), refusing)).toMatchObject({
      verdict: "violated",
      found: expect.stringMatching(/^No cas succeeded/),
    });
  });

  it("shows a system that has stopped taking writes", () => {
    const readOnly = store((call) => (call.id > 200 && requestOf(call).kind !== "read" ? down : undefined));
    expect(judged(scenarioOf("lin-kv", 2, "load: { for: 3s, rate: 100 }"), readOnly)).toMatchObject({
      verdict: "unknown",
      found: expect.stringMatching(/^No write succeeded at the end/),
    });
  });
});

describe("the retries of a user's workload", () => {
  const register = {
    operations: {
      set: { input: (draw: { unique(): number }) => draw.unique(), call: () => null },
      show: { reads: true, weight: 0, call: () => null },
    },
    finalReads: ["show"],
    model: {
      init: () => null,
      step: (state: Json, { f, input }: { f: string; input: Json }) =>
        f === "set" ? { state: input } : { output: state },
    },
  };

  /** The fault comes after the load. */
  function judgedRegister(mistake: "none" | "loses" | "hangs") {
    const scenario = systemScenario(
      "load: { workload: ./w.ts, for: 1s }\nsteps: [{ at: 2s, do: { isolate: B } }]",
    );
    const cluster = { ...scenario.cluster, workload: ownWorkloadOf("w.ts", register) } as Scenario["cluster"];
    let held: Json = null;
    return judged({ ...scenario, cluster }, (call) => {
      const { kind, value } = requestOf(call);
      if (kind === "show") return ok(held);
      if (mistake === "hangs" && call.client === "retry-B") return failed("timeout", "No answer.", false);
      if (mistake !== "loses" || !isOfLoad(call)) held = value!;
      return ok();
    });
  }

  it("go to each instance, also if the whole load has succeeded", () => {
    expect(judgedRegister("hangs").found).toMatch(/^No set succeeded at B at the end/);
  });

  it("do not hide a loss by overwriting it", () => {
    expect(judgedRegister("loses").verdict).toBe("violated");
  });

  it("are read again, and those reads are counted apart", () => {
    const { verdict, evidence, calls } = judgedRegister("none");
    expect([verdict, evidence?.finalReads?.ok]).toEqual(["holds", 6]);
    expect(evidence?.nodes.reduce((sum, { ok }) => sum + ok, 0)).toBe(calls.length - 6);
  });
});

describe("a program that restarts after the load", () => {
  it.each([
    ["is correct", "holds", ""],
    ["refuses writes", "holds", ""],
    ["swallows writes", "violated", ""],
    ["swallows writes", "holds", "expect: [workload: { maelstromRules: true }]"],
    ["is empty until the next write", "violated", ""],
  ])("and %s: %s %s", (how, verdict, rest) => {
    const steps = "steps: [{ at: 3s, do: [{ kill: n1 }, { restart: n1 }] }]";
    const scenario = scenarioOf("g-counter", 2, `load: { for: 2s, rate: 50 }\n${steps}\n${rest}`);
    let sum = 0;
    let isEmpty = how === "is empty until the next write";
    const answer = (call: ClientCall) => {
      const { kind, delta } = requestOf(call);
      if (kind === "read") return ok(isEmpty && call.client === "final-n1" ? 0 : sum);
      if (call.client === "retry-n1" && how === "refuses writes") return down;
      if (call.client !== "retry-n1" || how !== "swallows writes") sum += delta as number;
      isEmpty &&= isOfLoad(call);
      return ok();
    };
    expect(judged(scenario, answer).verdict).toBe(verdict);
  });
});
