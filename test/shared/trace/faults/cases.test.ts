import { expect, it } from "vitest";
import { misaimedFaults } from "../../../../shared/scenario/expectations/idle-faults.ts";
import { faultsIn, type RecordedRun } from "../../../../shared/trace/faults/cases.ts";
import { scenarioOf } from "../../kinds/system/scenario/scenarios.ts";
import { SystemRun } from "../../pictures/story/system-run.ts";

const faultsOf = ({ events }: SystemRun, more: Partial<RecordedRun> = {}) =>
  faultsIn({ events, calls: [], ...more });
const impactsOf = (run: SystemRun, more?: Partial<RecordedRun>) =>
  faultsOf(run, more).map(({ impact }) => impact);

it("tells a cut of unused links from one between nodes that never talk", () => {
  const run = new SystemRun();
  run.block("B", "C");
  expect(impactsOf(run)).toEqual(["moot"]);
  run.send("A", "B", "APPEND");
  expect(faultsOf(run)).toMatchObject([{ impact: "idle", isUnused: true }]);
  run.send("B", "C", "APPEND");
  expect(faultsOf(run)).toMatchObject([{ impact: undefined, hits: { messages: 1, heldBytes: 50 } }]);
});

it("counts a client that dials over a cut", () => {
  const run = new SystemRun();
  run.send("A", "B", "APPEND");
  const cut = run.isolate("C");
  const reply = run.call("C", "get", null, { servedBy: "A" });
  const call = {
    invoked: 1,
    returned: 2,
    invokedAt: cut.at,
    returnedAt: reply.at,
    answer: { request: reply.request! },
  };
  expect(faultsOf(run, { calls: [call], span: { from: 0, to: Infinity } })).toMatchObject([
    { impact: undefined, operations: 1, hits: { clientRequests: 1 } },
  ]);
});

it("takes no set-up, replication or heartbeat for a use of an included database", () => {
  const run = new SystemRun();
  const [cluster] = run.events;
  run.events[0] = { ...cluster!, detail: { ...cluster!.detail, system: { parts: [{ nodes: ["B", "C"] }] } } };
  run.send("A", "B", "CREATE");
  const span = { from: run.isolate("C").at, to: Infinity };
  run.send("B", "C", "APPEND");
  run.send("A", "B", "PING");
  run.lab("kill", { node: "C" });
  expect(impactsOf(run, { span })).toEqual(["idle", "idle"]);
  run.send("A", "B", "INSERT");
  expect(impactsOf(run, { span })).toEqual([undefined, undefined]);
});

it("calls a reset idle that ended no connection, but no cut whose traffic was left out", () => {
  const run = new SystemRun();
  run.local("A", "limited", { what: "messages", text: "" });
  run.isolate("A");
  run.lab("reset", { connections: 0 });
  run.lab("reset", { connections: 1 });
  expect(impactsOf(run)).toEqual([undefined, "idle", undefined]);
});

it.each([
  [1, "ok", "hit"],
  [1, "unknown", undefined],
  [0, "ok", "idle"],
])("judges a reset of %i connections before an operation that is %s", (connections, outcome, impact) => {
  const run = new SystemRun();
  const { at } = run.lab("reset", { connections });
  const call = { invoked: 1, returned: 2, invokedAt: at + 200, returnedAt: at + 210, outcome };
  expect(impactsOf(run, { calls: [call], span: { from: 0, to: Infinity } })).toEqual([impact]);
});

it.each([
  [0.5, true, 1],
  [1, true, 1],
  [0.5, false, 1],
])(
  "judges a step that should lose the share %d of the answers and lost none, in a replay: %s",
  (share, isReplay, gaps) => {
    const run = new SystemRun();
    const { at } = run.lab("lose-answers", { id: 1, share });
    expect(misaimedFaults(faultsOf(run, { stepFaults: [{ from: at, to: at }] }), isReplay)).toHaveLength(
      gaps,
    );
  },
);

const lostAnswers = {
  write: { effect: "write" },
  script: { effect: "unknown" },
  noOp: { effect: "write", actualEffect: "none" },
  noOpWithScript: { effect: "write", actualEffect: "unknown" },
};

it.each([
  [[], {}, "idle", "idle"],
  [["noOp"], {}, "idle", "idle"],
  [["noOp"], { after: "DEL" }, "hit", "hit"],
  [["noOp", "write"], {}, "hit", "hit"],
  [["script"], {}, "moot", "hit"],
  [["script", "noOp"], {}, "moot", "hit"],
  [["noOpWithScript"], {}, "moot", "hit"],
] as const)("a planned loss of %j with %j is %s, and in a replay %s", (lost, more, usual, inReplay) => {
  const run = new SystemRun();
  run.lab("lose-answers", { id: 1, times: 1, ...more });
  for (const each of lost) run.local("A", "answer-lost", { loss: 1, request: "DEL", ...lostAnswers[each] });
  expect([...impactsOf(run), ...impactsOf(run, { isReplay: true })]).toEqual([usual, inReplay]);
  expect(misaimedFaults(faultsOf(run))).toEqual(
    usual === "idle" && lost.length > 0 ? [expect.stringMatching(/DEL .* changed nothing.*"after"/)] : [],
  );
  // Another fault makes up for it only outside a replay.
  run.lab("reset", { connections: 1 });
  expect(misaimedFaults(faultsOf(run))).toEqual([]);
  expect(misaimedFaults(faultsOf(run, { isReplay: true }), true)).toHaveLength(Number(inReplay === "idle"));
});

it.each([
  ["", "", true],
  ["", ", awaitLoss: 10s", false],
  [", awaitLoss: 10s", "", false],
  [", awaitLoss: 0ms", ", awaitLoss: 10s", false],
])(
  "advises awaitLoss only if the file lacks it: %j beside the loss, %j in the plan",
  (own, all, isAdvised) => {
    const { planned } = scenarioOf(
      `load: { for: 1s }\nplanned: { faults: [{ at: 0ms, do: { lose-answers: { times: 1 } }${own} }], until: 1s${all} }`,
    );
    const run = new SystemRun();
    run.lab("lose-answers", { id: 1, times: 1 });
    const [advice] = misaimedFaults(faultsOf(run, { isReplay: true }), true, planned);
    expect(advice).toContain("lost no response");
    expect(advice!.includes("awaitLoss")).toBe(isAdvised);
  },
);

it("says what to change if the write that a loss names was never made", () => {
  const run = new SystemRun();
  run.lab("lose-answers", { id: 1, times: 1, writes: ["INSERT INTO refunds"] });
  expect(misaimedFaults(faultsOf(run, { isReplay: true }), true)).toEqual([
    expect.stringMatching(/after INSERT INTO refunds" lost no response .* name it in "writes"/),
  ]);
});

it("demands a hit of a step's fault, and not of a storm's beside it", () => {
  const run = new SystemRun();
  const { at } = run.lab("lose-answers", { id: 1, to: "A" });
  run.idle(100);
  run.lab("lose-answers", { id: 2, to: "B" });
  const stepFaults = [{ from: at, to: at }];
  expect(misaimedFaults(faultsOf(run, { stepFaults }))).toEqual([expect.stringContaining("responses of A")]);
  run.loseAnswer("A", "B", "INSERT 0 1");
  expect(misaimedFaults(faultsOf(run, { stepFaults }))).toEqual([]);
});

it("names a message rule by what it matches, so that a mistyped key shows", () => {
  const run = new SystemRun();
  run.lab("rule", { do: "drop", message: "REPLICATE", key: "typo" });
  expect(faultsOf(run)).toMatchObject([{ name: "rule: drop every REPLICATE for typo" }]);
});

it.each([
  ["rule", { do: "drop", name: "r" }, "end-rule", { name: "r" }],
  ["disk", { node: "A", slow: 5 }, "disk", { node: "A", heal: true }],
  ["clock", { node: "A", offset: 5, drift: 0 }, "clock", { node: "A", offset: 0, drift: 0 }],
] as const)("lets a fault of a %s last until it is ended", (name, detail, ending, how) => {
  const run = new SystemRun();
  run.lab(name, detail);
  expect(faultsOf(run)[0]!.to).toBe(Infinity);
  run.idle(100);
  const { at } = run.lab(ending, how);
  expect(faultsOf(run)[0]!.to).toBe(at);
});

it("takes a lost message for a hit of the rule that matches it", () => {
  const run = new SystemRun();
  run.lab("rule", { do: "drop", to: "B" });
  run.lab("rule", { do: "drop", to: "C" });
  run.send("A", "B", "APPEND");
  const send = run.events.find(({ type }) => type === "send")!;
  run.events.push({ ...send, type: "lost", detail: { reason: "rule" } });
  expect(impactsOf(run)).toEqual(["hit", undefined]);
});
