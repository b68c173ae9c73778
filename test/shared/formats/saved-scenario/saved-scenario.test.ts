/** From the events of a session to the file of a scenario. */
import { describe, expect, it } from "vitest";
import { HandEvents } from "../../../../shared/formats/saved-scenario/hand-events.ts";
import { savedScenario } from "../../../../shared/formats/saved-scenario/saved-scenario.ts";
import { parseScenario } from "../../../../shared/scenario/parse.ts";
import type { Detail, RecordedEvent } from "../../../../shared/events/event.ts";
import { upgraded } from "../../../../shared/trace/upgrade.ts";

type Line = readonly [at: number, node: string, name: string, detail?: Detail, about?: object];

const nodes = ["A", "B", "C"];
const old = { name: "mine", preset: "lab", n: 3, r: 2, w: 2, virtualNodes: 1, nodes };

function save(lines: readonly Line[], cluster: Detail | null = { ...old, clockStore: "sqlite" }) {
  const start = nodes.flatMap((node): Line[] => [
    [0, "lab", "node-added", { node }],
    [0, "lab", "node-started", { node }],
  ]);
  const all: readonly Line[] =
    cluster === null ? lines : [[0, "lab", "cluster", cluster], ...start, ...lines];
  const events = all.map(([at, node, name, detail, about], index) => {
    const place = { id: index + 1, node, life: 1, seq: index + 1, at, clock: null };
    return { ...place, type: "local", op: "lab", name, detail, ...about } as RecordedEvent;
  });
  const { text, notes } = savedScenario(new HandEvents().add(upgraded(events)), { name: "mine" });
  const steps = /^steps:\n((?: .*\n)*)/m.exec(text)![1]!.replaceAll(/^ {2}/gm, "").trimEnd().split("\n");
  return { text, notes, steps, scenario: parseScenario(text, "mine.yaml") };
}

const lab = (at: number, name: string, detail: Detail): Line => [at, "lab", name, detail];
const belief = (at: number, node: string, about: string, status: string): Line => [
  at,
  node,
  "member",
  { about, status },
];

/** A put that `copies` store, each so much later. Those that do at once have answered. */
function put(
  at: number,
  value: string,
  copies: Record<string, number>,
  asked: Detail = {},
  key = "k",
): Line[] {
  const about = { op: "put", key, request: `r${at}` };
  const [node = ""] = Object.keys(copies);
  const dot = `${node}:${at}`;
  const answered = Object.keys(copies).filter((each) => copies[each] === 0);
  return [
    [at, node, "request", { value, replicas: nodes, ...asked }, about],
    ...Object.entries(copies).map(([each, ms]): Line => [
      at + ms,
      each,
      "stored",
      { dot, dots: [dot] },
      about,
    ]),
    [at + 1, node, "reply", { ok: true, answered }, about],
  ];
}

function get(at: number, node: string, reply: Detail, asked: Detail = {}, ms = 1): Line[] {
  const about = { op: "get", key: "k", request: `r${at}` };
  return [
    [at, node, "request", { replicas: nodes, ...asked }, about],
    [at + ms, node, "reply", { ok: true, answered: [node], ...reply }, about],
  ];
}

const everywhere = { A: 0, B: 0, C: 1 };

it("waits for the nodes to find each other after a cut that only the scenario's nodes have time to notice", () => {
  const { steps } = save([
    lab(1_000, "partition", {
      kind: "custom",
      groups: [["A"], ["B", "C"]],
      cut: ["A>B", "B>A", "A>C", "C>A"],
    }),
    ...put(2_000, "noon", { A: 0, B: 3_200, C: 3_200 }, { options: { w: 1 } }),
    [3_000, "A", "hint-kept", { target: "B", dots: ["A:2000"] }, { op: "put", key: "k" }],
    lab(5_000, "heal", {}),
    ...get(5_100, "A", { values: ["noon"] }, { options: { r: 3 } }),
  ]);
  expect(steps.slice(-4).join("\n")).toMatch(/after: 3s\n.*heal.*\n.*when: \{ settled: true \}\n.*get/);
});

describe("processes and disks", () => {
  it("a restart and a removal are one step each, and a kill from outside is a kill", () => {
    const { steps } = save([
      lab(1_000, "kill", { node: "A" }),
      lab(1_010, "exited", { node: "A", expected: true }),
      lab(1_011, "restart", { node: "A", clock: "lose" }),
      lab(2_000, "node-added", { node: "D" }),
      lab(3_000, "exited", { node: "B", expected: false, code: null, signal: "SIGKILL" }),
      lab(9_000, "stop", { node: "C" }),
      lab(9_400, "exited", { node: "C", expected: true }),
      lab(9_401, "node-removed", { node: "C" }),
    ]);
    expect(steps.filter((line) => line.includes("do:")).map((line) => line.slice(6))).toEqual([
      "{ restart: { node: A, clock: lose } }",
      "{ add: D }",
      "{ kill: B }",
      "{ remove: C }",
    ]);
  });

  it("a kill and a restart are one step if the recording says so, however fast they follow each other", () => {
    const { steps } = save([
      lab(1_000, "kill", { node: "A" }),
      lab(1_010, "exited", { node: "A", expected: true }),
      lab(1_011, "restart", { node: "A", clock: "keep", endedProcess: false }),
      lab(2_000, "kill", { node: "B" }),
      lab(2_010, "exited", { node: "B", expected: true }),
      lab(2_900, "restart", { node: "B", clock: "keep", endedProcess: true }),
    ]);
    expect(steps.join().match(/(kill|restart): \w/g)).toEqual(["kill: A", "restart: A", "restart: B"]);
  });

  it("a fault of a disk ends with its process, as in the lab", () => {
    const { steps } = save([
      lab(1_000, "disk", { node: "A", slow: 20 }),
      lab(2_000, "disk", { node: "A", "power-cut": true }),
      lab(2_010, "exited", { node: "A", expected: true }),
      lab(5_000, "restart", { node: "A", clock: "keep" }),
    ]);
    expect(steps).toEqual([
      "- do: { disk: { node: A, slow: 20ms, untilDown: true } }",
      "- do:",
      "    - disk: { node: A, tear: true }",
      "    - kill: A",
      "- do: { restart: A }",
    ]);
  });

  it("what a scenario cannot say is named in the file and in the notes", () => {
    const { text, notes } = save([
      lab(1_000, "pause", { node: "A" }),
      lab(4_000, "damage", { node: "B", file: "node\n.db" }),
      [5_000, "C", "reducer", { module: "bank", reducer: "pay" }],
    ]);
    expect(notes).toEqual([
      expect.stringMatching(/^At 4 s: The file node\n.db of B was damaged. That is left out/),
      "At 5 s: The session does not have the arguments of the reducer pay: its call is left out.",
    ]);
    expect(text).toContain(String.raw`# - At 4 s: The file node\n.db of B was damaged.`);
    expect(text).toContain(`# - ${notes[1]}`);
  });
});

it("message rules end with their name or with a heal of everything, and an unknown act is named", () => {
  const rule = (at: number, message: string) =>
    lab(at, "rule", { do: "drop", message, to: "C", name: "apart" });
  const { scenario, notes } = save([
    rule(1_000, "COMPARE"),
    rule(1_001, "COMPARED"),
    lab(2_000, "end-rule", { name: "apart" }),
    rule(3_000, "COMPARE"),
    lab(4_000, "heal", { id: null, rules: true }),
    lab(5_000, "flood", {}),
  ]);
  expect(scenario.steps.map((step) => step.do.map(({ name }) => name).join())).toEqual([
    "rule,rule",
    "end-rule",
    "rule",
    "end-rule",
  ]);
  expect(notes).toEqual(['At 5 s: The lab\'s act "flood" is left out.']);
});

describe("pauses", () => {
  it("become waits only where the cluster used them", () => {
    const { steps, scenario } = save([
      ...put(60_000, "v", everywhere),
      lab(120_000, "pause", { node: "C" }),
      belief(130_000, "A", "C", "dead"),
      belief(130_000, "B", "C", "dead"),
      lab(180_000, "resume", { node: "C" }),
      belief(181_000, "A", "C", "alive"),
      belief(181_000, "B", "C", "alive"),
      lab(240_000, "disk", { node: "A", slow: 1 }),
      lab(300_000, "disk", { node: "A", heal: true }),
    ]);
    expect(steps.slice(1)).toEqual([
      "- after: 250ms",
      "  do: { pause: C }",
      "- after: 3s",
      "  when: { settled: true }",
      "  do: { resume: C }",
      "- when: { settled: true }",
      "  do: { disk: { node: A, slow: 1ms, untilDown: true } }",
      "- do: { disk: { node: A, slow: 0ms } }",
    ]);
    expect(scenario.expect).toContainEqual({ event: { name: "member", about: "C", status: "dead" } });
  });

  it("do not wait for a hint that came after the next step, unless its owner was out of reach", () => {
    const waitsAfter = (...more: Line[]) => {
      const { scenario } = save([
        lab(1_000, "link", { from: "A", to: "C", settings: { blocked: true } }),
        ...put(1_100, "v", { A: 0, B: 0 }),
        [1_500, "B", "hint-kept", { target: "C" }, { key: "k" }],
        ...more,
        lab(2_100, "note", { text: "The hint still waits." }),
        [5_000, "B", "hints-delivered", { target: "C", keys: ["k"] }],
      ]);
      return [scenario.steps.at(-1)!.after, scenario.end];
    };
    expect(waitsAfter()).toEqual([1_000, 5_000]);
    expect(waitsAfter(lab(1_050, "link", { from: "B", to: "C", settings: { blocked: true } }))).toEqual([
      3_000, 3_000,
    ]);
  });

  it("a read that was faster than a copy stays stale", () => {
    const { text, notes, scenario } = save([
      ...put(1_000, "v", { A: 0, B: 300, C: 500 }, { options: { w: 1 } }),
      ...get(1_400, "C", { values: [] }, { options: { r: 1 } }),
    ]);
    expect(notes).toEqual([]);
    expect(text).toContain(
      "rule: { do: hold, message: REPLICATE, from: A, to: C, key: k, name: write v to C }",
    );
    expect(scenario.expect).toContainEqual({ operations: { as: "read k", values: [], count: 1 } });
    expect(scenario.cluster.replication).toEqual({ antiEntropyInterval: 0 });
  });

  it("its coordinators wait as long as those of the lab", () => {
    expect(save([lab(1_000, "kill", { node: "B" })]).scenario.cluster.requestTimeout).toBe(2_000);
  });

  it("a request that was under way at the next step runs in the background", () => {
    const { scenario, notes } = save([
      lab(1_000, "partition", {
        kind: "isolate",
        groups: [["A"], ["B", "C"]],
        cut: ["A>B", "A>C", "B>A", "C>A"],
      }),
      ...get(2_000, "A", { ok: false, error: "quorum_not_met" }, {}, 1_000),
      lab(2_500, "kill", { node: "B" }),
    ]);
    expect(scenario.steps.slice(2)).toMatchObject([{ at: 2_000, background: true }, { at: 2_500 }]);
    expect(scenario.expect).toEqual([{ operations: { as: "read k", outcome: "ok", count: 0 } }]);
    expect(notes).toEqual([]);
  });
});

describe("requests", () => {
  it("a context names the request that it came from, which need not be the last", () => {
    const { steps } = save([
      ...put(1_000, "a", everywhere),
      ...put(2_000, "b", everywhere),
      ...put(3_000, "c", everywhere, { context: ["A:1000"] }),
    ]);
    expect(steps.at(-1)).toContain("value: c, context: write a");
  });

  it("options that repeat the cluster's settings are left out", () => {
    const options = { n: 3, r: 1, w: 3, sloppy: false, consistency: "eventual" };
    expect(save(put(1_000, "v", everywhere, { options })).steps).toEqual([
      "- do: { put: { node: A, key: k, value: v, w: 3, as: write v } }",
    ]);
  });

  it("an outcome that does not come again is a comment", () => {
    const { text, notes, scenario } = save(get(1_000, "A", { values: ["from nowhere"] }));
    expect(scenario.expect).toEqual([]);
    expect(text).toContain("# expect:\n#   - operations: { as: read k, values: [from nowhere], count: 1 }\n");
    expect(notes).toEqual([
      expect.stringContaining('"read k" reads exactly "from nowhere". In the replay: It read nothing.'),
    ]);
  });

  const running = lab(500, "load", { running: true });

  it("the load is known by its mark, also when a person uses one of its keys", () => {
    const { steps, notes } = save([
      running,
      ...put(1_000, "1 tea", everywhere, { load: true }, "cart:ada"),
      ...put(2_000, "2 tea", everywhere, {}, "cart:ada"),
    ]);
    expect(steps).toEqual([expect.stringContaining("value: 2 tea,")]);
    expect(notes).toEqual([
      expect.stringContaining("load is left out: --load includes it. It also wrote cart:ada"),
    ]);
  });

  it("in a session of 0.1.0, the load is known by its keys, and W by the answers", () => {
    const lines = [
      running,
      ...put(1_000, "1 tea", everywhere, {}, "cart:ada"),
      ...put(2_000, "v", { A: 0, B: 9 }),
    ];
    expect(save(lines, old).steps).toEqual([
      "- do: { put: { node: A, key: k, value: v, w: 1, as: write v } }",
    ]);
  });

  it("a flood of writes is one step that is cut off, and the notes say so", () => {
    const flood = Array.from({ length: 510 }, (_, index) =>
      put(1_000 + 5 * index, "v", everywhere, {}, `k${index}`),
    );
    const { scenario, notes } = save(flood.flat());
    expect(scenario.steps.map((step) => step.do.length)).toEqual([500]);
    expect(scenario.expect[0]).toEqual({ operations: { client: "batch-1", outcome: "ok", count: 500 } });
    expect(notes).toEqual([expect.stringContaining("The scenario ends here, after 500 requests.")]);
  });
});

it("says what to do when there is nothing to save", () => {
  const idle = [lab(500, "note", { text: "look" }), ...put(1_000, "1 tea", everywhere, { load: true })];
  expect(() => save(idle)).toThrow("write a key, kill a node or partition the network, then save again");
  expect(() => save([[0, "shop", "ORDER"]], null)).toThrow("This session is an imported log");
});
