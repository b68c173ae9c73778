import { describe, expect, expectTypeOf, it } from "vitest";
import { ClaimChecker } from "../../../../shared/explain/claims/checker.ts";
import { type Claim, eventsOf } from "../../../../shared/explain/claims/claim.ts";
import { claiming, type Sentence, sift } from "../../../../shared/explain/claims/sentence.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { ProgramRun } from "../../pictures/story/program-run.ts";
import { SystemRun } from "../../pictures/story/system-run.ts";

const holds = (events: readonly RecordedEvent[], claim: Claim) =>
  new ClaimChecker(events).refute(claim) === null;

/** n0 gets 17, and tells n1 but not n2, which is cut off. Then n1 tells n3, is paused, and restarts. */
function play() {
  const run = new ProgramRun("broadcast", 4);
  const asked = run.request("n0", "c0", { type: "broadcast", message: 17 });
  const cut = run.partition(["n0", "n1", "n3"], ["n2"]);
  const told = run.deliver(
    run.send("n0", "n1", { type: "gossip", msg_id: 5, pairs: [[3, 17]], seen: { 9: 1 } }),
  );
  const lost = run.drop(run.send("n0", "n2", { type: "gossip", pairs: [[4, 17]] }));
  const heal = run.lab("heal", { id: 1 });
  const early = run.request("n3", "c1", { type: "read" });
  const passed = run.deliver(run.send("n1", "n3", { type: "gossip", pairs: [] }));
  const pause = run.lab("pause", { node: "n1" });
  const kill = run.lab("kill", { node: "n1" });
  const meanwhile = run.lab("note", { text: "" });
  run.start("n1");
  const [n1, n2, n3] = ["n1", "n2", "n3"].map((node) => run.request(node, "c1", { type: "read" }).id);
  const named = { asked, cut, told, lost, heal, early, passed, pause, kill, meanwhile };
  const ids = Object.fromEntries(Object.entries(named).map(([name, { id }]) => [name, id]));
  return { run, ...(ids as Record<keyof typeof named, number>), n1: n1!, n2: n2!, n3: n3! };
}

const { run, asked, cut, told, lost, heal, early, passed, pause, kill, meanwhile, n1, n2, n3 } = play();

it("does not read a whole recording again for each claim", () => {
  let reads = 0;
  const counted = Array.from({ length: 1_000 }, () => run.events.at(-1)!).map(
    (event, index) =>
      new Proxy(
        { ...event, id: event.id + index + 1, seq: event.seq + index + 1, at: event.at + index + 1 },
        { get: (target, field) => (reads++, Reflect.get(target, field) as unknown) },
      ),
  );
  const checker = new ClaimChecker([...run.events, ...counted]);
  const claims: Claim[] = [
    { kind: "none", of: { node: "n2", type: "receive" }, after: asked, before: heal },
    { kind: "running", node: "n3", at: early },
  ];
  const refuted = () => claims.flatMap((claim) => checker.refute(claim) ?? []);
  expect(refuted()).toEqual([]);
  reads = 0;
  expect(refuted()).toEqual([]);
  expect(reads).toBeLessThan(100);
});

/** Each true claim, and the changes that make it false. */
const cases: [string, Claim, ...object[]][] = [
  [
    "a message and its value",
    { kind: "is", event: told, type: "send", node: "n0", peer: "n1", name: "GOSSIP", mentions: [17, 9] },
    { node: "n1" },
    { peer: "n2" },
    { type: "receive" },
    { name: "ACK" },
    { mentions: [7] },
    { mentions: [5] },
    { mentions: ["17"] },
    { event: 999 },
  ],
  [
    "details",
    { kind: "is", event: asked, has: { client: "c0", message: 17 }, lacks: [7] },
    { has: { client: "c1" } },
    { has: { message: 7 } },
    { lacks: [17] },
  ],
  ["a drop", { kind: "dropped", send: lost, reason: "blocked" }, { send: told }, { reason: "loss" }],
  ["an arrival", { kind: "arrived", send: passed, before: n3 }, { before: early }, { send: lost }],
  [
    "a late arrival",
    { kind: "unarrived", send: passed, before: early },
    { before: n3 },
    { before: undefined },
  ],
  [
    "a cut",
    { kind: "cut", from: "n0", to: "n2", by: cut, at: lost, until: heal },
    { to: "n1" },
    { by: heal },
    { at: asked },
    { until: n2 },
    { at: early, until: undefined },
  ],
  ["a pause", { kind: "paused", node: "n1", at: pause, until: kill }, { node: "n0" }, { until: meanwhile }],
  ["a run", { kind: "running", node: "n1", at: n1 }, { at: pause }, { at: meanwhile }],
  ["an end", { kind: "down", node: "n1", at: meanwhile }, { at: pause }, { until: n1 }, { node: "n2" }],
  [
    "an order",
    { kind: "order", events: [asked, lost, n2] },
    { events: [asked, n2, lost] },
    { events: [n2, n2] },
  ],
  [
    "happened-before",
    { kind: "reached", cause: asked, effect: n3 },
    { effect: early },
    { effect: n2 },
    { cause: lost },
  ],
  ["no chain", { kind: "unreached", cause: asked, effect: n2 }, { effect: n3 }, { effect: n1 }],
  [
    "no event",
    { kind: "none", of: { type: "receive", node: ["n2", "n3"], mentions: [17] }, after: asked },
    { of: { type: "receive", mentions: [17] } },
    { of: { type: "receive", node: "n3" } },
  ],
  [
    "no event in a span",
    { kind: "none", of: { type: "send" }, after: lost, before: passed },
    { after: told },
  ],
  [
    "a count",
    { kind: "count", of: { type: "send", mentions: [17] }, least: 2 },
    { least: 3 },
    { least: 0, most: 1 },
    { after: told },
  ],
];

describe("the checker of claims", () => {
  it.each(cases.map(([name, claim, ...changes]) => ({ name, claim, changes })))(
    "tests $name",
    ({ claim, changes }) => {
      expect(new ClaimChecker(run.events.toReversed()).refute(claim)).toBeNull();
      expect(changes.filter((change) => holds(run.events, { ...claim, ...change }))).toEqual([]);
    },
  );

  it("knows a link that is blocked or opened by itself, and only in one direction", () => {
    const own = new ProgramRun("broadcast", 2);
    const blocked = own.lab("link", { from: "n0", to: "n1", settings: { blocked: true } }).id;
    const both = own.partition(["n0"], ["n1"]).id;
    const opened = own.lab("link", { from: "n0", to: "n1", settings: {} }).id;
    const isCut = (from: string, to: string) =>
      [blocked, both, opened].map((at) => holds(own.events, { kind: "cut", from, to, at }));
    const isUncut = (until: number) =>
      holds(own.events, { kind: "uncut", from: "n1", to: "n0", at: blocked, until });
    expect([blocked, opened].map(isUncut)).toEqual([true, false]);
    expect([isCut("n0", "n1"), isCut("n1", "n0")]).toEqual([
      [true, true, false],
      [false, true, true],
    ]);
  });
});

/** Whether each sort of it holds, when something lies between a message that is under way and a read. */
function absences(between: (run: ProgramRun) => void): boolean[] {
  const own = new ProgramRun("broadcast", 2);
  const send = own.send("n0", "n1", { type: "gossip" }).id;
  between(own);
  const read = own.request("n1", "c0", { type: "read" }).id;
  const events = own.events.filter(({ name }) => name !== "left out");
  const claims: Claim[] = [
    { kind: "unarrived", send, before: read },
    { kind: "unreached", cause: send, effect: read },
    { kind: "none", of: { type: "receive", node: "n1" }, after: send, before: read },
  ];
  return claims.map((claim) => holds(events, claim));
}

describe("a claim about absence", () => {
  it("holds where only the log is limited", () => {
    expect(absences((own) => own.local("n0", "limited", { what: "log" }))).toEqual([true, true, true]);
  });

  it.each<[string, (run: ProgramRun) => void]>([
    ["limited", (own) => own.local("n0", "limited", { what: "messages" })],
    ["an excerpt", (own) => own.local("n0", "limited", { what: "excerpt" })],
    ["without a connection", (own) => own.lab("disconnected", { node: "n1" })],
    ["with a gap", (own) => own.lab("gap", { node: "n1", from: 0, to: 2e6 })],
    ["bypassed", (own) => own.local("n0", "misbehaved", { kind: "bypass" })],
    ["without an event", (own) => own.local("n1", "left out", {})],
  ])("fails in a recording that is %s", (_name, between) => {
    expect(absences(between)).toEqual([false, false, false]);
  });

  it("holds again after a limit", () => {
    const own = new ProgramRun("broadcast", 2);
    own.local("n0", "limited", { what: "messages" });
    const after = own.local("n0", "limited", { what: "messages", isOver: true }).id;
    expect(holds(own.events, { kind: "none", of: { type: "send" }, after })).toBe(true);
    expect(holds(own.events, { kind: "none", of: { type: "send" } })).toBe(false);
  });

  it("fails at a body that was cut", () => {
    const own = new ProgramRun("broadcast", 1);
    const event = own.local("n0", "reply", { body: '{"messages":[1,2', length: 99 }).id;
    expect(holds(own.events, { kind: "none", of: { mentions: [3] } })).toBe(false);
    expect(holds(own.events, { kind: "is", event, lacks: [3] })).toBe(false);
    expect(holds(own.events, { kind: "is", event, mentions: [2] })).toBe(false);
  });

  it("counts on bytes of an unknown sender, unless a cut stops them", () => {
    const own = new SystemRun();
    own.local("B", "misbehaved", { kind: "unknown-sender" });
    const before = own.local("A", "request", {}).id;
    own.isolate("A");
    const [cause, effect] = [own.call("A", "put", 1).id, own.call("B", "get", 0).id];
    expect(holds(own.events, { kind: "unreached", cause, effect })).toBe(true);
    expect(holds(own.events, { kind: "unreached", cause: before, effect })).toBe(false);
  });
});

it("a sentence whose claim fails is left out", () => {
  const sent = { kind: "is", event: lost, peer: "n2" } as const;
  const right = claiming("n0 sent it to n2, in vain.", sent, { kind: "dropped", send: lost });
  const wrong = claiming("n0 sent it to n2, and it arrived.", sent, {
    kind: "arrived",
    send: lost,
    before: n2,
  });
  const { kept, refuted } = sift(new ClaimChecker(run.events), [right, wrong]);
  expect(kept).toEqual([right]);
  expect(refuted.map(({ text }) => text)).toEqual(["n0 sent it to n2, and it arrived."]);
  expect(eventsOf(wrong.claims)).toEqual([lost, n2]);
});

it("a fact without a claim does not compile as a sentence", () => {
  expectTypeOf(claiming("n0 was cut off.")).not.toExtend<Sentence>();
  expectTypeOf({ words: "n0 was cut off.", events: [1] }).not.toExtend<Sentence>();
});
