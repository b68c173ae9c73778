import { expect, it } from "vitest";
import type { Operation } from "../../../../../shared/checks/types.ts";
import { quietKills, serialWrites } from "../../../../../shared/kinds/system/scenario/weak-load.ts";
import { SystemRun } from "../../../pictures/story/system-run.ts";

const write = (invoked: number, returned: number) =>
  ({ f: "write", key: "k", invoked, returned }) as Operation;

it("warns only when no two writes overlapped", () => {
  expect(serialWrites([write(1, 2), write(3, 4)])).toHaveLength(1);
  expect(serialWrites([write(1, 3), write(2, 4), write(5, 6)])).toEqual([]);
});

it("warns only of a step's kill that met no operation", () => {
  const run = new SystemRun();
  const { at } = run.lab("kill", { node: "A" });
  const record = { events: run.events, calls: [], stepFaults: [{ from: at, to: at }] };
  expect(quietKills(record)).toEqual([expect.stringContaining('"A killed" overlapped no operation')]);
  expect(quietKills({ ...record, stepFaults: [] })).toEqual([]);
  const calls = [{ invoked: 1, returned: 2, invokedAt: at - 1, returnedAt: at + 1 }];
  expect(quietKills({ ...record, calls })).toEqual([]);
});
