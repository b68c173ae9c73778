/** A real node whose data is large for its heap. */
import { expect, it, onTestFinished } from "vitest";
import { disposable } from "../../../../main/files/with-file.ts";
import { openNodeDatabaseForReading } from "../../../../main/storage/node-database.ts";
import { TestCluster } from "../cluster.ts";
import { withHeap } from "./filling.ts";

it("names the heap that its data needs, starts if it can, and needs little once the data is deleted", async () => {
  const cluster = new TestCluster();
  onTestFinished(() => cluster.end());
  const keys = Array.from({ length: 40 }, (_, n) => `k${n}`);
  const first = await cluster.start("a", withHeap(256));
  for (const key of keys) expect((await first.put(key, "x".repeat(1_000_000))).status).toBe(200);
  await first.signal("SIGKILL");

  const refused = cluster.spawn("a", first.port, withHeap(44));
  expect(await refused.exit).toEqual({ code: 1, signal: null });
  expect(refused.stderr).toContain("does not fit the heap of 44 MiB: start the node with a heap of 128 MiB");

  const tight = await cluster.restart(first, withHeap(72));
  await tight.signal("SIGKILL");
  expect(tight.stderr).toContain("may not fit the heap of 72 MiB");

  const node = await cluster.restart(first, withHeap(128));
  expect((await node.put("more", "x")).status).toBe(200);
  await Promise.all(keys.map((key) => node.request("DELETE", `/api/v1/data/${key}`)));
  const loggedBytes = () => {
    using database = disposable(openNodeDatabaseForReading(node.dataDir)!);
    return database.prepare("SELECT sum(payload) FROM dbstat WHERE name = 'transaction_log'").pluck().get();
  };
  // The deletes stay for subscribers, and so does the last large value before them.
  await expect.poll(loggedBytes, { timeout: 60_000 }).toBeLessThan(1_100_000);
  await node.signal("SIGKILL");
  expect((await (await cluster.restart(first, withHeap(44))).get("more")).status).toBe(200);
});
