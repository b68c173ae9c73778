/** Each harm to a disk, with each fate of the peers, on each shape of cluster. */
import { expect, it } from "vitest";
import { sweepOver } from "../../../../../sweep.ts";
import { fates, harms, recover, type Recovery, shapes } from "./recoveries.ts";

const recoveries = harms.flatMap((harm) =>
  fates.flatMap((peers) =>
    (Object.keys(shapes) as Recovery["shape"][]).flatMap((shape) =>
      (harm === "power cut" ? [false] : [false, true]).map((missesPurge) => ({
        harm,
        peers,
        shape,
        missesPurge,
      })),
    ),
  ),
);
const firstSeed = Number(process.env["LIGHTCONE_SEED"] ?? 1);

for (const [index, recovery] of sweepOver(recoveries, 4).entries()) {
  const { harm, peers, shape, missesPurge } = recovery;
  it(`${harm}, peers ${peers}, ${shape}, ${missesPurge ? "a missed purge" : "last copies"}`, () => {
    const { broken, owed, lost, returned, isWarned } = recover(recovery, firstSeed + Math.floor(index / 3));
    expect({ broken, lost }).toEqual({ broken: null, lost: [] });
    // The other two may leave nothing of a disk.
    if (harm === "rebuild" || harm === "salvage") expect(owed).not.toEqual([]);
    const hasReplicas = shape !== "N = 1" && (peers === "healthy" || peers === "late");
    if (hasReplicas || !isWarned) expect(returned).toEqual([]);
  });
}

it("takes no peer for a witness that was resynced while the rows were held back", () => {
  const recovery = { harm: "rebuild", peers: "wiped", shape: "five nodes", missesPurge: true } as const;
  expect(recover(recovery, 420).lost).toEqual([]);
});
