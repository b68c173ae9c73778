/** The pictures of what-ifs that were once drawn wrongly, and wrong pictures that the checks must find. */
import { expect, it } from "vitest";
import { around, between } from "../../../shared/pictures/drawing/shapes.ts";
import { sizeFor } from "../../../shared/pictures/slides/draw-slide.ts";
import { wordsOn } from "../pictures/slides/decks.ts";
import { diagramsIn, misplacedLabels } from "../pictures/slides/label-owners.ts";
import { checkGeometry } from "./geometry.ts";
import { tried, type Tried } from "./offers.ts";
import { checkPictures } from "./picture-checks.ts";

it.each([
  { lesson: 49, change: "crash:B:1064.108", words: "leader, term 3" },
  { lesson: 30, change: "delay:APPEND_ACK:D:B:2:6000", words: "A–C, A–D, all links of E" },
  { lesson: 29, change: "delay:VOTE_REPLY:S1:S5:1:1500", words: "late" },
  { lesson: 29, change: "delay:APPEND:S5:S4:2:6000", words: "late" },
  { lesson: 29, change: "drop:VOTE_REPLY:S4:S5:1", words: "not elected" },
  { lesson: 36, change: "drop:PREPARE:A:B:1", words: "lost" },
  { lesson: 34, change: "crash:C:236.869", words: "crashes" },
  { lesson: 35, change: "crash:Coordinator:31.68,", words: "Coordinator is down" },
  { lesson: 19, change: "delay:REPLICATE:B:A:1:1500", words: "write coffee: timed out" },
])("lesson $lesson with $change shows $words", ({ lesson, change, words }) => {
  const whatIf = tried(lesson, change);
  expect(checkPictures(whatIf)).toEqual([]);
  expect(whatIf.deck.slides.flatMap((_, slide) => wordsOn(whatIf.deck, slide)).join()).toContain(words);
});

const behind = ({ deck }: Tried, link: string) =>
  deck.slides[0]!.links!.find(({ text }) => text === link)!.deck();

it.each([
  { lesson: 22, change: "delay:REPLICATE:A:B:1:100", words: "crashed" },
  { lesson: 23, change: "drop:REPLICATE_ACK:C:A:1", words: "power cut" },
])(
  "the whole run of lesson $lesson with $change shows $words, which follows the result",
  ({ lesson, change, words }) => {
    const whatIf = tried(lesson, change);
    const deck = behind(whatIf, "The whole run");
    expect([...checkPictures(whatIf), ...checkPictures({ ...whatIf, deck })]).toEqual([]);
    expect(deck.slides.flatMap((_, slide) => wordsOn(deck, slide)).join()).toContain(words);
  },
);

const changedIn = ({ deck }: Tried) => diagramsIn(deck, sizeFor(16, 9)).find(({ isChanged }) => isChanged)!;

it("draws both acks of a commit among five nodes after a repair of logs", () => {
  const { arrows } = changedIn(tried(32, "delay:APPEND:hub:C:2:1500")).figure.story;
  const acks = arrows.filter(({ to }) => to.events[0]!.name === "APPEND_ACK");
  expect(acks.map(({ from }) => from.node)).toEqual(expect.arrayContaining(["A", "D"]));
});

it("finds a label at another arrow, a cross before its crash and a missing crash", () => {
  const whatIf = tried(51, "crash:Coordinator:130.433");
  expect(checkPictures(whatIf)).toEqual([]);
  const { figure, picture } = changedIn(whatIf);

  const { points } = picture.ways[0]!;
  const box = around(between(points[0]!, points[1]!, 0.5), 5);
  const labels = picture.labels.map((label) => ({ ...label, box }));
  expect([...misplacedLabels({ ...picture, labels })].join()).toContain("label at another arrow");

  for (const stub of figure.story.stubs) Object.assign(stub, { cause: undefined });
  expect(checkPictures(whatIf).join()).toContain("effect before cause");
  Object.assign(figure.story, { faults: [] });
  expect(checkPictures(whatIf).join()).toContain("fault missing: down Coordinator");
});

it("finds a false order and an arrow through a dot", () => {
  const seen = changedIn(tried(49, "delay:HEARTBEAT:B:C:1:1500"));
  expect(checkGeometry([seen])).toEqual([]);
  const { bands, marks } = seen.figure.story;
  const { ways, rows } = seen.picture;
  Object.assign(bands[0]!, { from: -Infinity });
  const dot = [seen.picture.px(marks.find(({ node }) => node === "A")!.x), rows[0]!.y];
  for (const way of ways) Object.assign(way, { points: [...way.points, dot] });
  expect(checkGeometry([seen]).join()).toMatch(/false order.*through a dot/);
});

it("has Why name the dropped message beside the lesson's own fault", () => {
  expect(behind(tried(9, "drop:READ:C:B:1"), "Why?").slides[0]!.text).toMatch(
    /A was killed.*from C to B was dropped/,
  );
});
