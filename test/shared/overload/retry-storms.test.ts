import { expect, it } from "vitest";
import { sweepOver } from "../../sweep.ts";
import { accusationsIn, wayNames } from "./retry-storms.ts";

it.each(
  sweepOver(
    wayNames.map((name, index) => [name, index + 1] as const),
    3,
  ),
)("accuses no correct store because of retries: %s, seed %i", (name, seed) => {
  expect(accusationsIn(name, seed)).toEqual([]);
});

it.each(
  sweepOver([
    ["a causal reader", 2],
    ["strong", 3],
    ["each conflict strategy", 4],
    ["contexts", 5],
  ]),
)("accuses none because of retries without idempotency keys: %s, seed %i", (name, seed) => {
  expect(accusationsIn(name, seed, { idempotent: false })).toEqual([]);
});
