import { expect, it } from "vitest";
import { ShrinkWatch } from "../../../../main/storage/shrinking/shrink-watch.ts";

/** Checks once at each size, in MB. Returns the sizes at which snapshots were renewed. */
async function renewals(sizes: readonly number[], peak = 0, fails = false): Promise<number[]> {
  const found: number[] = [];
  let size = sizes[0]!;
  const renew = () => {
    found.push(size);
    return fails ? Promise.reject(new Error("made to fail")) : Promise.resolve();
  };
  const watch = new ShrinkWatch(() => size * 1e6, peak * 1e6, renew);
  for (size of sizes) {
    watch.committed();
    await watch.check();
  }
  return found;
}

it.each([
  ["once, when the deletes have ended", [0, 1_000, 400, 100, 10, 10, 10, 10], [10]],
  ["each time the data has halved", [1_000, 600, 600, 490, 490, 300, 300, 200, 200], [490, 200]],
  ["not for a few megabytes", [5, 0, 0, 0], []],
])("renews %s", async (_, sizes, expected) => {
  expect(await renewals(sizes)).toEqual(expected);
});

it("renews for what an earlier life has deleted", async () => {
  expect(await renewals([1, 1], 100)).toEqual([1]);
});

it("tries again after a failure, but not at once", async () => {
  expect(
    await renewals(
      Array.from({ length: 200 }, () => 1),
      100,
      true,
    ),
  ).toEqual([1, 1]);
});
