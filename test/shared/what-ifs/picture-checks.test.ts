/** The pictures of what-ifs that were once drawn wrongly, and wrong pictures that the checks must find. */
import { expect, it } from "vitest";
import { around, between } from "../../../shared/pictures/drawing/shapes.ts";
import { sizeFor } from "../../../shared/pictures/slides/draw-slide.ts";
import { wordsOn } from "../pictures/slides/decks.ts";
import { diagramsIn, misplacedLabels } from "../pictures/slides/label-owners.ts";
import { checkGeometry } from "./geometry.ts";
import { lessonFiles, offersOf, play, type Tried } from "./offers.ts";
import { checkPictures } from "./picture-checks.ts";

function tried(lesson: number, change: string): Tried {
  const file = lessonFiles().find((each) => Number.parseInt(each) === lesson)!;
  return play(offersOf(file).find(({ link }) => link.includes(change))!);
}

it.each([
  { lesson: 49, change: "crash:B:1064.108", words: "leader, term 3" },
  { lesson: 24, change: "crash:B:789.862", words: "without repeats" },
  { lesson: 36, change: "drop:PREPARE:A:B:1", words: "lost" },
  { lesson: 34, change: "crash:C:236.869", words: "crashes" },
  { lesson: 35, change: "crash:Coordinator:31.68,", words: "Coordinator is down" },
  { lesson: 19, change: "delay:REPLICATE:B:A:1:1500", words: "write coffee: timed out" },
])("lesson $lesson with $change shows $words", ({ lesson, change, words }) => {
  const whatIf = tried(lesson, change);
  expect(checkPictures(whatIf)).toEqual([]);
  expect(whatIf.deck.slides.flatMap((_, slide) => wordsOn(whatIf.deck, slide)).join()).toContain(words);
});

const changedIn = ({ deck }: Tried) => diagramsIn(deck, sizeFor(16, 9)).find(({ isChanged }) => isChanged)!;

it("lets the copy arrive whose flush stops its receiver", () => {
  const whatIf = tried(22, "delay:REPLICATE_ACK:B:A:1:6000");
  expect(checkPictures(whatIf)).toEqual([]);
  expect(changedIn(whatIf).figure.story.stubs).toMatchObject([{ receivers: ["C"], hasArrived: true }]);
});

it("draws both acks of a commit among five nodes after a repair of logs", () => {
  const { arrows } = changedIn(tried(32, "delay:APPEND:hub:C:2:1500")).figure.story;
  const acks = arrows.filter(({ to }) => to.events[0]!.name === "APPEND_ACK");
  expect(acks.map(({ from }) => from.node)).toEqual(expect.arrayContaining(["A", "D"]));
});

it("finds a label at another arrow, a cross before its crash, two axes and a missing crash", () => {
  const whatIf = tried(51, "crash:Coordinator:130.433");
  expect(checkPictures(whatIf)).toEqual([]);
  const { figure, picture } = changedIn(whatIf);

  const { points } = picture.ways[0]!;
  const box = around(between(points[0]!, points[1]!, 0.5), 5);
  const labels = picture.labels.map((label) => ({ ...label, box }));
  expect([...misplacedLabels({ ...picture, labels })].join()).toContain("label at another arrow");

  for (const stub of figure.story.stubs) Object.assign(stub, { cause: undefined });
  expect(checkPictures(whatIf).join()).toContain("effect before cause");
  Object.assign(figure.story.marks[0]!, { x: -0.5 });
  expect(checkPictures(whatIf).join()).toContain("two axes");
  Object.assign(figure.story, { faults: [] });
  expect(checkPictures(whatIf).join()).toContain("fault missing: down Coordinator");
});

it("draws a power cut of three nodes at one place", () => {
  const { faults } = changedIn(tried(23, "delay:REPLICATE:A:C:1:100")).figure.story;
  expect(faults.map(({ text }) => text)).toEqual(["power cut", "power cut", "power cut"]);
  expect(new Set(faults.map(({ from }) => from)).size).toBe(1);
});

it.each([
  [30, "delay:APPEND_ACK:D:B:2:6000", /network cut: A–C, A–D, all links of E/],
  [33, "delay:TELL:B:C:1:1500", /“payment”: 1.5 s late.*A → C blocked(?!,)/],
])("names the cut links of lesson %i with %s", (lesson, change, words) => {
  const { labels } = changedIn(tried(lesson, change)).picture;
  expect(labels.flatMap(({ label }) => label.lines.map(({ text }) => text)).join(" ")).toMatch(words);
});

it("finds a false order, a second colour, stacked labels and an arrow through a dot", () => {
  const seen = changedIn(tried(49, "delay:HEARTBEAT:B:C:1:1500"));
  expect(checkGeometry([seen])).toEqual([]);
  const { bands, marks } = seen.figure.story;
  const { labels, ways, rows } = seen.picture;
  Object.assign(bands[0]!, { from: -Infinity, values: [{ ...bands[0]!.values[0], tone: "value-6" }] });
  const [upper, lower] = labels.filter(({ label }) => label.way !== undefined);
  Object.assign(lower!, { box: { ...upper!.box, top: upper!.box.bottom } });
  const dot = [seen.picture.px(marks.find(({ node }) => node === "A")!.x), rows[0]!.y];
  for (const way of ways) Object.assign(way, { points: [...way.points, dot] });
  expect(checkGeometry([seen]).join()).toMatch(/false order.*through a dot.*labels as one.*two colours/);
});

it.each([
  [23, "drop:READ_REPLY:C:A:1"],
  [29, "drop:VOTE_REPLY:S1:S5:2"],
  [34, "drop:READ_REPLY:C:A:2"],
])("keeps the names of other messages away from the cross in lesson %i with %s", (lesson, change) => {
  expect(checkPictures(tried(lesson, change))).toEqual([]);
});
