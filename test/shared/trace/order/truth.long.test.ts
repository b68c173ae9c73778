/** The same as truth.test.ts, over many and longer storms. */
import { describe, it } from "vitest";
import { seenIn } from "../picture.ts";

const seeds = Array.from({ length: 1_000 }, (_, index) => 1_001 + index);

describe("the picture of a storm", () => {
  it.each(seeds)("is true at every moment of storm %i", (seed) => {
    seenIn({ seed, nodes: 3 + (seed % 5), stormMs: 5_000, buggify: seed % 2 === 0 });
  });
});
