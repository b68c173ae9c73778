import { expect, it, vi } from "vitest";
import { Inquiry } from "../../../../../shared/explain/explanation.ts";
import { questionsAbout } from "../../../../../shared/explain/causes/questions.ts";
import { ProgramRun } from "../../../pictures/story/program-run.ts";
import { recorded } from "../../../trace/events.ts";

it("names the cause of a failed request only while its claims hold", () => {
  const run = new ProgramRun("g-counter", 3);
  run.partition(["n0"], ["n1", "n2"]);
  const asked = run.request("n0", "c0", { type: "read" });
  run.drop(run.send("n0", "n1", { type: "forward" }));
  run.wait(5_000);
  const reply = run.reply(asked, null);
  const { eventLog, causality } = recorded(run.events);
  const inquiry = new Inquiry(eventLog, causality);
  const why = () => questionsAbout(inquiry, reply)[0]!.explain().answer;
  const whole = why();
  vi.spyOn(inquiry.checker, "refute").mockImplementation(({ kind }) =>
    kind === "cut" ? "it was not" : null,
  );
  expect(whole).toBe(`n0 was cut off. ${why()}`);
});
