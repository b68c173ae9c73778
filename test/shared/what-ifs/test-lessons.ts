/** Declares a test for each lesson, which runs all checks on its what-ifs. */
import { expect, it } from "vitest";
import { checks } from "./checks.ts";
import { lessonFiles, offersOf, play, sampleOf } from "./offers.ts";

/** `count`: how many what-ifs are drawn from each lesson. */
export function testLessons(count: number, timeout?: number): void {
  it.each(lessonFiles())(
    "the what-ifs of %s pass all checks",
    (file) => {
      const offers = sampleOf(offersOf(file), count, Number.parseInt(file));
      expect(offers).not.toEqual([]);
      const findings = offers.flatMap((offer) => {
        const tried = play(offer);
        return Object.values(checks).flatMap((check) =>
          check(tried).map((finding) => `${offer.link} ${finding}`),
        );
      });
      expect(findings).toEqual([]);
    },
    timeout,
  );
}
