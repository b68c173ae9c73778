/** Three long walks on each cluster. */
import { expect, it } from "vitest";
import { describeFailure, walk } from "./walk.ts";

it.each(Array.from({ length: 21 }, (_, index) => 100 + index))(
  "the walk with seed %i finds nothing",
  async (seed) => {
    const { failures } = await walk(seed, 150);
    expect(failures.map(describeFailure)).toEqual([]);
  },
);
