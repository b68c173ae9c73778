/** An operation of a user's workload is drawn anew in a smaller run. */
import { expect, it } from "vitest";
import type { Operation } from "../../../shared/checks/types.ts";
import { type Draw, drawFrom } from "../../../shared/draw.ts";
import type { WorkloadDraw } from "../../../shared/workloads/define.ts";
import { ownWorkloadOf } from "../../../shared/workloads/own.ts";

type Input = (draw: WorkloadDraw) => unknown;
const call = () => null;

/** The operations `ids` have each made an order, whose name is new in each run. */
function generatorOf(
  input: Input,
  seed: number,
  ids: number[] = [],
  outputOf = (name: string): Operation["output"] => name,
) {
  const operations = {
    use: { input, call },
    make: { weight: 0, call },
    read: { weight: 0, reads: true, call },
  };
  const workload = ownWorkloadOf("w.js", { operations, finalReads: ["read"], check: () => [] });
  const generator = workload.generator({ draw: drawFrom(seed), nodes: 1, clients: 1 });
  for (const id of ids)
    generator.completed!({
      id,
      f: "make",
      key: null,
      input: null,
      output: outputOf(`order-${seed}-${id}`),
      outcome: "ok",
    });
  return generator;
}

const letters = ["a", "b", "c", "d", "e"];
const random = (draw: Omit<WorkloadDraw, "unique" | "answered">) => [
  draw.below(99),
  draw.between(-50, 50),
  draw.chance(0.5),
  draw.one(letters),
  draw.two(letters),
  draw.shuffled(letters),
];
const numbered: Input = (draw) => [draw.unique(), random(draw)];

it("draws what its seed gives", () => {
  expect(generatorOf(random, 1).again!("use", {})!.value).toEqual(random(drawFrom(1)));
});

it("repeats its choices under another seed, but never a unique number", () => {
  const [first, second] = [generatorOf(numbered, 1), generatorOf(numbered, 2)];
  first.next(0);
  const invocation = first.next(0);
  expect(second.again!("use", first.origin!())).toEqual(invocation);
  expect(second.again!("use", first.origin!())!.value).toEqual([3, expect.anything()]);
});

it.each<[string, Input]>([
  ["picks an answer", (draw) => draw.one(draw.answered("make"))?.output],
  ["picks a value", (draw) => draw.one(draw.answered("make").map(({ output }) => output))],
  ["takes the latest", (draw) => draw.answered("make").at(-1)?.output],
])("an input that %s gets it from the new run", (_, input) => {
  const first = generatorOf(input, 1, [4, 5, 6, 7]);
  const { value } = first.next(0);
  const origin = first.origin!();
  const used = origin.uses![0]!;
  expect(value).toBe(`order-1-${used}`);
  expect(generatorOf(input, 2, [1, 2, 3, 8, used]).again!("use", origin)!.value).toBe(`order-2-${used}`);
  expect(generatorOf(input, 2).again!("use", origin)).toBeUndefined();
});

const seeds = Array.from({ length: 20 }, (_, index) => index + 10);
const partsOf = (name: string) => [`${name}-a`, `${name}-b`, `${name}-c`, "a"];
const outputs = (draw: WorkloadDraw) => draw.answered("make").map(({ output }) => output as string[]);

it.each<[string, Input]>([
  ["one part of the latest answer", (draw) => draw.one(outputs(draw).at(-1)!.slice(0, 3))],
  ["two parts of the latest answer", (draw) => draw.two(outputs(draw).at(-1)!.slice(0, 3))],
  ["a part of any answer", (draw) => draw.one(outputs(draw).flatMap((parts) => parts.slice(0, 3)))],
  ["a part of a picked answer", (draw) => draw.one(draw.one(draw.answered("make")).output as string[])],
  ["two answers", (draw) => draw.two(outputs(draw)).map((parts) => parts[0])],
  ["the first of the shuffled answers", (draw) => draw.shuffled(outputs(draw))[0]![0]],
  ["a letter that the answer may have too", (draw) => [outputs(draw).at(-1)![0], draw.one(letters)]],
])("a replay, and the replay of that, picks %s again", (_, picking) => {
  const input: Input = (draw) => [picking(draw), draw.below(1_000)];
  for (const seed of seeds) {
    let generator = generatorOf(input, seed, [4, 5, 6, 7], partsOf);
    const expected = JSON.stringify(generator.next(0).value);
    for (const run of [1, 2]) {
      const origin = generator.origin!();
      generator = generatorOf(input, run, [1, ...origin.uses!.toSorted((a, b) => a - b)], partsOf);
      expect(JSON.stringify(generator.again!("use", origin)!.value)).toBe(
        expected.replaceAll(`order-${seed}-`, `order-${run}-`),
      );
    }
  }
});

it("a replay of an earlier release picks the part of an answer that its draw names", () => {
  const generator = generatorOf((draw) => draw.one(outputs(draw).at(-1)!), 1, [4], partsOf);
  const picked = [0, 1, 2].map((draw) => generator.again!("use", { draws: [draw], uses: [4] })!.value);
  expect(picked).toEqual(["order-1-4-a", "order-1-4-b", "order-1-4-c"]);
});

it("a replay repeats unique numbers in any order", () => {
  const generator = generatorOf((draw) => draw.unique(), 1);
  const numbers = [[9], [4], []].map((draws) => generator.again!("use", { draws })!.value);
  expect(numbers).toEqual([9, 4, 10]);
});

const fractions = (draw: Draw) => [
  draw.share(0, 1),
  draw.weighted({ a: 1, b: 0, c: 2 }),
  draw.exponential(9),
];

it("a replay repeats shares, weighted names and exponential times", () => {
  for (const seed of seeds) {
    const first = generatorOf(fractions as unknown as Input, seed);
    const invocation = first.next(0);
    expect(generatorOf(fractions as unknown as Input, 1).again!("use", first.origin!())).toEqual(invocation);
  }
});

it("gives a retry no number that the scenario's own steps have used", () => {
  const operations = {
    pay: { key: (draw: WorkloadDraw) => `invoice-${draw.unique()}`, call },
    read: { weight: 0, reads: true, call },
  };
  const workload = ownWorkloadOf("w.js", { operations, finalReads: ["read"], check: () => [] });
  workload.generator({ draw: drawFrom(1), nodes: 1, clients: 1 });
  const history = [1, 2, 4].map(
    (number) => ({ f: "pay", key: `invoice-${number}`, input: null }) as Operation,
  );
  const retried = () => workload.retry!(history[0]!, 0, history)[0]!.key;
  expect([retried(), retried()]).toEqual(["invoice-3", "invoice-5"]);
});
