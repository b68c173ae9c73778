import { expect, it } from "vitest";
import { createRandom } from "../../../shared/random.ts";
import { HyperLogLog, sketchPattern } from "../../../shared/simulation/hyperloglog.ts";

function thingsOf(count: number): (readonly [number, number])[] {
  const random = createRandom(count + 1);
  return Array.from({ length: count }, () => [random() * 2 ** 32, random() * 2 ** 32]);
}

function sketchOf(things: ReturnType<typeof thingsOf>): HyperLogLog {
  const sketch = new HyperLogLog();
  for (const thing of things) sketch.add(...thing);
  return sketch;
}

it.each([0, 1, 7, 100, 1_000, 2_600, 30_000, 300_000])("estimates %i things to a tenth", (count) => {
  expect(Math.abs(sketchOf(thingsOf(count)).estimate - count)).toBeLessThanOrEqual(count / 10);
});

it("is the same whether it gets the things, or the sketches of overlapping parts", () => {
  const things = thingsOf(5_000);
  const union = sketchOf(things.slice(2_000));
  union.addAll(sketchOf(things.slice(0, 3_000)).text);
  expect(union.text).toBe(sketchOf(things).text);
});

it("writes its highest register as a text that a ledger accepts", () => {
  expect(sketchOf([[5, 0]]).text).toMatch(sketchPattern);
});
