/** Wrong algorithms and their corrections with no bound set, on a small budget. ./growth.long.test.ts has all of them. */
import { expect, it } from "vitest";
import { algorithmNamed, corrected, rulesFor } from "../../../../published/published.ts";
import { sweepOver } from "../../../../sweep.ts";
import { explored, smallBudget } from "./explored.ts";

it.each(sweepOver(["chunks.js", "semaphore.js", "misses.js", "philosophers.js", "stamp.js"], 4))(
  "breaks %s, and not its correction",
  (name) => {
    const algorithm = algorithmNamed(name);
    expect(explored(rulesFor(algorithm), {}, smallBudget)).toMatchObject({
      verdict: "violated",
      counterexample: { isWithinBounds: true },
    });
    expect(explored(rulesFor(algorithm, corrected), {}, smallBudget).verdict).toBe("holds");
  },
);

it.each(sweepOver(["paxos"], 0))("breaks %s without a disk beyond the bounds that it can finish", (name) => {
  expect(explored(rulesFor(algorithmNamed(name), { disk: false }), {}, smallBudget)).toMatchObject({
    verdict: "violated",
    counterexample: { property: "one value is chosen", isWithinBounds: false },
  });
});
