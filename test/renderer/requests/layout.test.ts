import { expect, it } from "vitest";
import { layOut, markAt } from "../../../renderer/requests/layout.ts";
import { drawFrom } from "../../../shared/draw.ts";
import { type ChartFault, sumRequests } from "../../../shared/trace/impact/sums.ts";

const widthOf = (text: string): number => text.length * 7;

function laidOut(waits: readonly (number | null)[], faults: readonly ChartFault[] = [], lengthMs = 60_000) {
  const requests = waits.map((ms, index) => {
    const at = (index * lengthMs) / waits.length;
    return { node: "n1", at, endedAt: ms === null ? null : at + ms, isOk: ms !== null };
  });
  const sums = sumRequests(requests, { origin: 0, lengthMs });
  return {
    requests,
    ...layOut(
      { span: { from: 0, to: lengthMs }, sums, faults },
      { width: 900, height: 500, em: 13 },
      widthOf,
    ),
  };
}

it.each([
  [[0.2, 13, 1_200], "100 µs, 1 ms, 10 ms, 100 ms, 1 s"],
  [[6, 13, 31], "5 ms, 10 ms, 20 ms, 50 ms"],
  [[10], "10 ms, 20 ms"],
  [[0], "≤ 1 ms, 2 ms"],
  [[0, 1e-6, 13, null], "≤ 10 ms, 20 ms, no response"],
])("has ticks around the waits %j, and each can be clicked", (waits, ticks) => {
  const layout = laidOut(waits);
  expect(layout.waitTicks.map(({ text }) => text).join(", ")).toBe(ticks);
  for (const each of layout.requests) {
    expect(layout.yOf(each)).toSatisfy((y: number) => layout.strips.bottom < y && y < layout.bottom);
    expect(markAt(layout, layout.requests, layout.x(each.at) + 3, layout.yOf(each))).toBe(each);
  }
});

it.each([0.5, 70, 9_000, 61_000, 4e6, 9e8])(
  "has a few different ticks for a session of %d ms",
  (lengthMs) => {
    const texts = laidOut([1], [], lengthMs).timeTicks.map(({ text }) => text);
    expect([...new Set(texts)]).toEqual(texts);
    expect(texts.length).toSatisfy((count: number) => count >= 4 && count <= 10);
  },
);

it("shows the name of a fault whole and apart from the others, or leaves it to the list", () => {
  for (let count = 1; count <= 40; count++) {
    const draw = drawFrom(count);
    const faults = Array.from({ length: count }, () => ({
      name: "x".repeat(draw.between(8, 70)),
      from: draw.between(0, 60_000),
      to: null,
    }));
    const { bands, right } = laidOut([1], faults);
    const boxes = bands.flatMap(({ label, fault }) =>
      label ? { ...label, end: label.left + widthOf(fault.name) } : [],
    );
    expect(bands).toHaveLength(count);
    expect(boxes.length).toBeGreaterThanOrEqual(Math.min(count, 4));
    for (const box of boxes) {
      expect([box.left >= 0, box.end <= right]).toEqual([true, true]);
      expect(
        boxes.filter(({ top, left, end }) => top === box.top && left < box.end && box.left < end),
      ).toEqual([box]);
    }
  }
});
