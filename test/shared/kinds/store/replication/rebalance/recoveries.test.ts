/**
 * Each harm to a disk with each fate of the peers on each shape of cluster, and a sample of them followed by a leave or a
 * join. ./recoveries.long.test.ts has all, and more storms.
 */
import { expect, it } from "vitest";
import { sweepOver, sweepSeeds } from "../../../../../sweep.ts";
import { expectStorm, stormSettings } from "./operator-storms.ts";
import { emptyDisks, expectRecovery, nameOf, recoveries } from "./recoveries.ts";

const firstSeed = Number(process.env["LIGHTCONE_SEED"] ?? 1);
const sample = recoveries.filter(({ sequel }, index) => sequel === "nothing" || index % 29 === 0);

for (const [index, recovery] of sweepOver(sample, 4).entries())
  it(nameOf(recovery), () => void expectRecovery(recovery, firstSeed + Math.floor(index / 3)));

for (const [index, recovery] of emptyDisks.entries())
  it(nameOf(recovery), () => void expectRecovery(recovery, firstSeed + index));

for (const seed of sweepSeeds(2, 0))
  it.each(Object.keys(stormSettings) as (keyof typeof stormSettings)[])(
    `the operators' storm loses no last copy: %s, seed ${seed}`,
    (settings) => expectStorm(settings, seed),
  );

const weak = { harm: "rebuild", shape: "N = 2", missesPurge: true, sequel: "nothing" } as const;

it("takes no peer for a witness that was resynced while the rows were held back", () => {
  expectRecovery({ ...weak, peers: "wiped", shape: "five nodes", sequel: "a node joins, and A leaves" }, 43);
});

it("holds its rows back while an owner may still respond", () => {
  expectRecovery({ ...weak, peers: "late", shape: "R = W = 1" }, 1);
});

it.each(["replaced first", "evicted first"] as const)("takes no empty owner for a witness: %s", (peers) => {
  expectRecovery({ ...weak, peers }, 24);
});

it("takes no node for a witness that joined without a source, even when it hears of earlier purges", () => {
  expectRecovery(
    { ...weak, harm: "truncate", peers: "damaged", shape: "R = W = 1", sequel: "a node joins" },
    340,
  );
});

it("hands over its held rows if it has missed no purge", () => {
  const recovery = { ...weak, peers: "gone during the resync", missesPurge: false } as const;
  const { leaves } = expectRecovery({ ...recovery, shape: "R = W = 1", sequel: "A leaves" }, 114);
  expect(leaves).toHaveLength(1);
});

it("does not leave while a missed purge may cover a held row", () => {
  const { leaves } = expectRecovery({ ...weak, peers: "gone", sequel: "A leaves" }, 113);
  expect(leaves).toMatchObject([
    { outcome: "failed", advice: expect.stringContaining("Keep its data directory") },
  ]);
});

it("finishes its resync before it leaves", () => {
  const recovery = { ...weak, peers: "healthy", shape: "five nodes", missesPurge: false } as const;
  const { leaves } = expectRecovery({ ...recovery, sequel: "A leaves at once" }, 191);
  expect(leaves).toMatchObject([{ outcome: "left" }]);
});

it("keeps its tombstones over a power cut once it has agreed to their purge", () => {
  expectRecovery({ ...weak, harm: "power cut", peers: "healthy", shape: "N = 3" }, 80);
});
