/** A subscriber that is away for a while, and resumes. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { ordersIn, startNode, subscribe, writeOrders } from "./lightcone.mjs";
import { promise } from "./promise.mjs";

const keys = { module: "kv", table: "keys" };

const add = (node, name) => node.call("POST", "call/counter/add", { name });

const changesOf = (commits) => commits.flatMap(({ changes }) => changes);

const untilValue = (subscription, value) =>
  subscription.until(() => JSON.stringify(subscription.commits.at(-1) ?? null).includes(`"${value}"`));

promise(
  {
    page: "http-api.md",
    says: "sends each change that was committed after position 12 of the node's log, once and in order",
  },
  async (context) => {
    const before = await startNode(context);
    const first = await subscribe(context, before.url, { module: "counter", after: 0 });
    await add(before, "seen");
    const { position } = await first.until(() => first.commits[0]);
    await first.close();
    await add(before, "before the kill");
    await before.end("SIGKILL");

    const after = await startNode(context, before.folder);
    await add(after, "after the kill");
    const resumed = await subscribe(context, after.url, {
      module: "counter",
      after: position,
      log: first.first.log,
    });
    assert.deepEqual([resumed.first.kind, resumed.first.after], ["subscribed", position]);
    await add(after, "live");
    await resumed.until(() => changesOf(resumed.commits).at(-1)?.key === "live");
    assert.deepEqual(
      changesOf(resumed.commits).map(({ key }) => key),
      ["before the kill", "after the kill", "live"],
    );

    const stranger = await subscribe(context, after.url, {
      module: "counter",
      after: position,
      log: "another",
    });
    assert.deepEqual([stranger.first.kind, stranger.first.code], ["error", "another_log"]);
  },
);

// A row with many idempotency keys is stored as a delta, which must not show.
promise({ page: "http-api.md", says: "To resume, send your last position as `after`" }, async (context) => {
  const node = await startNode(context);
  const before = await subscribe(context, node.url, { ...keys, after: 0 });
  await writeOrders(node, 1, 37);
  await untilValue(before, "v37");
  await before.close();

  await writeOrders(node, 38, 40);
  const { position } = before.commits.at(-1);
  const resumed = await subscribe(context, node.url, { ...keys, after: position, log: before.first.log });
  await untilValue(resumed, "v40");
  assert.deepEqual(
    changesOf(resumed.commits).map(({ row }) => ordersIn(row)),
    [38, 39, 40],
  );
});

// Deletes hardly grow the log, so they bring about no snapshot that would let the node drop their records.
promise(
  { page: "recovery.md", says: "the value `needed` keeps the log since the older one" },
  async (context) => {
    const node = await startNode(context);
    const names = Array.from({ length: 200 }, (_, number) => `key-${number}`);
    for (const name of names) await node.call("PUT", `data/${name}`, { value: "x".repeat(60_000) });
    const before = await subscribe(context, node.url, keys);
    await node.call("PUT", "data/mark", { value: "the subscriber leaves" });
    await untilValue(before, "the subscriber leaves");
    await before.close();

    for (const name of names) await node.call("DELETE", `data/${name}`);
    // A node gives disk space back a few seconds after deletes. If it is slower, this test only shows less.
    await sleep(10_000);
    await node.call("PUT", "data/mark", { value: "the end" });
    const { position } = before.commits.at(-1);
    const resumed = await subscribe(context, node.url, { ...keys, after: position, log: before.first.log });
    await untilValue(resumed, "the end");
    assert.deepEqual(
      changesOf(resumed.commits).map(({ key }) => key),
      [...names, "mark"],
    );
  },
);
