/** A program that reads the log of a node, and one of its own. */
import assert from "node:assert/strict";
import { openLog, readLog, replay, validate } from "lightcone/log";
import { newFolder, ordersIn, startNode, writeOrders } from "./lightcone.mjs";
import { promise } from "./promise.mjs";

promise({ page: "library.md", says: "each `Mutation` replaces or deletes one `Row` of JSON" }, async () => {
  const folder = newFolder();
  const log = openLog(folder);
  log.append([{ module: "shop", table: "orders", key: "1", row: { item: "tea" } }]);
  log.append([{ module: "shop", table: "orders", key: "1", row: undefined }]);
  log.close();

  const read = (await readLog(folder)).map(({ position, mutations: [{ key, row }] }) => [position, key, row]);
  assert.deepEqual(read, [
    [1, "1", { item: "tea" }],
    [2, "1", undefined],
  ]);
  assert.equal((await validate(folder)).verdict, "sound");
});

// A row with many idempotency keys is stored as a delta, which must not show in the module's version.
promise(
  { page: "library.md", says: "the tables of one module after these transactions" },
  async (context) => {
    const node = await startNode(context);
    await writeOrders(node, 1, 40);
    await node.end("SIGKILL");

    const kv = { name: "kv", version: 1, tables: ["keys"], reducers: {}, queries: {}, migrations: [] };
    const row = replay(await readLog(node.folder), kv).get("keys", "cart");
    assert.deepEqual(
      row.versions.map(({ value }) => value),
      ["v40"],
    );
    assert.equal(ordersIn(row), 40);
  },
);

// After snapshots, the log no longer has the row on which its first delta is based.
promise(
  { page: "library.md", says: "all transactions of such a folder or of a node's data directory" },
  async (context) => {
    const node = await startNode(context);
    await writeOrders(node, 1, 40);
    for (const from of [41, 44, 47]) {
      await node.call("POST", "snapshot", {});
      await writeOrders(node, from, from + 2);
    }
    await node.end("SIGKILL");

    const rows = (await readLog(node.folder))
      .flatMap(({ mutations }) => mutations)
      .filter(({ key }) => key === "cart");
    const lastRows = rows.slice(-3).map(({ row }) => [row.versions[0].value, ordersIn(row)]);
    assert.deepEqual(lastRows, [
      ["v47", 47],
      ["v48", 48],
      ["v49", 49],
    ]);
  },
);
