import { expect, test } from "vitest";
import type { Scene } from "../../../../renderer/timeline/story/scene.ts";
import type { Shape } from "../../../../shared/pictures/drawing/shapes.ts";
import { noSubject } from "../../../../shared/trace/search/subject.ts";
import { flawsOf } from "./check.ts";
import { boxOf, type Text } from "./geometry.ts";
import { sceneWith, seatStory } from "./seat.ts";

const story = await seatStory(3, 2);
const scene = sceneWith(story, { size: { width: 2000, height: 330, em: 13 } });
const subject = { ...noSubject, request: story.bars[0]!.request, span: { from: 0, to: 1 } };

const withPicture = (more: Partial<Scene["picture"]>): Scene => ({
  ...scene,
  picture: { ...scene.picture, ...more },
});
const changed = (words: RegExp, change: (text: Text) => Shape[] = () => []): Scene =>
  withPicture({
    layers: scene.picture.layers.map((layer) =>
      layer.flatMap((shape) => (shape.kind === "text" && words.test(shape.text) ? change(shape) : shape)),
    ),
  });
const relabelled = (label: string): Scene => ({
  ...scene,
  story: { ...story, marks: story.marks.map((mark) => ({ ...mark, label })) },
});
const scrolled = withPicture({ px: (x) => scene.picture.px(x) - 900 });
const cut = /^partition/;

const falsified: Record<string, Scene> = {
  "request without words": changed(/^write/),
  "mark without label": changed(/^restarted/),
  "fault without label": changed(cut),
  "loss without words": changed(/: lost$/),
  "band without words": changed(/^reserved.*1$/),
  "sibling without words": changed(/^reserved.*2$/),
  "small type": changed(cut, (text) => [{ ...text, font: { size: 8, weight: 500 } }]),
  "over the edge": changed(cut, (text) => [{ ...text, at: [1990, 50] }]),
  "painted over": changed(cut, (text) => [text, { kind: "box", box: boxOf(text), fill: "surface" }]),
  "text on text": changed(cut, (text) => [text, text]),
  "text on a mark": changed(cut, (text) => [
    { kind: "circle", centre: text.at, radius: 4, fill: "text" },
    text,
  ]),
  "same text": relabelled("write reserved for pass…"),
  "two texts": relabelled("write reserved…"),
  "request without outcome": {
    ...changed(/^write/, (text) =>
      story.bars.map(({ asked }) => ({
        ...text,
        text: asked.label!,
        target: { kind: "event", id: asked.lead.id },
      })),
    ),
    story: { ...story, bars: [] },
  },
  "wrong text": relabelled("write free"),
  "request out of sight": scrolled,
  "bar too long": scrolled,
  "role astray": changed(cut, () => [
    {
      kind: "path",
      points: [
        [0, 0],
        [0, 330],
      ],
      stroke: "consensus",
      opacity: 0.7,
    },
  ]),
  "no sign": scrolled,
  "lane left out": withPicture({ rows: scene.picture.rows.slice(1) }),
  "label folded": withPicture({ folded: [{ text: "healed", anchor: [0, 0], height: 16 }] }),
};

test("the true picture passes", () => expect(flawsOf(scene, subject)).toEqual([]));

test.each(Object.keys(falsified))("it finds: %s", (rule) => {
  expect(flawsOf(falsified[rule]!, subject).map((flaw) => flaw.split(":")[0])).toContain(rule);
});
