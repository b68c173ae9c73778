/** A what-if tells and draws the deciding cause, and nothing that a reader could take for another one. */
import { expect, it } from "vitest";
import type { RunDiagram } from "../../../shared/pictures/slides/what-if/run-diagram.ts";
import { wordsOn } from "../pictures/slides/decks.ts";
import { tried } from "./offers.ts";

function wordsOf(lesson: number, change: string): string {
  const { deck } = tried(lesson, change);
  return deck.slides
    .flatMap(({ caption, text }, slide) => [caption, text, ...wordsOn(deck, slide)])
    .join("|");
}

it.each([
  [6, "delay:COMPARE_KEYS:B:A:2:100", /A read brings[^|]*find no difference/],
  [13, "crash:A:873.541", /before it gets “ack” from B/],
  [11, "delay:REPLICATE:A:B:2:1500", /B stays behind until the read repairs it/],
  [24, "crash:C:1106.174", /no majority: steps down/],
  [34, "crash:A:439.107", /sent “copy”, and before it gets “ok”/],
  [15, "delay:REPAIR:A:B:1:100", /\|done\|.*\|done\b/],
  [25, "delay:VOTE:C:B:1:6000", /B sends A a new snapshot/],
  [32, "delay:NOT_LEADER:A:hub:1:100", /only tells hub that A does not lead/],
  [33, "crash:B:815.174", /only when a majority has stored the request/],
  [37, "drop:PROMISE:B:A:2", /promise \(7, \(6, eggs\)\)/],
  [49, "drop:APPEND:B:A:2", /A has not confirmed x = tea, so.*\|alive\|/],
])("lesson %i with %s has %s", (lesson, change, words) => {
  expect(wordsOf(lesson, change)).toMatch(words);
});

it.each([
  [25, "crash:B:1245.333", /raft hello/],
  [28, "drop:COMMIT:A:B:2", /acknowledged\.\|B learns/],
  [29, "crash:S2:3305.937", /lost: no-op|log differs/],
  [35, "crash:Coordinator:31.68", /output: abort/],
  [29, "delay:VOTE:S1:S5:2:100", /log differs/],
  [33, "crash:B:815.174", /payment/],
])("lesson %i with %s does not have %s", (lesson, change, words) => {
  expect(wordsOf(lesson, change)).not.toMatch(words);
});

it("says that a voter refuses because it is in a later term", () => {
  const { story } = tried(25, "delay:VOTE:C:B:1:6000").deck.slides[1]!.panels()[0]!.figure as RunDiagram;
  expect(story.arrows.map(({ label }) => label)).toContain("no: in term 2");
});

it("does not let a client's read wait for a late copy", () => {
  const { left, right } = tried(11, "delay:REPLICATE:A:B:2:1500").runs;
  expect(right.record.calls.at(-1)!.invokedAt - left.record.calls.at(-1)!.invokedAt).toBeLessThan(50);
});
