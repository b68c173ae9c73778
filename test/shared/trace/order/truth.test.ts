/** Panels, bands and explanations say what is so, whatever happens to the cluster. */
import { describe, expect, it } from "vitest";
import { sweep, sweepOver, sweepSeeds } from "../../../sweep.ts";
import { seenIn } from "../picture.ts";

const seeds = sweepSeeds(8);

describe("the picture of a storm", () => {
  it("is true at every moment", () => {
    const seen = seeds.map((seed) => seenIn({ seed, nodes: 5, stormMs: 2_500, buggify: seed % 2 === 0 }));
    const times = (what: string) => seen.reduce((sum, each) => sum + (each[what] ?? 0), 0);
    // Else there was little to see.
    expect(times("links that are cut")).toBeGreaterThan(sweep(100, 0));
    expect(times("lanes drawn as down or paused")).toBeGreaterThan(sweep(100, 0));
    expect(times("keys in conflict")).toBeGreaterThan(sweep(50, 0));
    expect(times("reasons")).toBeGreaterThan(sweep(20, 0));
    expect(times("quorums")).toBeGreaterThan(sweep(200, 0));
    expect(times("pieces")).toBeGreaterThan(sweep(40, 0));
    expect(times("copies in a part")).toBeGreaterThan(sweep(100, 0));
  });

  // Found by the long suite.
  it.each(
    sweepOver<[number, string]>(
      [
        [1_004, "a node that was killed, and removed later"],
        [1_019, "a key whose owner handed it over and forgot it"],
        [1_081, "a key that was written again while it was handed over"],
        [1_031, "an event that was recorded long after others of its time"],
        [1_034, "an old disk that has the same siblings"],
        [1_040, "a write that came back under the name of an earlier life"],
        [1_210, "a copy that the network duplicated, whose second answer came first"],
        [1_682, "a request that was refused by two nodes, and then done by the one that was asked"],
      ],
      0,
    ),
  )("is true in storm %i, with %s", (seed) => {
    seenIn({ seed, nodes: 3 + (seed % 5), stormMs: 5_000, buggify: seed % 2 === 0 });
  });
});
