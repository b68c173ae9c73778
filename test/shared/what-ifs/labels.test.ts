/** A what-if draws what its words tell, and draws it alike in both runs. */
import { expect, it } from "vitest";
import { sizeFor } from "../../../shared/pictures/slides/draw-slide.ts";
import type { RunDiagram } from "../../../shared/pictures/slides/what-if/run-diagram.ts";
import { measure, shapesOn, wordsOn } from "../pictures/slides/decks.ts";
import { type Tried, tried } from "./offers.ts";

const wordsIn = ({ deck }: Tried): string[] => deck.slides.flatMap((_, slide) => wordsOn(deck, slide));

it.each([
  [34, "crash:B:235.77", "client 2's read fails"],
  [10, "crash:C:48.52", "read fails"],
  [25, "crash:B:792.736", "write new fails"],
  [29, "crash:S5:2790.039", "applies x = old"],
  [29, "delay:APPEND:S5:S2:2:6000", "stored index 4"],
  [40, "crash:N2:1130.001", "“elect”: N2 is down"],
  [31, "crash:E:1151.674", "applies index 3"],
  [31, "crash:E:1151.674", "commits index 4"],
  [12, "crash:A:1645.748", "write v1: no answer, still pending"],
  [12, "crash:A:1645.748", "v0 (slow)"],
  [36, "crash:C:30.001", "“propose” fails"],
  [5, "crash:A:43.001", "“broadcast” fails"],
  [16, "crash:C:49.025", "down"],
  [22, "delay:REPLICATE_ACK:B:A:1:6000", "disk fails: stops"],
  [19, "drop:REPLICATE_ACK:A:B:1", "gives up"],
  [20, "delay:GOSSIP:node-23:node-22:2:6000", "has known since round 3"],
  [34, "crash:C:434.641", "timestamp?"],
  [41, "delay:BEAT:A:B:2:6000", "after a timeout"],
  [34, "delay:READ:A:B:2:6000", "v0 (slow)"],
  [3, "delay:BROADCAST:A:B:1:1500", "stamp 11:59:56"],
  [29, "crash:S5:3302.515", "term 3 committed"],
  [33, "crash:C:815.174", "entry (snapshot)"],
])("lesson %i with %s draws “%s”", (lesson, change, words) => {
  expect(wordsIn(tried(lesson, change))).toContain(words);
});

it.each([
  [12, "crash:C:1649.161", "client 3's read fails"],
  [29, "delay:VOTE:S5:S3:2:1500", "read"],
  [33, "delay:APPEND:A:B:2:6000", "elected"],
  [34, "delay:READ:A:C:2:100", "slow"],
  [22, "crash:B:344.423", "killed"],
  [10, "crash:A:46.979", "“ack”: A is down"],
  [10, "crash:A:48.793", "ack"],
  [31, "crash:A:790.216", "first difference"],
  [37, "delay:REJECT:B:C:1:1500", "chose milk"],
  [37, "crash:B:681.572", "accepted milk"],
  [40, "crash:N2:1130.001", "N1 and N3 both lead, for a moment."],
])("lesson %i with %s does not draw “%s”", (lesson, change, words) => {
  expect(wordsIn(tried(lesson, change))).not.toContain(words);
});

it("shows a crash among gossiping nodes in the chart alone, and without probes", () => {
  const { slides } = tried(20, "crash:node-19:20659.459").deck;
  expect(slides).toHaveLength(1);
  expect(slides[0]!.text).toMatch(/gossip goes on. Peers are picked at random/);
});

it("marks a crash in the last round of gossip", () => {
  const shapes = shapesOn(tried(20, "crash:node-19:22660.608").deck, 0);
  expect(shapes.filter((shape) => shape.kind === "path" && shape.stroke === "danger")).not.toEqual([]);
});

it("draws no column of gossip after the last round", () => {
  const { figure } = tried(20, "crash:node-5:20237.001").deck.slides[0]!.panels().at(-1)!;
  const shapes = figure.draw({ ...sizeFor(16, 9), measure }, null).layers.flat();
  const columns = new Set(shapes.flatMap((shape) => (shape.kind === "circle" ? shape.centre[0] : [])));
  // The newcomer, and five rounds of the lesson's six.
  expect(columns.size).toBe(6);
});

it("has no diagram of empty lanes after a figure that marks the crash", () => {
  expect(tried(31, "crash:C:790.216").deck.slides).toHaveLength(1);
});

it("names each verdict that the headline counts", () => {
  const { story } = tried(17, "crash:B:1934.595").deck.slides[0]!.panels().at(-1)!.figure as RunDiagram;
  expect(story.marks.filter(({ label }) => label === "“B is dead”")).toHaveLength(3);
});

it.each([
  [36, "crash:B:82.543"],
  [37, "crash:A:1933.842"],
])("lesson %i with %s draws no proposer's own acceptance, like the lesson", (lesson, change) => {
  const { story } = tried(lesson, change).deck.slides[0]!.panels().at(-1)!.figure as RunDiagram;
  expect(story.arrows.filter(({ from, to }) => from.node === to.node)).toHaveLength(0);
});

it("gives a lost answer the colour of its value", () => {
  const { story } = tried(10, "crash:C:48.52").deck.slides[0]!.panels().at(-1)!.figure as RunDiagram;
  expect(story.stubs.map(({ value }) => value?.text)).toEqual(["v1", "v1"]);
});
