/** What a node says fills it. A real core makes the rows. */
import { expect, it } from "vitest";
import { fullNodes, nearlyFullNodes } from "../../../../../main/kinds/store/cli/cluster/room.ts";
import { DataLimit } from "../../../../../main/kinds/store/worker/data-limit.ts";
import { asKey } from "../../../../../shared/ids.ts";
import { mutationOf } from "../../../../../shared/kinds/store/replica/durable.ts";
import type { Row } from "../../../../../shared/node/tables/types.ts";
import { Cluster } from "../../../../shared/kinds/store/replica/cluster.ts";

function filledBy(op: "put" | "delete", absent?: string): DataLimit {
  const cluster = new Cluster();
  cluster.startAll(3);
  if (absent !== undefined) cluster.kill(absent);
  for (let key = 0; key < 10; key++)
    cluster.ask("node-1", { op, key: asKey(`k${key}`), value: "x".repeat(5_000) });
  const replica = cluster.replica("node-1");
  const limit = new DataLimit(10_000, replica, { mutation: () => undefined }, () => {});
  limit.add(
    [...replica.keys].map(([key, row]) => ({ module: "kv", table: "keys", key, row: row as unknown as Row })),
  );
  limit.add(replica.allHints().map((hint) => mutationOf({ kind: "hint", hint })));
  return limit;
}

it("a node without a live key is not told to delete data", () => {
  const { contents, advice } = filledBy("delete").check()!;
  expect(contents).toBe("It holds 12 kB of tombstones, and its limit is 10 kB.");
  expect(advice).toMatch(/^Tombstones are purged after 24 h .* tombstoneLifetime/);
  expect(advice).not.toContain("Delete");
});

it("hints are named with the node that they wait for", () => {
  const { use, advice } = filledBy("put", "node-3");
  expect(use.parts.live + use.parts.hints).toBe(use.bytes);
  expect(advice).toContain("The hints are for node-3, and expire after 3 h.");
});

it("the ages of tombstones take no room from the data", () => {
  const limit = filledBy("delete");
  const { bytes } = limit;
  limit.add([mutationOf({ kind: "ages", ages: [[1, 60_000]] })]);
  expect(limit.bytes).toBe(bytes);
});

it("the core is told only what is new", () => {
  const limit = filledBy("put");
  expect(limit.check()).toMatchObject({ level: "no-keys", advice: expect.stringMatching(/^Delete data/) });
  expect(limit.check()).toBeNull();
});

it.each([
  [79, 0, 0],
  [80, 1, 0],
  [99, 1, 0],
  [100, 0, 1],
])("at %i percent, status has %i warnings and %i problems", (bytes, warnings, problems) => {
  const parts = { live: bytes, tombstones: 0, hints: 0, awaiting_cleanup: 0, metadata: 0 };
  const members = [{ node_id: "a", memory: { bytes, limit_bytes: 100, parts }, keys_awaiting_cleanup: 0 }];
  expect([nearlyFullNodes(members).length, fullNodes(members).length]).toEqual([warnings, problems]);
});
