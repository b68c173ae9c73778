/** A what-if draws what its words tell, and draws it alike in both runs. */
import { expect, it } from "vitest";
import type { RunDiagram } from "../../../shared/pictures/slides/what-if/run-diagram.ts";
import { wordsOn } from "../pictures/slides/decks.ts";
import { type Tried, tried } from "./offers.ts";

const wordsIn = ({ deck }: Tried): string[] => deck.slides.flatMap((_, slide) => wordsOn(deck, slide));

it.each([
  [34, "crash:B:235.77", "client 2's read fails"],
  [10, "crash:C:48.52", "read fails"],
  [25, "crash:B:792.736", "write new fails"],
  [29, "crash:S5:2790.039", "applies x = old"],
  [29, "delay:APPEND:S5:S2:2:6000", "stored (term 2)"],
  [40, "crash:N2:1130.001", "elect to N2: lost"],
  [19, "drop:REPLICATE_ACK:A:B:1", "gives up"],
  [20, "crash:node-3:22058.244", "heard in round 2"],
  [41, "delay:BEAT:A:B:2:6000", "after a timeout"],
])("lesson %i with %s draws “%s”", (lesson, change, words) => {
  expect(wordsIn(tried(lesson, change))).toContain(words);
});

it.each([
  [12, "crash:C:1649.161", "client 3's read fails"],
  [29, "delay:VOTE:S5:S3:2:1500", "read"],
  [33, "delay:APPEND:A:B:2:6000", "elected"],
  [34, "delay:READ:A:C:2:100", "slow"],
  [37, "crash:B:681.572", "accepted milk"],
  [40, "crash:N2:1130.001", "N1 and N3 both lead, for a moment."],
])("lesson %i with %s does not draw “%s”", (lesson, change, words) => {
  expect(wordsIn(tried(lesson, change))).not.toContain(words);
});

it("says over the chart, and only there, that probes spread the news after a crash", () => {
  const [chart, diagram] = tried(20, "crash:node-19:20659.459").deck.slides;
  expect(chart!.text).toMatch(/probes.*8 nodes \(dashed\)/);
  expect(diagram!.text).not.toContain("dashed");
});

it("gives a lost answer the colour of its value", () => {
  const { story } = tried(10, "crash:C:48.52").deck.slides[0]!.panels().at(-1)!.figure as RunDiagram;
  expect(story.stubs.map(({ value }) => value?.text)).toEqual(["v1", "v1"]);
});
