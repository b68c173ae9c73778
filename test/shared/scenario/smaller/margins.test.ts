/** The new times of replayed operations. */
import { expect, it } from "vitest";
import { type Setting, withMargins } from "../../../../shared/scenario/smaller/margins.ts";
import type { Seen } from "../../../../shared/scenario/smaller/operations.ts";

/** Each span is a write of its own key. Returns "id at time after ids" for each. */
function timed(spans: [number, number][], setting: Partial<Setting>, changes: Partial<Seen> = {}): string[] {
  const part = spans.map(([from, to], index): Seen => ({
    operation: { id: index + 1, at: from, client: index + 1, f: "write", key: index },
    from,
    to,
    isCited: false,
    hasCitedKey: false,
    node: "A",
    isWrite: true,
    ...changes,
  }));
  return withMargins(part, {
    faults: [],
    overlaps: "together",
    from: 0,
    delayMs: 0,
    addedMs: 0,
    ...setting,
  }).map(({ id, at, after }) => `${id} at ${at}${after ? ` after ${after.join()}` : ""}`);
}

const cut = { from: 2_000, to: 5_000 };
const reset = { from: 2_000, to: 2_000 };
const delay = { delayMs: 40, addedMs: 40 };

it("begins overlapping operations together or in turn, and lets the next one wait for them", () => {
  const spans: [number, number][] = [
    [100, 190],
    [130, 150],
    [192, 199],
  ];
  expect(timed(spans, {})).toEqual(["1 at 100", "2 at 100", "3 at 192 after 1,2"]);
  expect(timed(spans, { overlaps: "in-turn" })).toEqual(["2 at 80", "1 at 100 after 2", "3 at 192 after 1"]);
});

it("moves an operation to just after the fault's beginning or end that it followed, unless that was long before", () => {
  expect(
    timed(
      [
        [2_001, 2_005],
        [3_500, 3_505],
        [5_600, 5_605],
      ],
      { faults: [cut] },
    ),
  ).toEqual(["1 at 2100", "2 at 3500 after 1", "3 at 5020 after 2"]);
});

it("ends an operation well before the next fault", () => {
  expect(timed([[1_980, 1_990]], { faults: [reset] })).toEqual(["1 at 1490"]);
});

it("lets a fault come while an answer or a cited write's copies are on their way", () => {
  expect(timed([[1_998, 2_003]], { faults: [reset], ...delay })).toEqual(["1 at 1940"]);
  expect(timed([[1_994, 1_999]], { faults: [reset], ...delay }, { isCited: true })).toEqual(["1 at 1975"]);
});

it("begins an operation that lost an answer within that fault", () => {
  const faults = [{ ...cut, random: "answers" } as const];
  expect(timed([[1_990, 2_010]], { faults }, { lostTo: "nodes" })).toEqual(["1 at 2100"]);
});
