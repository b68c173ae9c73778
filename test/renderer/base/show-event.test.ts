import { expect, it } from "vitest";
import { showEvents } from "../../../renderer/base/show-event.ts";
import { labStore } from "../../../renderer/base/store.ts";
import { recorded, TraceBuilder } from "../../shared/trace/events.ts";

const trace = new TraceBuilder();
const cut = trace.lab("partition", {}).id;
const belief = trace.local("A", "member", { op: "membership" }).id;
const reply = trace.local("A", "reply", { op: "put" }).id;

it.each([
  ["story", [cut, belief], "story"],
  ["messages", [cut, belief, reply], "messages"],
  ["messages", [cut], "messages"],
  ["messages", [cut, belief], "everything"],
] as const)("marks at the detail %s the events %j, and shows them at %s", (detail, ids, shown) => {
  labStore.setState({ ...recorded(trace.events), detail });
  showEvents(ids);
  expect(labStore.getState()).toMatchObject({ detail: shown, marked: new Set(ids) });
});
