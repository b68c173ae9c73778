import { describe, expect, it } from "vitest";
import { createRandom } from "../../../../shared/random.ts";
import type { Seen } from "../../../../shared/scenario/smaller/operations.ts";
import type { Reduction, Span } from "../../../../shared/scenario/smaller/reduction.ts";
import { smallerCuts } from "../../../../shared/scenario/smaller/search.ts";

/** Eight faults of 2 s, one every 3 s. */
const faults = Array.from({ length: 8 }, (_, index) => ({
  from: 3_000 * index + 500,
  to: 3_000 * index + 2_500,
}));
const whole: Reduction = { faults: [...faults.keys()], from: 0, to: 25_000 };
const during = (index: number): Span => ({ from: faults[index]!.from + 300, to: faults[index]!.from + 600 });
const hasSixth = (cut: Reduction) => cut.faults.includes(5);
const seeds = Array.from({ length: 200 }, (_, seed) => seed);

function search(fails: (cut: Reduction) => boolean, proof: Span | null, canBeginLater = true) {
  const cuts = smallerCuts({ faults, canBeginLater }, whole, { proof });
  const tried: Reduction[] = [];
  let best = whole;
  for (let next = cuts.next(); !next.done;) {
    const cut = next.value;
    // No candidate is as large as the best one, and none begins after one of its faults.
    expect(best.faults).toEqual(expect.arrayContaining([...cut.faults]));
    expect(cut.faults.length < best.faults.length || cut.to - cut.from < best.to - best.from).toBe(true);
    expect(cut.from).toBeLessThanOrEqual(
      Math.min(cut.to - 1_000, ...cut.faults.map((at) => faults[at]!.from)),
    );
    tried.push(cut);
    const hasFailed = fails(cut);
    if (hasFailed) best = cut;
    next = cuts.next(hasFailed ? { proof } : null);
  }
  return { best, tried };
}

describe("a failure that always comes", () => {
  it("and needs no fault loses them all in the first run", () => {
    const { best, tried } = search(() => true, during(3));
    expect(tried[0]).toEqual({ ...whole, faults: [] });
    expect([best.faults, best.to - best.from]).toEqual([[], 1_200]);
  });

  it("and needs the fault at its proof takes four runs", () => {
    const { best, tried } = search(hasSixth, during(5));
    expect(tried.map((cut) => cut.faults)).toEqual([[], [5], [5], []]);
    expect(best).toEqual({ faults: [5], from: 14_500, to: 17_100 });
  });

  it("keeps exactly the faults that it needs, wherever its proof is", () => {
    for (const seed of seeds) {
      const random = createRandom(seed);
      const some = () => Math.floor(random() * 8);
      const needed = [...new Set([some(), some()])].sort((a, b) => a - b);
      const { best } = search((cut) => needed.every((each) => cut.faults.includes(each)), during(some()));
      expect(best.faults, `seed ${seed}`).toEqual(needed);
    }
  });

  it("keeps the load that it needs before and after the fault", () => {
    const { best } = search((cut) => cut.faults.includes(2) && cut.from === 0 && cut.to > 9_000, during(2));
    expect(best).toEqual({ faults: [2], from: 0, to: 9_500 });
  });

  it("keeps the whole load without a proof, and its beginning where steps have times", () => {
    expect(search(hasSixth, null).best).toEqual({ ...whole, faults: [5] });
    expect(search(hasSixth, during(5), false).best).toEqual({ faults: [5], from: 0, to: 17_100 });
  });
});

it("a failure that comes in every second run never loses its fault, and mostly loses all others", () => {
  const results = seeds.map((seed) => {
    const random = createRandom(seed);
    return search((cut) => cut.faults.includes(seed % 8) && random() < 0.5, during(seed % 8));
  });
  expect(results.every(({ best }, seed) => best.faults.includes(seed % 8))).toBe(true);
  expect(results.filter(({ best }) => best.faults.length === 1).length).toBeGreaterThan(160);
});

it("a failure that never comes again ends the search, and each cut gets a second try only after all had one", () => {
  const { best, tried } = search(() => false, during(3));
  const names = tried.map((cut) => JSON.stringify(cut));
  const { size } = new Set(names);
  expect([best, new Set(names.slice(0, size)).size]).toEqual([whole, size]);
  expect(names.length).toBeGreaterThanOrEqual(2 * size);
});

it("tries each kind of request that lost an answer, first without its name, although the proof cites none", () => {
  const lost: Record<number, (string | null)[]> = { 8: ["ZADD"], 11: ["ZPOPMIN"], 13: [null] };
  const load = Array.from({ length: 40 }, (_, id): Seen => ({
    operation: { id, at: 100 * id, client: 1, f: id % 2 === 0 ? "submit" : "take" },
    from: 100 * id,
    to: 100 * id + 5,
    isCited: id === 30,
    hasCitedKey: true,
    node: "A",
    isWrite: true,
    lostRequests: lost[id],
  }));
  const searched = { faults: [{ ...faults[0]!, random: "answers" as const }], canBeginLater: true };
  const cuts = smallerCuts(searched, { ...whole, faults: [0] }, { proof: null, load });
  const tried = Array.from({ length: 12 }, () => cuts.next(null).value as Reduction)
    .filter(({ losesFirstTo }) => losesFirstTo)
    .map(({ operations, losesAfter = "any" }) => `${operations!.map(({ id }) => id).join()} ${losesAfter}`);
  expect(tried).toEqual(["1,8 any", "0,11 any", "0,13 any", "1,8 ZADD", "0,11 ZPOPMIN"]);
});
