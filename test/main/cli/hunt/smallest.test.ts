import { expect, it } from "vitest";
import { flakyWarnings, unjudgedTexts } from "../../../../main/cli/hunt/smallest.ts";

it("warns of a plan that has not failed in every new run", () => {
  expect(flakyWarnings({ runs: 4, failed: 0 })).toEqual([expect.stringContaining("none of 4 new runs")]);
  expect(flakyWarnings({ runs: 5, failed: 3 })).toEqual([expect.stringContaining("only 3 of 5 new runs")]);
  for (const rate of [{ runs: 5, failed: 5 }, { runs: 0, failed: 0 }, undefined])
    expect(flakyWarnings(rate)).toEqual([]);
});

it("gives each reason for runs without a verdict a line, and says so if an old ledger has none", () => {
  const unjudgedReasons = [{ reason: "A did not start.\n  Its port is in use.", runs: 2 }];
  expect(unjudgedTexts({ unjudged: 2, unjudgedReasons })).toEqual([
    "2 runs had no verdict: A did not start. Its port is in use.",
  ]);
  expect(unjudgedTexts({ unjudged: 3 })).toEqual([expect.stringMatching(/^3 runs .* did not record why/)]);
  expect(unjudgedTexts({ unjudged: 0 })).toEqual([]);
});
