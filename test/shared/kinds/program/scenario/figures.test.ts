/** The counts of operations in the figures and in the demand for availability. */
import { expect, it } from "vitest";
import type { Operation, Outcome } from "../../../../../shared/checks/types.ts";
import { belowDemand } from "../../../../../shared/kinds/program/scenario/availability.ts";
import { figuresOf } from "../../../../../shared/kinds/program/scenario/figures.ts";

const operation = (f: string, outcome: Outcome) => ({ f, outcome }) as Operation;

it("a client of kafka that is replaced asks nothing of a node, and is not counted", () => {
  const history = [operation("send", "ok"), operation("crash", "ok"), operation("send", "unknown")];
  const { stats } = figuresOf("kafka", history, null);
  expect(Object.keys(stats["by-f"])).toEqual(["send"]);
  expect(stats).toMatchObject({ count: 2, "ok-fraction": 0.5 });
  expect(belowDemand(history, 0.6)?.summary).toMatch(/^1 of 2 operations did not succeed/);
});
