/** What the general readers make of an algorithm's events. */
import { expect, it } from "vitest";
import { asNodeId } from "../../../../../shared/ids.ts";
import { fieldsBetween, nodeAt } from "../../../../../shared/kinds/algorithm/trace/states.ts";
import { heldIn, violationsIn } from "../../../../../shared/kinds/algorithm/trace/verdicts.ts";
import { EventLog } from "../../../../../shared/trace/event-log.ts";
import { traceOf } from "../../../../../shared/trace/imported/imported.ts";
import { Keyframes } from "../../../../../shared/trace/state/keyframes.ts";
import { modelAt } from "../../../../../shared/trace/state/model.ts";
import { sentenceOf } from "../../../../../shared/trace/words/sentences.ts";
import { act, played, waits } from "./runs.ts";

const [A, B] = [asNodeId("A"), asNodeId("B")];

it("says each event in plain words, and takes no field of a body for the store's or an import's", () => {
  const eventLog = played([act("Z", "tell", "milk"), act("A", "decide"), act("A", "enter"), ...waits(3)]);
  const sentences = eventLog.all.map((event) => sentenceOf(event, eventLog));
  expect(sentences).toEqual(
    expect.arrayContaining([
      "Z ran the action “tell” with milk.",
      "Z sent TELL to B. Its body is {value: milk, version: 1:A, text: t, restated: true, span: s, trace: t}.",
      "B changed seen.count to 1, seen.by to Z and disk.saved to 1.",
      "A gave the output yes.",
      "A has the label “inside” now.",
      "The timer “leave” of A fired.",
      "The property “one inside” has held.",
    ]),
  );
  expect(sentences.filter((each) => /carries|^\w+: \w+\.$|\bkeys?\b/.test(each))).toEqual([]);
  expect(eventLog.all.filter((event) => traceOf(event) !== null)).toEqual([]);
});

it("knows the label, state and disk of a node at any moment", () => {
  const eventLog = played([
    act("Z", "tell", "x"),
    act("A", "enter"),
    "{ kill: A }",
    "{ restart: A }",
    ...waits(4),
  ]);
  const at = (name: string) => nodeAt(eventLog, A, eventLog.lab.find((event) => event.name === name)!.at - 1);
  expect(at("kill")).toMatchObject({ label: "inside", isDown: false });
  expect(at("restart")).toMatchObject({ label: "", isDown: true, snapshot: { disk: { saved: 1 } } });
  expect(nodeAt(eventLog, A, null)).toMatchObject({
    label: "idle",
    isDown: false,
    snapshot: { state: { seen: { count: 0 } }, disk: { saved: 1 } },
  });
});

it("does not take a node that has crashed for one that was stopped", () => {
  const eventLog = played(["{ crash: { node: A, sends: 0 } }", act("A", "tell", "x"), act("B", "fail")]);
  const { nodes } = modelAt(eventLog, null);
  expect([A, B].map((node) => nodes.get(node)?.status)).toEqual(["failed", "failed"]);
});

it("names nested changes by their path, and takes only long lists apart", () => {
  const log = Array.from({ length: 30 }, (_, index) => index);
  const fields = fieldsBetween(
    { same: { a: 1 }, vote: { n: 1, v: "x" }, few: [1], log, gone: 1 },
    { same: { a: 1 }, vote: { n: 2, v: "x" }, few: [1, 2], log: [...log, 30], constructor: 1 },
  );
  const changed = fields.filter(({ isChanged }) => isChanged);
  expect(changed.map(({ path, before, after }) => [path, before, after])).toEqual([
    ["vote.n", 1, 2],
    ["few", [1], [1, 2]],
    ["log[30]", undefined, 30],
    ["gone", 1, undefined],
    ["constructor", undefined, 1],
  ]);
});

it("reads the verdicts from the recording", () => {
  const eventLog = played([act("A", "enter"), act("B", "enter"), ...waits(4)]);
  const [always, atEnd] = violationsIn(eventLog);
  expect(always).toMatchObject({ name: "one inside", isAtEnd: false, isFalse: true });
  expect(always!.proof.map((id) => eventLog.event(id)!.node)).toEqual(["B", "A"]);
  expect(always!.at).toBe(eventLog.event(always!.proof[0]!)!.at);
  expect(atEnd).toMatchObject({ name: "all told", isAtEnd: true, at: eventLog.last });
  expect(heldIn(eventLog)).toEqual([]);
  expect(heldIn(played([act("Z", "tell", "x")]))).toEqual(["one inside", "all told"]);
});

it("has the states of quiet nodes in a window that lacks the beginning", () => {
  const whole = played([act("Z", "tell", "x"), act("Z", "beat"), ...waits(10)]);
  const keyframes = new Keyframes({ delayMs: 10, interval: 10 });
  keyframes.take(whole.all);
  const { start, events } = keyframes.newest();
  const part = new EventLog(start.opening);
  part.append(events, start.keyframe);
  expect(part.lane(A)).toEqual([]);
  for (const node of [A, B]) expect(nodeAt(part, node, null)).toEqual(nodeAt(whole, node, null));
});

it("survives details of the wrong type", () => {
  const whole = played([act("Z", "tell", "x"), act("A", "enter"), act("B", "enter")]);
  for (const wrong of [null, 7, "x", [null], {}]) {
    const eventLog = EventLog.of(
      whole.all.map((event) => {
        const fields = Object.keys(event.detail ?? {}).filter(
          (name) => name !== "kind" && name !== "features",
        );
        return {
          ...event,
          detail: { ...event.detail, ...Object.fromEntries(fields.map((name) => [name, wrong])) },
        };
      }),
    );
    for (const event of eventLog.all) expect(sentenceOf(event, eventLog)).not.toMatch(/undefined|\[object/);
    expect(violationsIn(eventLog)).toHaveLength(1);
    expect(nodeAt(eventLog, A, null).snapshot?.state).toEqual({});
  }
});
