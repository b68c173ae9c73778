import { expect, it } from "vitest";
import { RowSizes } from "../../../../main/storage/heap/row-sizes.ts";

it("finds the same peak as a map of all rows", () => {
  const sizes = new RowSizes(({ row }) => Number(row ?? 0));
  const twin = new Map<string, number>();
  let total = 0;
  let peak = 0;
  for (let n = 0; n < 30_000; n += 1) {
    const [table, key] = [`table ${n % 2}`, `key ${(n * 7_919) % 5_003}`];
    const row = n % 7 === 0 || n > 25_000 ? undefined : n;
    sizes.apply({ module: "kv", table, key, row });
    total += (row ?? 0) - (twin.get(table + key) ?? 0);
    twin.set(table + key, row ?? 0);
    peak = Math.max(peak, total);
  }
  expect(sizes.peak).toBe(peak);
});
