/** Short walks with fixed seeds. ./walk.long.test.ts has longer ones on each cluster. */
import { expect, it } from "vitest";
import { describeFailure, walk } from "./walk.ts";

it.each([7, 8, 9, 10])("the walk with seed %i finds nothing", { timeout: 600_000 }, async (seed) => {
  const { failures } = await walk(seed, 60);
  expect(failures.map(describeFailure)).toEqual([]);
});
