/** After a gap, the present state of a node replaces what its earlier events said. */
import { expect, it } from "vitest";
import { asKey, asNodeId } from "../../../../shared/ids.ts";
import { storedValues } from "../../../../shared/pictures/story/values.ts";
import type { Detail, EventOperation, RecordedEvent } from "../../../../shared/events/event.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { modelAt } from "../../../../shared/trace/state/model.ts";
import { dottedVersionsAt } from "../../../../shared/kinds/store/trace/replicas/key-history.ts";
import { placementIn } from "../../../../shared/kinds/store/trace/divergence/placement.ts";

const said: [node: string, op: EventOperation, name: string, detail: Detail, key?: string][] = [
  ["lab", "lab", "cluster", { nodes: ["A", "B", "C"], n: 2, virtualNodes: 8 }],
  ["A", "membership", "member", { about: "C", status: "alive" }],
  ["B", "internal", "move", { about: "B", kind: "join", phase: "receiving", epoch: 3 }],
  ["A", "put", "hint-kept", { target: "C", dots: ["A:1"] }, "x"],
  ["A", "internal", "present", { held: [["x", "A:2"]], epoch: 9, onRing: ["A", "B"], offRing: ["C"] }],
  ["A", "membership", "member", { about: "B", status: "suspect", restated: true }],
];
const heldValues = [
  ["y", "B:1", "milk"],
  ["y", "B:2"],
  ["z", "B:3", "other"],
];
said.push(["B", "internal", "present", { held: [["y", "B:1", "B:2", "C:1"]], heldValues }]);
const eventLog = new EventLog();
eventLog.append(
  said.map(([node, op, name, detail, key], index) => {
    const place = { id: index + 1, life: 1, seq: index + 1, at: index + 1 };
    return { ...place, node, type: "local", op, name, clock: null, detail, key } as RecordedEvent;
  }),
);

function seenAt(at: number) {
  const model = modelAt(eventLog, at);
  const { hints, newest } = dottedVersionsAt(eventLog, asKey("x"), at);
  const believed = [...model.beliefs.get(asNodeId("A"))!.keys()];
  return { ring: placementIn(model)!.nodes, believed, hints: hints.length, newest };
}

it("replaces the ring, the beliefs, the copies and the hints", () => {
  expect(seenAt(4)).toEqual({ ring: ["A", "C"], believed: ["C"], hints: 1, newest: ["A:1"] });
  expect(seenAt(6)).toEqual({ ring: ["A", "B"], believed: ["B"], hints: 0, newest: ["A:2"] });
});

it("gives the lanes the values from before the join, and claims no write of them", () => {
  const [held] = storedValues(eventLog, asKey("y"), null, null).changes.get(asNodeId("B"))!;
  expect(held!.values.map(({ text }) => text)).toEqual(["milk", "deleted", "not known"]);
  expect(dottedVersionsAt(eventLog, asKey("y"), null).writes.size).toBe(0);
});
