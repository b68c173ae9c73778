import { expect, it } from "vitest";
import { asNodeId } from "../../../shared/ids.ts";
import { internal, Outbox } from "../../../shared/node/outbox.ts";

/** Sends a message to itself, receives it, and emits a local event. */
function outputOf(skipsMessages: boolean) {
  const node = asNodeId("A");
  const outbox = new Outbox({ node, address: "a", life: 1, skipsMessages }, {}, 0, () => undefined);
  outbox.send({ node, address: "a" }, { kind: "PING" }, internal);
  const sent = outbox.take();
  outbox.received(sent.messages[0]!.envelope, internal, () => undefined);
  outbox.local("done", internal, {});
  return { messages: sent.messages, events: [...sent.events, ...outbox.take().events] };
}

it("skipped messages have blank events, and still count in every stamp", () => {
  const [whole, skipped] = [outputOf(false), outputOf(true)];
  expect(whole.events.map(({ name }) => name)).toEqual(["PING", "PING", "done"]);
  expect(skipped.events.map(({ name }) => name)).toEqual(["", "", "done"]);
  expect(skipped.events[2]).toEqual(whole.events[2]);
  expect(skipped.events[2]!.clock).toEqual({ A: 3 });
  expect(skipped.messages).toEqual(whole.messages);
});
