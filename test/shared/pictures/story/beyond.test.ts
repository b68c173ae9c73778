import { expect, test } from "vitest";
import { reachesBelow } from "../../../../shared/pictures/story/picture/beyond.ts";
import { sceneWith, seatStory } from "../../improvised/labels/seat.ts";

test("a lane counts as more below, and the margin under it does not", async () => {
  const { picture } = sceneWith(await seatStory(3, 2));
  expect(reachesBelow(picture, picture.rows.at(-1)!.y - 1)).toBe(true);
  expect(reachesBelow(picture, picture.plot.bottom - 3)).toBe(false);
});
