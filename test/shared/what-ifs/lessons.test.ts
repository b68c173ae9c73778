/** A sample of the what-ifs of each lesson. */
import { expect, it } from "vitest";
import { lessonFiles, offersOf } from "./offers.ts";
import { testLessons } from "./test-lessons.ts";

testLessons(2, 0);

it("a slide whose only arrow is a lost message offers no other message", () => {
  const offers = offersOf(lessonFiles().find((file) => file.startsWith("17-"))!);
  expect(offers.map(({ link }) => link).filter((link) => link.includes("slide=3&whatif=drop"))).toEqual([]);
});
