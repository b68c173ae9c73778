/** Sharing keeps equal steps once, and changes none. */
import { expect, it } from "vitest";
import { SharedSteps } from "../../../../shared/checks/transactions/shared-steps.ts";
import type { Value } from "../../../../shared/checks/value.ts";

const firstOf = (steps: Value): Value => (steps as Value[])[0]!;

it("equal reads of a key are one object, and so are a write and its answer", () => {
  const steps = new SharedSteps();
  const request = () => steps.ofRequest([["r", "x", null]]);
  const answer = () => steps.ofAnswer([["r", "x", [1, 2]]], request());
  expect(firstOf(request())).toBe(firstOf(request()));
  expect(firstOf(answer())).toBe(firstOf(answer()));
  const write = ["append", "x", 1];
  expect(firstOf(steps.ofAnswer([[...write]], [write]))).toBe(write);
});

it("no step becomes another, also if it is malformed", () => {
  const values: Value[] = [null, [], [1], [1, 2], [2, 1], ["1"], [[1]], { a: 1 }, { a: 2 }];
  const all: Value[] = [
    ...values.map((value) => ["r", 1, value]),
    ["r", "1", null],
    ["r", 1],
    ["r"],
    [],
    null,
  ];
  const steps = new SharedSteps();
  for (const one of all) {
    for (const other of all) {
      expect(steps.ofRequest([one, other])).toEqual([one, other]);
      expect(steps.ofAnswer([one, other], [other])).toEqual([one, other]);
    }
  }
});
