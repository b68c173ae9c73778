/** What-ifs whose deciding step was once not drawn, and incomplete pictures that the check must find. */
import { expect, it } from "vitest";
import type { RunDiagram } from "../../../shared/pictures/slides/what-if/run-diagram.ts";
import { wordsOn } from "../pictures/slides/decks.ts";
import { checkCompleteness } from "./completeness.ts";
import { tried } from "./offers.ts";

it.each([
  { lesson: 6, change: "delay:REPAIR:B:A:1:6000", words: "gives up" },
  { lesson: 17, change: "delay:PING:A:B:7:6000", words: "“B is dead”" },
  { lesson: 24, change: "delay:APPEND_REJECT:C:B:1:100", words: "log differs" },
  { lesson: 25, change: "delay:PRE_VOTE:A:B:2:100", words: "elected" },
  { lesson: 30, change: "drop:VOTE:B:A:1", words: "pre-vote: yes" },
  { lesson: 33, change: "drop:PROPOSE:B:A:1", words: "saves" },
  { lesson: 36, change: "drop:ACCEPT:A:B:1", words: "reports eggs" },
  { lesson: 29, change: "crash:S4:2799.831", words: "index 6" },
])("lesson $lesson with $change has the label $words", ({ lesson, change, words }) => {
  const whatIf = tried(lesson, change);
  expect(checkCompleteness(whatIf)).toEqual([]);
  expect(whatIf.deck.slides.flatMap((_, slide) => wordsOn(whatIf.deck, slide))).toContain(words);
});

it("tells a harmless change in one diagram, and finds what is taken out of it", () => {
  const whatIf = tried(32, "delay:VOTE:hub:C:1:1500");
  expect(whatIf.deck.slides).toHaveLength(2);
  expect(checkCompleteness(whatIf)).toEqual([]);

  const { story } = whatIf.deck.slides[1]!.panels()[0]!.figure as RunDiagram;
  Object.assign(story, { arrows: story.arrows.filter(({ to }) => to.events[0]!.name !== "VOTE_REPLY") });
  Object.assign(story.marks[0]!, { label: "HEARTBEAT" });
  const rules = checkCompleteness(whatIf).map((finding) => finding.split(":")[0]);
  expect(new Set(rules)).toEqual(new Set(["named event not drawn", "vote not drawn", "raw label"]));
});
