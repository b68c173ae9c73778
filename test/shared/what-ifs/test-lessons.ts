/** Declares a test for each lesson, which runs all checks on its what-ifs. */
import { expect, it } from "vitest";
import { checks } from "./checks.ts";
import { lessonFiles, offersOf, play, sampleOf, stackedOn } from "./offers.ts";

/** `count`: how many what-ifs are drawn from each lesson. `stacked`: how many of them also get a second one. */
export function testLessons(count: number, stacked: number, timeout?: number): void {
  it.each(lessonFiles())(
    "the what-ifs of %s pass all checks",
    (file) => {
      const offers = sampleOf(offersOf(file), count, Number.parseInt(file));
      expect(offers).not.toEqual([]);
      const pairs = sampleOf(offers, stacked, 1).flatMap((offer, seed) => stackedOn(offer, seed) ?? []);
      const findings = [...offers, ...pairs].flatMap((offer) => {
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
