import { expect, it } from "vitest";
import { flakyWarnings } from "../../../../main/cli/hunt/smallest.ts";

it("warns of a plan that has not failed in every new run", () => {
  expect(flakyWarnings({ runs: 4, failed: 0 })).toEqual([expect.stringContaining("none of 4 new runs")]);
  expect(flakyWarnings({ runs: 5, failed: 3 })).toEqual([expect.stringContaining("only 3 of 5 new runs")]);
  for (const rate of [{ runs: 5, failed: 5 }, { runs: 0, failed: 0 }, undefined])
    expect(flakyWarnings(rate)).toEqual([]);
});
