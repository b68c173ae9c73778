/** The single rules. test/main/sessions/old-views.test.ts has whole recordings of earlier releases. */
import { expect, it } from "vitest";
import { parseSource } from "../../../shared/contract/source.ts";
import type { Detail, RecordedEvent } from "../../../shared/events/event.ts";
import { upgraded, upgradeOf } from "../../../shared/trace/upgrade.ts";

type Line = readonly [at: number, node: string, name: string, detail: Detail, key?: string];

const eventsOf = (...lines: readonly Line[]): RecordedEvent[] =>
  lines.map(([at, node, name, detail, key], index) => {
    const place = { id: index + 1, node, life: 1, seq: index + 1, at, clock: null };
    return { ...place, type: "local", op: key ? "put" : "lab", name, detail, key } as RecordedEvent;
  });

/** That field of the last event, after the upgrade. */
const filled = (field: string, ...lines: readonly Line[]) =>
  upgraded(eventsOf(...lines)).at(-1)!.detail![field];

it.each([
  ['"safe" is false. ', "A: inside.", true, false, false],
  ['"safe" is false at the end. ', "A: idle. No single step is to blame.", true, true, true],
  ["", "lock.ts:3: x is not defined.", false, false, false],
])("reads the finding in: %s%s", (opening, reason, isFalse, isFalseAtEnd, blamesNoStep) => {
  const report: Line = [0, "lab", "property-broken", { name: "safe", text: opening + reason }];
  expect(filled("finding", report)).toEqual({ isFalse, isFalseAtEnd, blamesNoStep, reason });
});

it.each([
  ["transaction on x, y", "transaction"],
  ["bank.open", "bank.open"],
  ["bank.transferBet…", "bank.transferBetweenAccounts"],
  ["bank.unrecorded…", undefined],
  ["make B the leader", undefined],
])("reads the type of the strong request: %s", (text, type) => {
  const ended: Line = [0, "lab", "request-ended", { type: "bank.transferBetweenAccounts" }];
  expect(filled("type", ended, [0, "A", "raft-request", { text }])).toBe(type);
});

it.each([
  ['put "tea at noon" under cart:ada at A, then get k at B, then kill C', ["A cart:ada", "B k"]],
  ["3 times: delete k at A if it is absent", ["A k"]],
  ["ask n0 for read, until it succeeds", ["n0 read"]],
  ["a transaction on x and y at A, then call bank.open at B", ["A transaction", "B bank.open"]],
  ["the election timer runs out at A", []],
])("reads the requests of the step: %s", (words, requests) => {
  expect(filled("namedRequests", [0, "lab", "step", { words }])).toEqual(requests);
});

it.each([
  ["join", "receiving", false],
  ["join", "switching", true],
  ["leave", "receiving", true],
  ["leave", "done", false],
  ["rebuild", "waiting", true],
  ["join", "given up", undefined],
])("in a %s with the phase %s, the node's place on the ring is %s", (kind, phase, isOnRing) => {
  expect(filled("isOnRing", [0, "A", "move", { kind, phase }])).toBe(isOnRing);
});

it.each([
  [1_100, { node: "A" }, true],
  [1_200, { node: "A" }, undefined],
  [1_100, { node: "B" }, undefined],
  [1_100, { node: "A", endedProcess: false }, false],
])("after the exit of A at 1 s, a restart at %i ms with %j has ended it: %s", (at, detail, hasEnded) => {
  const exit: Line = [1_000, "lab", "exited", { node: "A" }];
  expect(filled("endedProcess", exit, [at, "lab", "restart", detail])).toBe(hasEnded);
});

it.each([
  ["while it runs", 2_000, {}, {}, true],
  ["in flight at its end", 3_100, {}, {}, true],
  ["before it", 500, {}, {}, undefined],
  ["long after it", 9_000, {}, {}, undefined],
  ["in a lab that marks its load", 2_000, { clockStore: "sqlite" }, {}, undefined],
  ["in a run that repeats a load", 2_000, {}, { planned: true }, undefined],
])("marks a request that looks like the load's, or not: %s", (_, at, cluster, load, mark) => {
  const lines: Line[] = [
    [0, "lab", "cluster", cluster],
    [1_000, "lab", "load", { running: true, ...load }],
    [3_000, "lab", "load", { running: false }],
    [at, "A", "request", { value: "1 tea" }, "cart:ada"],
  ];
  expect(filled("load", ...lines)).toBe(mark);
});

it("returns current events as they are, without reading the rest of their recording", () => {
  const upgrade = upgradeOf(() => expect.unreachable());
  const events = eventsOf(
    [0, "lab", "step", { words: "get k at A", namedRequests: [] }],
    [0, "lab", "restart", { node: "A", endedProcess: false }],
    [0, "A", "request", { value: "1 tea", load: true }, "cart:ada"],
    [0, "A", "request", { value: "milk" }, "cart"],
    [0, "A", "raft-request", { text: "bank.transferBet…", type: "bank.transferBetweenAccounts" }],
    [0, "A", "move", { kind: "join", phase: "done", isOnRing: false }],
  );
  for (const event of events) expect(upgrade(event)).toBe(event);
});

it("upgrades the runs that a recording's source keeps", () => {
  const changes = [{ holds: true, events: eventsOf([0, "lab", "step", { words: "get k at A" }]) }];
  const about = { format: 1, kind: "scenario", file: "a.yaml", text: "", seed: 1, holds: true };
  const source = parseSource(JSON.stringify({ ...about, changes, recorded: { server: "etcd", changes } }))!;
  for (const [run] of [source.changes!, source.recorded!.changes])
    expect(run!.events[0]!.detail!["namedRequests"]).toEqual(["A k"]);
});
