import { expect, it } from "vitest";
import { LayeredRows } from "../../../../shared/node/tables/layered-rows.ts";

const change = (key: string, row: number | undefined) => ({ module: "m", table: "t", key, row });

it("a copy that is made beside an open picture has the newest rows, and goes its own way", () => {
  const rows = new LayeredRows();
  for (const key of ["a", "b"]) rows.apply(change(key, 1));
  const picture = rows.picture();
  rows.apply(change("a", undefined));
  rows.apply(change("b", 2));
  const copy = rows.copy();
  rows.apply(change("b", 3));
  expect([copy.size, copy.get("a"), copy.get("b")?.row]).toEqual([1, undefined, 2]);
  expect(Array.from(picture.rows(), ({ row }) => row)).toEqual([1, 1]);
});
