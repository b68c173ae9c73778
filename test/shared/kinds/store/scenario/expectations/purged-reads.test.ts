/** `fresh-reads` after a purge, which removes a key's context together with its tombstone. */
import { expect, it } from "vitest";
import { play } from "../../replication/rebalance/recoveries.ts";

const replication = { tombstoneLifetime: "3s", hintLifetime: "2s", antiEntropyInterval: 0 };
const put = (node: string, value: string, w = 3) => ({ put: { node, key: "k", value, w } });
const get = (node: string, r = 2) => ({ get: { node, key: "k", r } });
const deleted = { do: { delete: { node: "A", key: "k", w: 3 } } };
const purged = { after: "10s", do: { note: "purged" } };
const unreplicated = (...actions: object[]) => ({
  do: [{ rule: { do: "drop", message: "REPLICATE", name: "lossy" } }, ...actions, { "end-rule": "lossy" }],
});

function verdictOn(...steps: object[]) {
  const cluster = { nodes: ["A", "B", "C"], replication };
  const { record, verdict } = play({ cluster, steps, expect: [{ "fresh-reads": true }] });
  expect(record.events.map(({ name }) => name)).toContain("reaped");
  return verdict.results[0]!;
}

it("holds when the key reads as absent, or has a later value", () => {
  expect(
    verdictOn({ do: put("A", "old") }, deleted, purged, { do: [get("C"), put("B", "new"), get("C")] }),
  ).toMatchObject({ verdict: "holds" });
});

it("is violated when the deleted value returns", () => {
  // No peer is left to tell C that its disk is old.
  const kills = ["A", "B", "C"].map((node) => ({ kill: node }));
  const oldDisk = { do: [...kills, { "old-disk": { node: "C", of: "early" } }, { restart: "C" }] };
  const early = { do: [put("A", "old"), { snapshot: "early" }] };
  expect(verdictOn(early, deleted, purged, oldDisk, { after: "5s", do: get("C", 1) })).toMatchObject({
    verdict: "violated",
    found: expect.stringContaining("went back to an old copy of the disk"),
  });
});

it("is violated by a stale read before the purge, or of a write after it", () => {
  const stale = (value: string) => unreplicated(put("A", value, 1), get("C", 1));
  expect(verdictOn(stale("old"), deleted, purged)).toMatchObject({ verdict: "violated" });
  expect(verdictOn({ do: put("A", "old") }, deleted, purged, stale("new"))).toMatchObject({
    verdict: "violated",
  });
});
