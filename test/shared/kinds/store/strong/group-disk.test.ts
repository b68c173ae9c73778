import { expect, it } from "vitest";
import { asKey } from "../../../../../shared/ids.ts";
import { increment, StrongCluster } from "./cluster.ts";

it("the log on the disk stays short, and a restart applies no entry twice", () => {
  const cluster = StrongCluster.founded(3, { keptEntries: 8 });
  for (let i = 1; i <= 40; i++) {
    expect(cluster.order("node-2", increment)).toMatchObject({ result: i });
    if (i % 7 === 0) cluster.restart("node-2");
  }
  expect(cluster.saved("node-2", "raft", "log").length).toBeLessThanOrEqual(10);
});

it.each([0, 1, 2])(
  "a snapshot is whole after a crash that comes when %i of its slices are in the tables",
  (slices) => {
    const cluster = StrongCluster.founded(3, { keptEntries: 1 });
    const keys = ["a", "b", "c", "d"];
    cluster.kill("node-3");
    cluster.ask("node-1", { op: "delete", key: asKey("k"), consistency: "strong" });
    for (const key of keys) cluster.put("node-1", key, key.repeat(2 ** 20));
    cluster.restart("node-3");
    const copied = () => cluster.saved("node-3", "strong", "keys").filter((key) => key !== "k").length;
    cluster.runUntil(() => cluster.raft("node-3").log.base.index > 5 && copied() >= slices, 1_000);
    expect(copied()).toBe(slices);
    cluster.isolate("node-3");
    cluster.restart("node-3");
    cluster.run(200);
    expect([cluster.saved("node-3", "strong", "keys"), cluster.saved("node-3", "raft", "chunks")]).toEqual([
      keys,
      [],
    ]);
    cluster.restart("node-3");
    cluster.heal();
    expect([cluster.get("node-3", "k"), cluster.get("node-3", "d")?.length]).toEqual([null, 2 ** 20]);
  },
);
