import { expect, it } from "vitest";
import { brokenCores } from "./cores.ts";
import { huntCore } from "./hunt-core.ts";

it("a hunt makes a crash of the core as small as a violation", async () => {
  const core = brokenCores.find(({ name }) => name === "counters-reused")!;
  const { failure, small } = (await huntCore(core, { from: 1, to: core.within, minimiseBudget: 40 }))!;
  expect(failure).toMatchObject({ expectation: null });
  expect(failure.found).toMatch(/^RangeError: dot .* is not new/);
  expect(small!.after.operations).toBeLessThan(small!.before.operations / 4);
  expect(small!.scenario).not.toContain("expect:");
});
