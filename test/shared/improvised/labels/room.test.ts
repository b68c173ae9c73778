/** Where signs and words go when room is short. */
import { expect, test } from "vitest";
import { footHeight } from "../../../../renderer/timeline/story/scene.ts";
import { reachesBelow } from "../../../../shared/pictures/story/picture/beyond.ts";
import { type Label, placeLabels } from "../../../../shared/pictures/story/picture/labels.ts";
import { around, crosses } from "../../../../shared/pictures/drawing/shapes.ts";
import { picturesOf } from "../picture.ts";
import { improvise } from "../session.ts";
import { storedSession } from "../stored.ts";
import { sweepOver } from "../../../sweep.ts";
import { sceneWith, seatStory } from "./seat.ts";

const scenes = (await Promise.all(sweepOver([10, 14, 15, 21]).map(improvise))).flatMap((each) =>
  picturesOf(each),
);

test("no cross lies on an arrow that arrived", () => {
  const covered = scenes.flatMap(({ picture: { ways } }) => {
    const lines = ways
      .filter(({ part }) => "to" in part)
      .flatMap(({ points }) => points.slice(1).map((end, index) => [points[index]!, end] as const));
    return ways
      .filter(({ part }) => "fate" in part && part.fate !== "under way")
      .filter(({ points }) => lines.some((line) => crosses(line, around(points.at(-1)!, 3.5))));
  });
  expect(covered.length).toBe(0);
});

test("the words of a link's fault stand before it only at the right edge", () => {
  const early = scenes.flatMap(({ story, picture: { layers, px, plot } }) =>
    layers.flat().filter((shape) => {
      if (shape.kind !== "text" || shape.at[0] > plot.right - 300) return false;
      const own = story.faults.filter(({ kind, text }) => kind === "link" && text === shape.text);
      return own.length > 0 && own.every(({ from }) => shape.at[0] < px(from));
    }),
  );
  expect(early).toEqual([]);
});

test("the bars of requests that one step answers each select their own request", async () => {
  const { story, picture } = picturesOf(await storedSession("one-step-answers-two")).find(
    ({ story: { bars } }) =>
      bars.some(({ answered }, index) => answered !== null && answered === bars[index + 1]?.answered),
  )!;
  const requests = picture.layers
    .flat()
    .flatMap(({ kind, target }) =>
      kind === "box" && target?.kind === "event" ? (story.markOf.get(target.id)?.request ?? []) : [],
    );
  expect(requests).toEqual(story.bars.map(({ request }) => request));
});

test("a label moves a little to get off a line", () => {
  const label: Label = {
    lines: [{ text: "hint", fill: "text", font: { size: 10, weight: 500 } }],
    priority: 1,
    anchor: [20, 20],
    places: () => [[0, 0]],
  };
  const room = { bounds: around([0, 0], 99), taken: [], leadersMax: 1, groundAt: () => "surface" };
  const [text] = placeLabels(
    [label],
    {
      ...room,
      lines: [
        [
          [5, -50],
          [5, 50],
        ],
      ],
    },
    () => 40,
  );
  expect(text).toMatchObject({ at: [8, 6.25] });
});

test("nothing is below when all lanes are in sight", async () => {
  const story = await seatStory(5, 2);
  const pictureAt = (height: number) =>
    sceneWith(story, { size: { width: 1050, height: height + footHeight * 13, em: 13 } }).picture;
  const { y, reach } = pictureAt(100).rows.at(-1)!;
  const picture = pictureAt(y + reach!);
  expect(picture.plot.bottom).toBeCloseTo(y + reach!);
  expect(reachesBelow(picture, y + reach!)).toBe(false);
});

test("large type shrinks until both writes of a conflict are in sight", async () => {
  const story = await seatStory(3, 2);
  const view = { kind: "span", from: story.columns[0]!.at, to: story.columns.at(-1)!.at } as const;
  const beyondAt = (emMin: number) =>
    sceneWith(story, { view, emMin, size: { width: 1055, height: 656, em: 26 } }).beyond;
  expect(beyondAt(26)).not.toEqual({ earlier: null, later: null });
  expect(beyondAt(10)).toEqual({ earlier: null, later: null });
});

test("the type shrinks only if that brings all lanes into sight", async () => {
  const story = await seatStory(5, 2);
  const sceneIn = (height: number) =>
    sceneWith(story, { size: { width: 1050, height, em: 13 }, emMinForLanes: 11 });
  const shrunk = Array.from({ length: 15 }, (_, step) => sceneIn(200 + 20 * step)).filter(
    ({ size }) => size.em < 13,
  );
  expect(shrunk.length).toBeGreaterThan(0);
  for (const { picture, size } of shrunk)
    expect(reachesBelow(picture, size.height - footHeight * size.em)).toBe(false);
  expect([150, 800].map((height) => sceneIn(height).size.em)).toEqual([13, 13]);
});
