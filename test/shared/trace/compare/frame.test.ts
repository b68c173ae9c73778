import { expect, it } from "vitest";
import type { Row } from "../../../../shared/trace/compare/comparison.ts";
import { frameAround } from "../../../../shared/trace/compare/frame.ts";

const rowAt = (left: number, right: number) => ({ step: 1, left: { at: left }, right: { at: right } }) as Row;

it.each([
  ["similar stretches share one scale", 20, [0, 24]],
  ["a quick answer is drawn at the scale of a timeout, so that the wait shows", 2_000, [0, 2_400]],
])("%s", (_, leftEnd, right) => {
  const rows = [rowAt(0, 0), rowAt(leftEnd, 10)];
  expect(frameAround(rows, rows[1]!)).toEqual({ left: [0, 1.2 * leftEnd], right });
});
