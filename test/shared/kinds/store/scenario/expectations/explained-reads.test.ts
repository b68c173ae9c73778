/** Judges that go by what clients were told, and by nothing that the nodes say of it. */
import { describe, expect, it } from "vitest";
import type { KeyState } from "../../../../../../shared/clock/dotted.ts";
import { asNodeId } from "../../../../../../shared/ids.ts";
import type { CallRecord } from "../../../../../../shared/scenario/run.types.ts";
import { callOf, get, judged, put, viewOf } from "../../../../scenario/expectations/record.ts";

type Request = Extract<CallRecord["call"]["request"], { readonly kind: "data" }>;

const asked = (request: CallRecord["call"]["request"], more: Partial<Request>) =>
  ({ ...request, ...more }) as Request;
const silent = { outcome: "unknown", answer: null, returned: Infinity, returnedAt: null } as const;

const holding = (...values: (string | null)[]): KeyState => ({
  context: { A: values.length },
  versions: values.map((value, index) => ({
    dot: { node: asNodeId("A"), counter: index + 1 },
    value,
    at: 0,
  })),
});
const causal = { consistency: "causal" } as const;
const explained = { "explained-reads": true } as const;
const sessions = { "causal-sessions": true } as const;

const write = () => callOf("A", put("k", "v"));
const blind = (key: string, value: string) => callOf("A", asked(put(key, value), { context: {} }));
/** What all nodes hold in the end. */
const inTheEnd = (...keys: KeyState[]) => keys.map((k) => viewOf("A", { keys: { k } }));

/** A write, and a read of another client that does not find it. */
function missed(more: Partial<Request>) {
  const calls = [write(), callOf("B", asked(get("k"), more), { values: [] })];
  return judged(explained, { calls }).verdict;
}

/** A write that came after a read, with or without its context, and what was read in the end. */
function replaced(isBased: boolean, ...values: string[]) {
  const first = write();
  const read = callOf("A", get("k"), { values: ["v"] });
  const more = isBased ? { basis: read.call.id } : {};
  const second = callOf("A", asked(put("k", "w"), { context: {} }), more);
  return judged(explained, { calls: [first, read, second, callOf("A", get("k"), { values })] }).verdict;
}

/** Two blind writes, and what was read after them. */
function added(key: string, values: readonly string[], found: string) {
  const conflicts = { "count-": "counter", "set-": "set" } as const;
  const calls = [...values.map((value) => blind(key, value)), callOf("A", get(key), { values: [found] })];
  return judged(explained, { calls }, {}, { replication: { conflicts } }).verdict;
}

describe("explained reads", () => {
  it.each([
    ["siblings", "had overwritten or deleted the key by then."],
    ["last-write-wins", "Nobody had deleted the key by then."],
  ] as const)("does not deny a delete that came after the read: %s", (strategy, words) => {
    const remove = asked(get("k"), { op: "delete" });
    const writes = [write(), callOf("A", put("k", "w"))];
    const calls = [...writes, callOf("B", get("k"), { values: [] }), callOf("A", remove)];
    expect(judged(explained, { calls }, {}, { replication: { conflicts: { k: strategy } } }).found).toContain(
      words,
    );
  });

  it("asks for each acknowledged write where the quorums of read and write meet", () => {
    expect(missed({})).toBe("violated");
    expect(missed({ quorum: { r: 1 } })).toBe("holds");
    expect(missed({ sloppy: true })).toBe("holds");
  });

  it("wants in the end what was ever acknowledged, whatever its quorum was", () => {
    const calls = [callOf("A", asked(put("k", "v"), { quorum: { w: 1 } }))];
    expect(judged(explained, { calls, final: inTheEnd(holding("v")) }).verdict).toBe("holds");
    expect(judged(explained, { calls, final: inTheEnd(holding(null)) }).verdict).toBe("violated");
    expect(judged(explained, { calls, final: [viewOf("A")] }).verdict).toBe("violated");
  });

  it("lets a write take the place of what its client had read, and of nothing else", () => {
    expect(replaced(true, "w")).toBe("holds");
    expect(replaced(true, "v", "w")).toBe("violated");
    expect(replaced(false, "v", "w")).toBe("holds");
    expect(replaced(false, "w")).toBe("violated");
  });

  it("counts what counters and sets were given, by the strategy of their key", () => {
    expect(added("count-1", ["5", "7"], "12")).toBe("holds");
    expect(added("count-1", ["5", "7"], "17")).toBe("violated");
    expect(added("set-1", ['["a"]', '["b"]'], '["a","b"]')).toBe("holds");
    expect(added("set-1", ['["a"]', '["b"]'], '["b"]')).toBe("violated");
  });

  it("is unknown where nothing was both written and read, or nobody can say what a read must show", () => {
    expect(judged(explained, { calls: [write()] }).verdict).toBe("unknown");
    const replication = { conflicts: { "": "text" } } as const;
    const calls = [write(), callOf("A", get("k"), { values: [] })];
    expect(judged(explained, { calls }, {}, { replication }).verdict).toBe("unknown");
  });
});

it("latest values are looked for on the nodes that run", () => {
  const wanted = { "latest-values": true } as const;
  const calls = [write(), callOf("A", put("k", "w"))];
  expect(judged(wanted, { calls, final: inTheEnd(holding("w")) }).verdict).toBe("holds");
  expect(judged(wanted, { calls, final: inTheEnd(holding("v")) }).verdict).toBe("violated");
});

/** A client writes twice and reads. */
function readAfterTwo(more: Partial<Request>, ...values: string[]) {
  const calls = [
    callOf("A", asked(put("k", "old"), causal)),
    callOf("A", asked(put("k", "new"), causal)),
    callOf("B", asked(get("k"), more), { values }),
  ];
  return judged(sessions, { calls }).verdict;
}

/** A client writes a cause and its effect; another finds the effect and looks for the cause. */
function readOfCause(...values: string[]) {
  const calls = [
    callOf("A", asked(put("a", "cause"), causal), { client: "one" }),
    callOf("A", asked(put("b", "effect"), causal), { client: "one" }),
    callOf("B", asked(get("b"), causal), { client: "two", values: ["effect"] }),
    callOf("B", asked(get("a"), causal), { client: "two", values }),
  ];
  return judged(sessions, { calls }).verdict;
}

describe("causal sessions", () => {
  it("hold a client's own causal requests against each other", () => {
    expect(readAfterTwo(causal, "new")).toBe("holds");
    expect(readAfterTwo(causal, "old")).toBe("violated");
    // Who does not ask for it may be shown less.
    expect(readAfterTwo({}, "old")).toBe("holds");
  });

  it("follow what a client has read to whoever wrote it", () => {
    expect(readOfCause("cause")).toBe("holds");
    expect(readOfCause()).toBe("violated");
  });

  it("ask nothing of a write that is made again with the session of its first try", () => {
    const deleted = { ...get("k"), op: "delete" } as Request;
    const again = asked(deleted, { ...causal, token: "t" });
    const verdict = (first: CallRecord[]) => {
      const calls = [
        ...first,
        callOf("A", asked(put("k", "v"), causal)),
        callOf("A", again),
        callOf("A", asked(get("k"), causal), { values: ["v"] }),
      ];
      return judged(sessions, { calls }).verdict;
    };
    const refused = { ok: false, definite: true, code: "down", message: "A is down." } as const;
    expect(verdict([])).toBe("violated");
    expect(verdict([callOf("A", again, { outcome: "fail", answer: refused })])).toBe("holds");
  });

  it("include a write that succeeded only when it was made again, if its client had waited for it", () => {
    const again = asked(put("k", "new"), { ...causal, token: "t" });
    const verdict = (hasGoneOn: boolean) => {
      const calls = [
        callOf("A", asked(put("k", "old"), causal)),
        callOf("A", again, silent),
        ...(hasGoneOn ? [callOf("A", asked(get("other"), causal))] : []),
        callOf("B", again),
        callOf("C", asked(get("k"), causal), { values: ["old"] }),
      ];
      return judged(sessions, { calls }).verdict;
    };
    expect(verdict(false)).toBe("violated");
    expect(verdict(true)).toBe("holds");
  });

  it("are unknown when nobody asked for it, or nobody answered", () => {
    expect(judged(sessions, { calls: [write()] }).verdict).toBe("unknown");
    const calls = [callOf("A", asked(put("k", "v"), causal), silent)];
    expect(judged(sessions, { calls }).verdict).toBe("unknown");
  });
});
