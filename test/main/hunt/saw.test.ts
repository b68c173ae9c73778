import { expect, it } from "vitest";
import type { FinishedBatch, LedgerContents } from "../../../main/hunt/ledger-file.ts";
import { mergeLedgers } from "../../../main/hunt/merge.ts";
import { neverTrue, sawIn } from "../../../main/hunt/saw.ts";
import type { Coverage } from "../../../shared/simulation/coverage.ts";
import { HyperLogLog } from "../../../shared/simulation/hyperloglog.ts";

function batch(first: number, last: number, states: number[], more: Partial<Coverage> = {}): FinishedBatch {
  const sketch = new HyperLogLog();
  for (const state of states) sketch.add(state, -1);
  const usual = { sometimes: [{ name: "x", seeds: 0 }], handlers: 2, unreached: ["a", "b"], labels: [] };
  const saw = { ...usual, searchSteps: 10, states: sketch.text, ...more };
  return { first, last, runs: last - first + 1, reached: {}, saw };
}

it("tells what only the last seeds have reached, in whichever order the batches ended", () => {
  const early = [batch(5, 6, [2, 3]), batch(1, 4, [1, 2])];
  expect(sawIn([batch(7, 8, [3, 4]), ...early])).toMatchObject({ states: 4, late: { seeds: 2, states: 1 } });
  expect(sawIn([batch(7, 8, [1]), ...early])).toMatchObject({ states: 3, late: { seeds: 2, states: 0 } });
  expect(sawIn([batch(1, 8, [1])])!.late).toBeNull();
});

it("caps the labels, and says so", () => {
  const labels = Array.from({ length: 40 }, (_, at) => `label ${at}`);
  const saw = sawIn([
    batch(1, 1, [], { labels: labels.slice(20) }),
    batch(2, 2, [], { labels: labels.slice(0, 20) }),
  ]);
  expect(saw).toMatchObject({ labels: labels.toSorted().slice(0, 30), hasMoreLabels: true });
});

it("has nothing to say about the batches of an earlier version", () => {
  expect(sawIn([{ first: 1, last: 1, runs: 1, reached: {} }])).toBeNull();
});

it("keeps in a merge what a batch has seen whose other seeds are repeats", () => {
  const hunt = { scenario: "", name: "", version: "", from: 1, to: 6, shard: { index: 1, of: 1 } };
  const ledger = (only: FinishedBatch): LedgerContents => ({
    folder: "",
    head: { kind: "hunt", hunt },
    batches: [only],
    failures: new Map(),
    minimised: new Map(),
  });
  const blind = ledger(batch(1, 4, [1]));
  const lucky = ledger(batch(3, 6, [2], { sometimes: [{ name: "x", seeds: 2 }], unreached: ["b"] }));
  expect(neverTrue(mergeLedgers([blind]).saw)).toEqual(["x"]);
  const { saw } = mergeLedgers([blind, lucky]);
  expect(neverTrue(saw)).toEqual([]);
  expect(saw).toMatchObject({ unreached: ["b"], states: 2, searchSteps: 10 });
});
