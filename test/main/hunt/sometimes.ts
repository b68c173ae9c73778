/** A scenario that fails under some seeds, and what a hunt of it must find: a run of every seed, one after the other. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { FinishedBatch } from "../../../main/hunt/ledger-file.ts";
import type { FoundFailure } from "../../../main/scenario/failure/schema.ts";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { simulate } from "../../../shared/simulation/simulate.ts";

/** Messages are lost now and then, so now and then nobody knows whether a put was done. */
export const sometimes = `name: sometimes
cluster: { nodes: [A, B, C], n: 2, r: 1, w: 2 }
network: { loss: 0.01 }
load: { clients: 2, rate: 10, for: 1s, keys: 2, mix: { put: 1, get: 1 } }
end: 1s
expect:
  - operations: { f: put, at-least: 0 }
  - operations: { f: put, outcome: unknown, count: 0 }
`;

/** Fails in two ways: a read misses a write, or the load has few reads. */
export const twoWays = `name: Two ways to fail
cluster: { nodes: [A, B, C], n: 3, r: 1, w: 1 }
network: { loss: 0.01 }
load: { clients: 2, rate: 10, for: 1s, keys: 2, mix: { put: 1, get: 1 } }
end: 1s
expect:
  - fresh-reads: true
  - operations: { f: get, at-least: 3 }
`;

/** The verdict of one run with rare paths. */
export const verdictOf = (text: string, seed: number) =>
  simulate({
    scenario: parseScenario(text, "sometimes.yaml"),
    seed,
    version: "test",
    buggify: true,
    hasher: null,
  }).verdict;

/** The seeds of the range that are violated, in order. */
export function violatedSeeds(text: string, from: number, to: number): number[] {
  const all = Array.from({ length: to - from + 1 }, (_, i) => from + i);
  return all.filter((seed) => verdictOf(text, seed).verdict === "violated");
}

/** The lowest violated seed from 1 to `to`. Later seeds are not run. */
export function firstViolatedSeed(text: string, to: number): number {
  for (let seed = 1; seed <= to; seed++) if (verdictOf(text, seed).verdict === "violated") return seed;
  throw new Error(`No seed up to ${to} is violated.`);
}

interface LedgerLines {
  readonly batches: readonly FinishedBatch[];
  readonly failures: readonly FoundFailure[];
}

/** The whole lines of a ledger, read without the code that is tested. */
export function ledgerOf(folder: string): LedgerLines {
  const lines = readFileSync(join(folder, "ledger.jsonl"), "utf8")
    .split("\n")
    .slice(0, -1)
    .map((line) => JSON.parse(line) as { kind: string; batch?: FinishedBatch; failure?: FoundFailure });
  return {
    batches: lines.flatMap(({ batch }) => (batch === undefined ? [] : [batch])),
    failures: lines.flatMap(({ failure }) => (failure === undefined ? [] : [failure])),
  };
}

/** Every seed of the batches, in order, as often as it was done. */
export const seedsDone = ({ batches }: LedgerLines, of = 1): number[] =>
  batches
    .flatMap(({ first, last }) => Array.from({ length: (last - first) / of + 1 }, (_, i) => first + i * of))
    .sort((a, b) => a - b);
