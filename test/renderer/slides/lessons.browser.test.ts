/** Every slide of every lesson, presented at 1024 × 768: the last row can read it, and nothing is in the way. */
import { afterAll, beforeAll, expect, it } from "vitest";
import { everyFile, sourceOf } from "../../assets/scenarios.ts";
import { RealWindow } from "../shell/real-window.ts";
import { faultsOf, type LaidOut, layOutDeck } from "./laid-out.ts";
import { playLesson } from "./ways.ts";

const screen = { left: 0, top: 0, right: 1024, bottom: 768 };
const real = new RealWindow(2);

beforeAll(async () => {
  await real.start();
  await real.open({ width: screen.right, height: screen.bottom });
});
afterAll(() => real.end());

/** For each slide, what the file says that it says. */
const textsOf = ({
  setting = "",
  predict,
  choices = [],
  steps = [],
  answer,
  why = [],
  changes = [],
}: ReturnType<typeof sourceOf>) => [
  [setting],
  [predict!, ...choices],
  ...steps
    .flatMap((step) => [step, ...(step.slides ?? [])])
    .flatMap(({ caption }) => (caption === undefined ? [] : [[caption]])),
  [answer!],
  ...why.map(({ caption }) => [caption]),
  ...changes.map((change) => [change.answer, ...change.instead.split(": "), ...change.what.split(": ")]),
];

it.each(everyFile.filter((file) => sourceOf(file).proof !== undefined))("%s", async (file) => {
  const [{ page }, scenario] = [real, sourceOf(file)];
  await playLesson(page, scenario);
  if ((await real.panel("slides-bar").count()) > 0) await page.keyboard.press("l");
  await expect
    .poll(() => page.locator("[data-slide]").boundingBox())
    .toEqual({ x: 0, y: 0, width: 1024, height: 768 });

  const [slides, texts] = [await layOutDeck(page), textsOf(scenario)];
  expect(slides).toHaveLength(texts.length);
  const faults = slides.flatMap((slide, index) =>
    faultsOf(slide, texts[index]!).map((fault) => `slide ${index + 1} (${slide.kind}): ${fault}`),
  );
  expect(faults).toEqual([]);
  expect(real.complaints.splice(0)).toEqual([]);
});

const label = (text: string, left: number, size = 20) => ({
  text,
  size,
  box: { left, top: 300, right: left + 30, bottom: 320 },
});

it("finds each kind of fault", () => {
  const crowd = Array.from({ length: 21 }, (_, index) => label("x", 200 + 35 * index));
  const labels = [label("a", 0), label("b", 20), label("c", 100, 19), label("d", 1000), ...crowd];
  const slide: LaidOut = { kind: "answer", box: screen, labels, top: 150, missing: ["e"], buttons: [] };
  expect(faultsOf(slide, ["a b", "d y"])).toEqual([
    '"d y" is not there in full',
    'no room for "e"',
    '"b" overlaps "a"',
    '"c" has 19.0 px',
    '"d" is cut off',
    "the picture has 25 labels",
  ]);
});
