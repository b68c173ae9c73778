/** The rule that chooses and folds the steps, on runs of programs that are played by hand. */
import { expect, it } from "vitest";
import { describeFold, describeValue, topicMatcher } from "../../../../shared/explain/steps/words.ts";
import type { Detail } from "../../../../shared/events/event.ts";
import { Stage } from "../../kinds/program/explain/stage.ts";

const write = (value: number) => ({ kind: "write", key: 3, value });
const read = { kind: "read", key: 3 };
const add = (delta: number) => ({ kind: "add", delta });

/** Begins with more operations than a small run has. */
function longRun(workload: "lin-kv" | "g-counter", nodes: number): Stage {
  const stage = new Stage(workload, nodes);
  for (let count = 0; count < 17; count++)
    stage.call(
      "n0",
      workload === "lin-kv" ? { ...write(1), key: 9 } : { kind: "read" },
      workload === "lin-kv" ? null : 0,
    );
  return stage;
}

function staleRead(between: (stage: Stage) => void): Stage {
  const stage = longRun("lin-kv", 2);
  stage.call("n0", write(1));
  stage.call("n0", write(2));
  between(stage);
  stage.call("n1", read, 1);
  return stage;
}

it("begins at the last right answer, with the writes that were under way or of unknown outcome", () => {
  const stage = longRun("g-counter", 1);
  stage.fail(stage.ask("n0", add(1_000)));
  stage.call("n0", add(1));
  const slow = stage.ask("n0", add(20));
  stage.call("n0", { kind: "read" }, 1);
  stage.answer(slow);
  stage.readAll(1);
  expect(stage.openSteps().map(({ text, verdict }) => [text, verdict])).toEqual([
    ["add 1000", undefined],
    ["add 20 is called", undefined],
    ["read", "last right"],
    ["add 20 returns", undefined],
    ["final read", "wrong"],
  ]);
});

it("keeps a loss, its fault and a log line open among hundreds of repeats, and bounds the rest", () => {
  const stage = staleRead((run) => {
    const chatter = () => {
      for (let round = 0; round < 200; round++) {
        run.pass("n0", "n1", { type: "beat", round });
        run.pass("n0", "n1", { type: "copy", key: 4, value: 3 });
      }
    };
    chatter();
    run.partition(["n0"], ["n1"]);
    run.lose("n0", "n1", { type: "copy", key: 3, value: 2 });
    run.local("n0", "log", { text: "gave up on key 3\ngave up on key 33" });
    run.heal();
    chatter();
  });
  const open = stage.openSteps();
  expect(open.length).toBeLessThan(15);
  expect(open.filter(({ kind }) => kind === "fault")).toHaveLength(2);
  expect(open.filter(({ kind }) => kind === "log")).toMatchObject([{ text: "gave up on key 3" }]);
  expect(open.filter(({ text }) => text.includes("COPY"))).toMatchObject([
    { fields: "key 3, value 2", arrow: { lost: "message" } },
  ]);
  expect(describeFold(stage.explanation().list!, "unrelated")).toBe(
    "401 other steps are folded; only the timeline has 101 of them.",
  );
});

it("folds the middle of a long span as one stretch", () => {
  const stage = staleRead((run) => {
    for (let count = 0; count < 100; count++) run.pass("n0", "n1", { type: "copy", key: 3, count });
  });
  const folds = stage.explanation().list!.steps.map(({ fold }) => (fold === undefined ? "o" : "-"));
  expect(folds.join("")).toMatch(/^o{15,25}-+o{15,25}$/);
});

it("shows a small run whole, with its clients", () => {
  const stage = new Stage("lin-kv", 2);
  stage.call("n0", write(1));
  stage.call("n0", write(2));
  for (let count = 0; count < 100; count++) stage.pass("n0", "n1", { type: "copy", key: 4, count });
  stage.call("n1", read, 1);
  expect(stage.openSteps()).toHaveLength(103);
  expect(stage.transcript()).toMatch(/all steps of this small run.*\n.*\[by c\d\]/);
});

it("shows an old crash in a long run, and what other nodes did during a cited operation", () => {
  const stage = longRun("lin-kv", 3);
  stage.lab("kill", { node: "n1" });
  stage.lab("restart", { node: "n1" });
  stage.call("n0", write(1));
  stage.call("n0", write(2), null, () => stage.pass("n2", "n1", { type: "during", key: 4 }));
  stage.pass("n2", "n1", { type: "between", key: 4 });
  stage.call("n1", read, 1);
  expect(stage.openSteps().filter(({ kind }) => kind === "fault")).toHaveLength(2);
  expect(stage.transcript()).toContain("DURING");
  expect(stage.transcript()).not.toMatch(/BETWEEN|all steps/);
});

it("folds the middle of a burst of log lines, and names a fault of all links so", () => {
  const stage = staleRead((run) => {
    run.lab("link", { from: "n0", to: "n1", settings: { loss: 0.5 } });
    run.lab("link", { from: "n1", to: "n0", settings: { loss: 0.5 } });
    run.local("n1", "log", { text: "a\nb\nc\nd\ne", note: "sync" });
  });
  expect(stage.transcript()).toMatch(/changed all links: loss 50 %\n.*log: a\n.*3 log lines.*\n.*log: e/);
});

it("folds a burst of raw log lines in a small run, but no line that names the key", () => {
  const stage = new Stage("lin-kv", 2);
  stage.call("n0", write(1));
  stage.call("n0", write(2));
  stage.call("n1", read, 1, () => stage.local("n1", "log", { text: "a\nb\nc\nd\nold copy of key 3" }));
  expect(stage.transcript()).toMatch(/\(4 log lines of n1, starting with “a”\)\n.*log: old copy of key 3/);
});

it("leads with a refused write that took effect, and calls no answer stale", () => {
  const stage = new Stage("lin-kv", 2);
  stage.call("n0", write(1));
  stage.call("n0", write(2));
  const refused = stage.ask("n1", write(1));
  stage.pass("n1", "n0", { type: "write", key: 3, value: 1 });
  stage.fail(refused, 11);
  stage.call("n0", read, 1);
  expect(stage.explain().headline).toContain("temporarily-unavailable");
  expect(stage.transcript()).not.toContain("stale");
  expect(stage.openSteps().find(({ verdict }) => verdict === "wrong")).toMatchObject({
    lane: "n1",
    answer: expect.stringContaining("error 11"),
  });
});

it("marks both reads when a write of unknown outcome could excuse either, and shows that it was lost", () => {
  const stage = new Stage("lin-kv", 3);
  stage.call("n0", write(1));
  stage.call("n0", write(2));
  stage.partition(["n0"], ["n1", "n2"]);
  const cas = stage.ask("n1", { kind: "cas", key: 3, from: 2, to: 1 });
  stage.lose("n1", "n0", { type: "cas", key: 3, from: 2, to: 1 });
  stage.fail(cas);
  stage.call("n2", read, 1);
  stage.call("n0", { ...read, final: true }, 2);
  const open = stage.openSteps();
  expect(open.filter(({ verdict }) => verdict === "wrong").map(({ lane }) => lane)).toEqual(["n2", "n0"]);
  expect(open.filter(({ kind, arrow }) => kind === "fault" || arrow?.lost)).toHaveLength(2);
});

it("shows the cas that changed a value, and not only a later one that left it as it was", () => {
  const stage = longRun("g-counter", 3);
  const cas = (node: string, from: number, to: number) => () =>
    stage.use(node, "seq-kv", { type: "cas", key: "sum", from, to });
  stage.call("n0", add(130), null, cas("n0", 0, 130));
  stage.call("n0", { kind: "read" }, 130);
  stage.call("n2", add(5), null, cas("n2", 130, 135));
  stage.call("n1", { kind: "read", final: true }, 135, cas("n1", 135, 135));
  stage.call("n0", { kind: "read", final: true }, 130, cas("n0", 130, 130));
  expect(stage.openSteps().flatMap(({ lane, fields }) => (fields ? `${lane}: ${fields}` : []))).toEqual([
    "n2: key sum, from 130, to 135",
    "n1: key sum, from 135, to 135",
    "n0: key sum, from 130, to 130",
  ]);
});

it("shows the transaction that interfered, also with one node", () => {
  const stage = new Stage("txn-rw-register", 1);
  const first = ["w", 1, 1];
  const victim = stage.ask("n0", { kind: "txn", txn: [first, ["r", 1, null]] });
  stage.call("n0", { kind: "txn", txn: [["w", 1, 2]] }, [["w", 1, 2]]);
  stage.answer(victim, [first, ["r", 1, 2]]);
  expect(stage.openSteps()).toMatchObject([{}, { text: "write 2 to key 1" }, { verdict: "wrong" }]);
});

it("shows what a node asked for a wrong answer, although that does not name the element", () => {
  const stage = new Stage("broadcast", 2);
  stage.call("n0", { kind: "broadcast", message: 7 }, null, () =>
    stage.use("n0", "lin-kv", { type: "write", key: "a", value: 7 }),
  );
  stage.heal();
  stage.heal();
  stage.call("n1", { kind: "read", final: true }, [], () =>
    stage.use("n1", "lin-kv", { type: "read", key: "b" }, { code: 20 }),
  );
  const open = stage.openSteps();
  expect(open.map(({ fields }) => fields)).toContain("key b");
  expect(open.filter(({ kind }) => kind === "fault")).toEqual([]);
});

it("shows the last reset of each link, however long ago", () => {
  const stage = longRun("lin-kv", 3);
  stage.lab("reset", { from: "n0", to: "n1", connections: 1 });
  stage.lab("reset", { from: "n2", to: "n0", connections: 2 });
  stage.lab("reset", { from: "n1", to: "n0", connections: 3 });
  stage.lab("reset", { connections: 0 });
  stage.wait(1_000);
  stage.call("n0", write(1));
  stage.call("n0", write(2));
  stage.call("n1", read, 1);
  expect(stage.openSteps().filter(({ kind }) => kind === "fault")).toMatchObject([
    { text: "The lab reset 2 connections on the link from n2 to n0" },
    { text: "The lab reset 3 connections on the link from n1 to n0" },
  ]);
  expect(stage.transcript()).toContain("each link's last reset");
});

const latency = { kind: "constant", ms: 50 };

function setLinks(stage: Stage, settings: Detail): void {
  stage.lab("link", { from: "n0", to: "n1", settings });
  stage.wait(40);
  stage.lab("link", { from: "n1", to: "n0", settings });
}

it("gives a delay on all links that lasts to the end one quiet row", () => {
  const stage = staleRead((run) => {
    setLinks(run, { latency });
    run.heal();
    setLinks(run, {});
  });
  expect(stage.openSteps().filter(({ kind }) => kind === "fault")).toMatchObject([
    { text: "The lab changed all links: delay 50 ms", isMinor: true },
  ]);
});

it("highlights a fault of a link, and its end, unless it is only a delay", () => {
  const stage = staleRead((run) => {
    for (const settings of [{ latency }, {}, { latency, loss: 0.5 }, {}]) {
      run.lab("link", { from: "n0", to: "n1", settings });
      run.wait(1_000);
    }
  });
  const faults = stage.openSteps().filter(({ kind }) => kind === "fault");
  expect(faults.map(({ isMinor }) => isMinor === true)).toEqual([true, true, false, false]);
});

it("finds a key only as a whole word", () => {
  const names = topicMatcher({ keys: ["acct-4", "a(b"], elements: [1] });
  const texts = ["lock:acct-4", "'a(b'", "added 1.", "acct-41", "n1", "$1", "1.5 ms", "0.1"];
  expect(texts.filter(names)).toEqual(texts.slice(0, 3));
});

it("quotes a text that looks like another type", () => {
  expect(describeValue({ a: ["milk", "3", 3, "null", "x\n"] })).toBe(
    String.raw`{a: [milk, "3", 3, "null", "x\n"]}`,
  );
});

it("says which node a client asks, if that is not the node where the client is", () => {
  const stage = staleRead(() => undefined);
  const reply = stage.events.findLast(({ name }) => name === "reply")!;
  Object.assign(reply, { detail: { ...reply.detail, servedBy: "n0" } });
  expect(stage.openSteps().slice(-2)).toMatchObject([
    { lane: "n0", text: expect.stringContaining("write") },
    { lane: "n0", fields: "the client at n1 asks n0" },
  ]);
  expect(stage.openSteps().at(-2)!.fields).toBeUndefined();
});

it("shows no answer above the steps that its node took for it", () => {
  const stage = new Stage("g-set", 2);
  stage.call("n0", { kind: "add", element: 7 });
  stage.call("n0", { kind: "read" }, [7], () => stage.pass("n0", "n1", { type: "fetch" }));
  stage.call("n0", { kind: "read" }, [7]);
  stage.readAll([]);
  expect(stage.transcript()).toMatch(/read is called.*FETCH.*read returns/s);
});

it("shows the violated key's part of a large map, and an error without escapes", () => {
  const map = Object.fromEntries([1, 2, 3, 4, 5].map((key) => [key, [10, 20, 30, key]]));
  const stage = staleRead((run) =>
    run.use("n0", "lin-kv", { type: "cas", key: "root", from: map, to: 0 }, { code: 22, text: 'is {"1":2}' }),
  );
  expect(stage.openSteps().find(({ kind }) => kind === "message")).toMatchObject({
    fields: "key root, from {3: [10, 20, 30, 3], and 4 other keys}, to 0",
    answer: 'error 22 (precondition-failed): "is {1:2}"',
    details: [["message", expect.stringContaining("5: [10, 20, 30, 5]")]],
  });
});
