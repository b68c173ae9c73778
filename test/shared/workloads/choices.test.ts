/** An operation of a user's workload is drawn anew in a smaller run. */
import { expect, it } from "vitest";
import type { Operation } from "../../../shared/checks/types.ts";
import { drawFrom } from "../../../shared/draw.ts";
import type { WorkloadDraw } from "../../../shared/workloads/define.ts";
import { ownWorkloadOf } from "../../../shared/workloads/own.ts";

type Input = (draw: WorkloadDraw) => unknown;
const call = () => null;

/** The operations `ids` have each made an order, whose name is new in each run. */
function generatorOf(input: Input, seed: number, ids: number[] = []) {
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
      output: `order-${seed}-${id}`,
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
