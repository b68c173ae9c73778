/**
 * Three lessons, presented at 1024 × 768: the last row can read each slide, and nothing is in the way.
 * test/assets/slides.test.ts checks all lessons in the same way, with the metrics of the font.
 */
import { afterAll, beforeAll, expect, it } from "vitest";
import { everyFile, sourceOf } from "../../assets/scenarios.ts";
import { RealWindow } from "../shell/real-window.ts";
import { faultsOfDeck, layOutDeck, screen } from "./laid-out.ts";
import { playLesson } from "./ways.ts";

const real = new RealWindow(1);

beforeAll(() => real.start());
afterAll(() => real.end());

/** A diagram of the store, the logs of Raft, and a recording of real servers. */
const lessons = everyFile.filter((file) => /^(12|49|46)-/.test(file) && sourceOf(file).proof !== undefined);

it.each(lessons)("%s", async (file) => {
  await real.open({ width: screen.right, height: screen.bottom });
  const [{ page }, scenario] = [real, sourceOf(file)];
  await playLesson(page, scenario);
  await page.keyboard.press("l");
  await expect
    .poll(() => page.locator("[data-slide]").boundingBox())
    .toEqual({ x: 0, y: 0, width: 1024, height: 768 });
  expect(faultsOfDeck(await layOutDeck(page), scenario)).toEqual([]);
  expect(real.complaints).toEqual([]);
});
