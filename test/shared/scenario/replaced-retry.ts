/** Runs whose verdict rests on the nodes' final state, for the simulator and for real processes. */
import { expect } from "vitest";
import type { StoreView } from "../../../shared/kinds/store/scenario/answers.ts";
import type { RunRecord, RunVerdict } from "../../../shared/scenario/run.types.ts";

interface Run {
  readonly record: RunRecord;
  readonly verdict: RunVerdict;
}

/**
 * The first attempt to write red stays on A alone. Only the idempotency records show that blue has replaced it too.
 * The replicas of a counter and a set differ as well, so the check must merge them.
 */
export const replacedRetry = `
name: A write is retried, and then replaced
cluster:
  nodes: [A, B, C]
  replication: { antiEntropyInterval: 0, conflicts: { count: counter, set: set } }
rarePaths: false
steps:
  - do: { rule: { do: drop, message: REPLICATE, from: A } }
  - do: { put: { node: A, key: k, value: red, token: t1, client: c1, w: 1 } }
  - do: { put: { node: A, key: count, value: "3", context: blind, w: 1 } }
  - do: { put: { node: A, key: set, value: '["a"]', context: blind, w: 1 } }
  - do: { isolate: A }
  - do: { put: { node: B, key: k, value: red, token: t1, client: c1 } }
  - do: { get: { node: B, key: k, as: seen, client: c2 } }
  - do: { put: { node: B, key: k, value: blue, context: seen, token: t2, client: c2 } }
  - do: { put: { node: B, key: count, value: "4", context: blind } }
  - do: { put: { node: B, key: set, value: '["b"]', context: blind } }
expect:
  - explained-reads: true
`;

export function expectRetryReplaced({ record, verdict }: Run): void {
  const valuesAt = (node: string, key: string) =>
    new Map<string, StoreView["keys"][number][1]>(
      (record.final.find((view) => view.node === node) as StoreView).keys,
    )
      .get(key)
      ?.versions.map(({ value }) => value);
  expect([valuesAt("A", "k"), valuesAt("B", "k")]).toEqual([["red"], ["blue"]]);
  expect([valuesAt("A", "count"), valuesAt("B", "count")]).toEqual([["3"], ["4"]]);
  expect(verdict.results).toMatchObject([{ verdict: "holds" }]);
}

/** No client reads the value after the old disk has brought it back. */
export const returnedValue = `
name: A retried write is deleted, and an old disk brings it back
cluster: { nodes: [A], n: 1, r: 1, w: 1 }
rarePaths: false
steps:
  - do: { put: { node: A, key: k, value: red, token: t1, client: c1 } }
  - do: { put: { node: A, key: k, value: red, token: t1, client: c1 } }
  - do: { get: { node: A, key: k, as: seen } }
  - do: { snapshot: before }
  - do: { delete: { node: A, key: k, context: seen } }
  - do: [{ kill: A }, { old-disk: { node: A, of: before } }, { restart: A }]
  - { when: { settled: [A] }, within: 60s, do: { note: restarted } }
expect:
  - explained-reads: true
`;

export function expectValueBack({ verdict }: Run): void {
  expect(verdict.results).toMatchObject([
    { verdict: "violated", found: expect.stringContaining('"red" had been replaced and is back.') },
  ]);
}
