import { join } from "node:path";
import { expect, it } from "vitest";
import { Library } from "../../../main/studio/library.ts";
import { chapters, chaptersWith, lessonsOf, paths } from "../../../renderer/catalogue/course.ts";

const all = new Library([join(import.meta.dirname, "../../../assets/scenarios")]).list();
const found = (typed: string, scenarios = all) =>
  chaptersWith(scenarios, typed).flatMap(({ lessons }) => lessons.map(({ lesson }) => lesson));

it("every lesson is in exactly one chapter, and every lesson of a path exists", () => {
  expect(chaptersWith(all, "").map(({ title }) => title)).toEqual(chapters.map(({ title }) => title));
  expect(found("").toSorted((a, b) => a! - b!)).toEqual(Array.from({ length: 52 }, (_, index) => index + 1));
  for (const path of paths) expect(lessonsOf(path, all).map(({ lesson }) => lesson)).toEqual(path.numbers);
});

it("the plain run of a protocol comes before its traps, in chapters and in paths", () => {
  const traps = { 48: [27, 28, 32], 49: [27, 29], 50: [36, 37], 51: [35] };
  for (const { title, numbers } of [...chapters, ...paths])
    for (const [plain, later] of Object.entries(traps))
      for (const trap of later.filter((number) => numbers.includes(number)))
        expect(numbers.slice(0, numbers.indexOf(trap)), title).toContain(Number(plain));
});

it("the search finds numbers, titles and words of the explanation", () => {
  expect(found("29")).toEqual([29]);
  expect(found("FIGURE 8")).toEqual([29]);
  expect(found("tombstone")).toEqual([14]);
  expect(found("zebra")).toEqual([]);
});

it("the search finds a lesson by a former name", () => {
  expect(found("zebra crossing", [{ ...all[0]!, aliases: ["The zebra crossing"] }])).toEqual([1]);
});

it("a lesson of one's own does not take the place of one with the same number", () => {
  const own = { ...all[0]!, id: "mine", name: "Mine" };
  const [first, second] = chaptersWith([own, ...all], "");
  expect(first).toEqual({ title: "Your own lessons", lessons: [own] });
  expect(second!.lessons[0]).toBe(all[0]);
});
