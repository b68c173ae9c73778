/** The page of a long run of real servers lacks most of their bytes, and must not take that for silence. */
import { expect, it } from "vitest";
import { bands } from "../../../../../shared/trace/faults/bands.ts";
import { Causality } from "../../../../../shared/trace/order/causality.ts";
import { Inquiry } from "../../../../../shared/explain/explanation.ts";
import { questionsAbout } from "../../../../../shared/explain/causes/questions.ts";
import type { RecordedEvent } from "../../../../../shared/events/event.ts";
import { EventLog } from "../../../../../shared/trace/event-log.ts";
import { excerptOf } from "../../../../../shared/trace/excerpt.ts";
import { heldAmount } from "../../../../../shared/kinds/system/trace/held.ts";
import { readingOf } from "../../../../../shared/kinds/system/trace/missed.ts";
import { blindnessOf } from "../../../../../shared/trace/outside.ts";
import { SystemRun } from "../../../pictures/story/system-run.ts";

/** A is cut off, except for a moment in the middle, which is far from the write and from the read. */
const run = new SystemRun();
run.idle(10_000);
run.local("B", "limited", { what: "messages", text: "" });
const unlimited = run.local("B", "limited", { what: "messages", text: "", isOver: true });
run.idle(120_000);
run.isolate("A");
const write = run.call("B", "put", "new");
run.idle(170_000);
run.isolate("C");
run.call("B", "put", "old");
run.isolate("A");
run.idle(10_000);
const elected = run.role("A", "candidate");
run.idle(170_000);
run.call("B", "put", "newer");
const read = run.call("A", "get", "new");
const part = excerptOf(run.events, [write.id, read.id]);
const page = EventLog.of(part.map((event, index) => ({ ...event, id: index + 1 })));
const onPage = (event: RecordedEvent) => page.event(part.indexOf(event) + 1)!;

it("says where it lacks bytes, whatever limits the recording had", () => {
  const lacking = "this page has only a part of the run";
  expect(blindnessOf(page, unlimited.at + 1_000, unlimited.at + 2_000)).toBe(lacking);
  expect(blindnessOf(page, write.at, write.at + 1_000)).toBeNull();
  expect(blindnessOf(page, elected.at, elected.at)).toBe(lacking);
  expect(blindnessOf(page, read.at - 1_000, read.at)).toBeNull();
});

it("does not take what it lacks for proof", () => {
  expect(heldAmount(page, bands(page).slice(-1))).toMatch(/^at least /);
  // A write of the same value may be among those that are left out.
  expect(readingOf(page, onPage(read))).toEqual({ sources: [], missed: [] });
  const [question] = questionsAbout(new Inquiry(page, new Causality(page)), onPage(elected));
  expect(question!.explain().answer).toContain("More may have come, because this page has only a part");
});
