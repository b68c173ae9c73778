/** The search for fewer operations. A rule says which runs fail. */
import { expect, it } from "vitest";
import type { Seen } from "../../../../shared/scenario/smaller/operations.ts";
import type { Reduction } from "../../../../shared/scenario/smaller/reduction.ts";
import { smallerCuts } from "../../../../shared/scenario/smaller/search.ts";

/** 150 operations on three keys. Each overlaps its neighbours. */
const loadOf = (cited: number[], changes: Record<number, Partial<Seen["operation"]>> = {}): Seen[] =>
  Array.from({ length: 150 }, (_, index) => index + 1).map((id) => ({
    operation: { id, at: 40 * id, client: 1 + (id % 4), f: "write", key: id % 3, ...changes[id] },
    from: 40 * id,
    to: 40 * id + 50,
    isCited: cited.includes(id),
    hasCitedKey: cited.some((other) => other % 3 === id % 3),
    node: `n${id % 2}`,
    isWrite: true,
  }));

/** A run fails if it has the second fault and all of `needed`. */
function shrunk(whole: Seen[], needed: number[]) {
  const faults = [1_000, 3_800, 5_500].map((from) => ({ from, to: from + 400 }));
  const proof = { from: 3_900, to: 4_100 };
  let best: Reduction = { faults: [0, 1, 2], from: 0, to: 6_000 };
  const search = smallerCuts({ faults, canBeginLater: true }, best, { proof, load: whole });
  for (let runs = 0, next = search.next(); !next.done && runs < 15; runs++) {
    const cut = next.value;
    const load = whole.filter(
      ({ operation }) => cut.operations?.some(({ id }) => id === operation.id) ?? true,
    );
    const fails = cut.faults.includes(1) && needed.every((id) => load.includes(whole[id - 1]!));
    if (fails) best = cut;
    next = search.next(fails ? { proof, load } : null);
  }
  return { ...best, operations: best.operations?.map(({ id }) => id) };
}

it("comes down to the cited operations, their fault and their time", () => {
  expect(shrunk(loadOf([97, 100]), [97, 100])).toEqual({
    faults: [1],
    operations: [97, 100],
    from: 2_800,
    to: 4_000,
    overlaps: "together",
  });
});

it("finds a cause at another key", () => {
  expect(shrunk(loadOf([100]), [100, 101]).operations).toEqual([100, 101]);
});

it("keeps the operations whose answers were used, and theirs", () => {
  expect(shrunk(loadOf([100], { 100: { uses: [50] }, 50: { uses: [2] } }), [100]).operations).toEqual([
    2, 50, 100,
  ]);
});

it("keeps the latest assign of a client that polls", () => {
  const assign = { f: "assign" };
  const load = loadOf([100], { 4: assign, 8: assign, 9: assign, 100: { f: "poll" } });
  expect(shrunk(load, [100]).operations).toEqual([8, 100]);
});

it("still removes faults when the whole load is needed", () => {
  const load = loadOf([100]);
  const all = load.map(({ operation }) => operation.id);
  expect(shrunk(load, all)).toMatchObject({ faults: [1], operations: undefined });
});

it("tries a reset of one node in place of all, where a write at another node follows it", () => {
  const load = loadOf([100]);
  const faults = [{ from: 3_900, to: 3_900, resetsAll: true }];
  const search = smallerCuts(
    { faults, canBeginLater: true },
    { faults: [0], from: 0, to: 6_000 },
    { proof: null, load },
  );
  expect([search.next().value!.resetsOnly, search.next(null).value!.resetsOnly]).toEqual(["n1", undefined]);
});
