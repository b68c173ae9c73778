import { describe, expect, it } from "vitest";
import { everything, matcherOf } from "../../../../shared/trace/search/matcher.ts";
import { EventFilter } from "../../../../renderer/base/session/event-filter.ts";
import { asKey, asNodeId } from "../../../../shared/ids.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";

const event = (id: number, over: Partial<RecordedEvent> = {}): RecordedEvent => ({
  id,
  node: asNodeId("node-1"),
  life: 1,
  seq: id,
  at: id,
  type: "local",
  op: "put",
  name: "stored",
  clock: null,
  ...over,
});

const idsIn = (filter: EventFilter) => filter.matches.map(({ id }) => id);

describe("the filter", () => {
  const put = event(1, { key: asKey("user:1"), detail: { dot: "node-1:7" } });
  const ping = event(2, { op: "membership", type: "send", name: "PING", peer: asNodeId("node-3") });

  it("lets everything through when nothing is asked", () => {
    expect([put, ping].every(matcherOf(everything))).toBe(true);
  });

  it.each([
    ["operation", { operations: new Set(["put"] as const) }],
    ["key", { key: "user" }],
    ["words anywhere in the event, the detail too", { text: "STORED node-1:7" }],
  ])("selects by %s", (_, terms) => {
    const isMatch = matcherOf({ ...everything, ...terms });
    expect([isMatch(put), isMatch(ping)]).toEqual([true, false]);
  });

  it("finds a node at either end of a message", () => {
    const isMatch = matcherOf({ ...everything, node: "node-3" });
    expect([isMatch(put), isMatch(ping)]).toEqual([false, true]);
  });

  it("leaves the membership chatter out when it is hidden, but not the changes of belief", () => {
    const belief = event(3, { op: "membership", name: "member" });
    const isMatch = matcherOf({ ...everything, membership: false });
    expect([put, ping, belief].map(isMatch)).toEqual([true, false, true]);
    const asked = matcherOf({ ...everything, membership: false, operations: new Set(["membership"]) });
    expect([put, ping, belief].map(asked)).toEqual([false, true, true]);
  });

  const opening = { from: 7, first: 1, lanes: {}, lasting: [] };

  it("goes on where it stopped when the history grows, and says when more is left", () => {
    const eventLog = new EventLog();
    eventLog.append([put, ping, event(3, { key: asKey("user:1") })]);
    const filter = new EventFilter({ ...everything, key: "user:1" }, eventLog);
    expect(filter.advance(2)).toBe(true);
    expect(idsIn(filter)).toEqual([1]);
    expect(filter.advance(2)).toBe(false);
    eventLog.append([event(4), event(5, { key: asKey("user:12") })]);
    expect(filter.advance(10)).toBe(false);
    expect(idsIn(filter)).toEqual([1, 3, 5]);
    expect(filter.at(2)?.id).toBe(5);
    expect([1, 2, 3, 6].map((id) => filter.rowOf(id))).toEqual([0, 1, 1, 3]);
  });

  it("begins with the newest where the past is still read, and finds what is in its pieces", () => {
    const eventLog = new EventLog(opening);
    eventLog.append([event(7, { key: asKey("user:1") }), event(8), event(9, { key: asKey("user:1") })]);
    const filter = new EventFilter({ ...everything, key: "user:1" }, eventLog);
    expect(filter.advance(1)).toBe(true);
    expect(idsIn(filter)).toEqual([9]);
    eventLog.append([event(5, { key: asKey("user:1") }), event(6)]);
    eventLog.append([event(10, { key: asKey("user:1") })]);
    filter.advance(10);
    eventLog.append([put, event(3)]);
    expect(filter.advance(10)).toBe(false);
    expect(idsIn(filter)).toEqual([1, 5, 7, 9, 10]);
    expect([filter.scanned, filter.earlier]).toEqual([8, 3]);
  });

  it("starts again when an event came late and moved those behind it", () => {
    const eventLog = new EventLog();
    eventLog.append([put, event(9)]);
    const filter = new EventFilter({ ...everything, key: "user:1" }, eventLog);
    filter.advance(10);
    eventLog.append([event(4, { key: asKey("user:1") })]);
    filter.advance(10);
    expect(idsIn(filter)).toEqual([1, 4]);
  });
});
