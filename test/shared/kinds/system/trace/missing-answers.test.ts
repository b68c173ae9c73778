import { expect, it } from "vitest";
import { describeMissingAnswer } from "../../../../../shared/kinds/system/trace/missing-answers.ts";
import type { Detail } from "../../../../../shared/events/event.ts";
import { SystemRun } from "../../../pictures/story/system-run.ts";

it("says “no answer” only where the lab would have seen one", () => {
  const run = new SystemRun();
  const send = (detail: Detail) => Object.assign(run.send("A", "B", "GET"), { detail });
  const ask = (connection: number, more = {}) =>
    send({ connection, statements: [{ number: 1, text: "GET k", ...more }] });
  run.local("A", "limited", { what: "messages" });
  const inGap = ask(1);
  run.local("A", "limited", { what: "messages", isOver: true });
  const sends = [inGap, ask(2, { unpaired: true }), ask(3), ask(4)];
  send({ undecoded: 3 });
  expect(sends.map((each) => describeMissingAnswer(run.eventLog, each, 1))).toEqual([
    "answer not recorded",
    "answer not decoded",
    "answer not decoded",
    "no answer",
  ]);
});
