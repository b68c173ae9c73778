import { expect, it } from "vitest";
import { SettledEvents } from "../../../../../main/kinds/algorithm/lab/settled-events.ts";
import type { RecordedEvent } from "../../../../../shared/events/event.ts";

const event = (node: string, at: number, more: object = {}) =>
  ({ id: at, node, at, type: "local", name: "state", ...more }) as RecordedEvent;
const message = { name: "M", message: "a.b.5.1" };
const receipt = event("B", 20, { ...message, type: "receive", peer: "a.b" });
const timesOf = (events: readonly RecordedEvent[]) => events.map(({ at }) => at);

it("holds the effects of a message back until its sender has reported it", () => {
  const events = new SettledEvents();
  events.add([event("B", 8), receipt, event("B", 21), event("B", 99)]);
  expect(timesOf(events.takeUntil(50))).toEqual([8]);
  events.add([event("a.b", 10), event("a.b", 11, { ...message, type: "send" })]);
  expect(timesOf(events.takeUntil(50))).toEqual([10, 20, 21]);
});

it("does not wait for a sender that has ended", () => {
  const events = new SettledEvents();
  events.add([receipt, event("lab", 30, { name: "exited", detail: { node: "a.b" } })]);
  expect(timesOf(events.takeUntil(50))).toEqual([20, 30]);
});
