import { expect, it } from "vitest";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";
import { actorLabel, dotLabel, withActorLabels } from "../../../../shared/trace/keys/actor-labels.ts";

const stored = (id: number, dot: string, node = "node-2") =>
  ({
    id,
    at: id,
    node,
    life: 1,
    seq: id,
    type: "local",
    op: "put",
    name: "stored",
    clock: null,
    detail: { dot },
  }) as unknown as RecordedEvent;

const actors = ["node-2._zzzzzzz", "node-2._14apmo2", "node-2._0000001", "node-2._0000000"];
const events = actors.map((actor, index) => stored(index + 1, `${actor}:7`));

it("numbers the actors of each node by their first event, whichever is asked for first", () => {
  const eventLog = EventLog.of([...events, stored(5, "node-1._0zcbz73:1", "node-1")]);
  expect(actors.toReversed().map((actor) => actorLabel(eventLog, actor))).toEqual([
    "node-2′4",
    "node-2‴",
    "node-2″",
    "node-2′",
  ]);
  expect(dotLabel(eventLog, "node-1._0zcbz73:108")).toBe("node-1′:108");
  expect(dotLabel(eventLog, "node-1:108")).toBe("node-1:108");
});

it("has the same labels when the past is read later, or a response comes before its events", () => {
  const eventLog = EventLog.of([events[1]!]);
  expect(actorLabel(eventLog, actors[1]!)).toBe("node-2′");
  eventLog.append([events[0]!]);
  expect(actorLabel(eventLog, actors[2]!)).toBe("node-2‴");
  eventLog.append([events[2]!]);
  expect(actors.slice(0, 3).map((actor) => actorLabel(eventLog, actor))).toEqual([
    "node-2′",
    "node-2″",
    "node-2‴",
  ]);
});

it("leaves a node whose id looks like an actor name, and text that names no node", () => {
  const eventLog = EventLog.of([events[0]!, stored(2, "db._1234567:1", "db._1234567")]);
  expect(actorLabel(eventLog, "db._1234567")).toBe("db._1234567");
  expect(withActorLabels(eventLog, '["node-2._zzzzzzz:7","user._private"]')).toBe(
    '["node-2′:7","user._private"]',
  );
});
