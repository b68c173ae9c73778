import { expect, test } from "vitest";
import { memoise } from "../../shared/memoise.ts";

test("a result is computed once, and forgotten after many others", () => {
  const doubled = memoise(({ n }: { n: number }) => [2 * n]);
  const one = { n: 1 };
  const result = doubled(one);
  expect(doubled(one)).toBe(result);
  for (let n = 0; n < 10_000; n++) doubled({ n });
  expect(doubled(one)).not.toBe(result);
  expect(doubled(one)).toEqual([2]);
});
