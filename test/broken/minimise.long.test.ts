import { expect, it } from "vitest";
import { brokenCores } from "./cores.ts";
import { huntCore } from "./hunt-core.ts";

it("a hunt makes a crash of the core as small as a violation", async () => {
  const core = brokenCores.find(({ name }) => name === "counters-reused")!;
  const { failure, small, scenario } = await huntCore(core, 40);
  expect(failure).toMatchObject({ expectation: null });
  expect(failure!.found).toMatch(/^RangeError: dot .* is not new/);
  expect(small!.after.operations).toBeLessThan(small!.before.operations / 4);
  expect(scenario).not.toContain("expect:");
});
