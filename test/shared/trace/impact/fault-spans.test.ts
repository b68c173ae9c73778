import { expect, it } from "vitest";
import { phasesOf, shortPhasesOf } from "../../../../shared/trace/impact/fault-spans.ts";

const fault = (title: string, from: number, to: number) => ({ title, from, to, sides: [] });

it("names the phases that an overlapping fault cuts short", () => {
  const all = [fault("a", 10_000, 18_000), fault("b", 11_000, 20_000), fault("c", 22_000, 30_000)];
  expect(all.map((each) => shortPhasesOf(phasesOf(each, all)))).toEqual([
    { after: 2_000 },
    { before: 1_000, after: 2_000 },
    null,
  ]);
});
