/** Every claim of every answer holds, in all scenarios that can be simulated, under many seeds. */
import { globSync } from "node:fs";
import { expect, it } from "vitest";
import { audit, weakened } from "./audit.ts";

const names = globSync("*.yaml", { cwd: `${import.meta.dirname}/../../../../assets/scenarios` })
  .filter((file) => !/etcd|redis|postgres/.test(file))
  .map((file) => file.replace(/\.yaml$/, ""));
const seeds = Array.from({ length: 10 }, (_, index) => index + 1);
const timeout = 600_000;

it.each(names)("no claim about %s fails", { timeout }, (name) => {
  expect(seeds.flatMap((seed) => audit(name, seed, 40).refuted)).toEqual([]);
});

it.each(["storm-kv", "storm-replication", "storm-requests"])(
  "no claim about %s with quorums of one fails",
  { timeout },
  (name) => {
    expect(seeds.flatMap((seed) => audit(name, seed, 40, weakened).refuted)).toEqual([]);
  },
);
