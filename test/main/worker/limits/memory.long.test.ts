/** The estimate of memory holds: whatever fills a small heap, no node dies, and each starts again on its data. */
import { afterEach, beforeEach, expect, it } from "vitest";
import { eventually, freePort, patient, TestCluster } from "../cluster.ts";
import { alone, fill, metric, withHeap } from "./filling.ts";

let cluster: TestCluster;
beforeEach(() => void (cluster = new TestCluster()));
afterEach(() => cluster.end());

const strong = "?consistency=strong";

it.each([
  { what: "values of 100 KB", heap: 128, value: "x".repeat(100_000) },
  { what: "values that waste a third of each page", heap: 128, value: "x".repeat(88_000) },
  { what: "two bytes for each letter", heap: 128, value: `€${"x".repeat(500_000)}` },
  { what: "tiny values", heap: 64, value: "x", clients: 32 },
  { what: "strong values of 100 KB", heap: 128, value: "x".repeat(100_000), query: strong },
  { what: "tiny strong values", heap: 64, value: "x", query: strong, clients: 32 },
])("a node survives $what", async ({ heap, value, query = "", clients = 2 }) => {
  const first = await cluster.start("a", withHeap(heap));
  const written = await fill(first, value, query, clients);
  await first.signal("SIGKILL");
  const node = await cluster.restart(first, withHeap(heap, alone));
  expect((await node.request("POST", "/api/v1/snapshot")).status).toBe(200);
  expect((await node.get(written.at(-1)!, query)).body["value"]).toBe(value);
  const deleting = written.slice(0, 400);
  for (const key of deleting)
    expect((await node.request("DELETE", `/api/v1/data/${key}${query}`)).status).toBe(200);
  if (value.length > 1) expect((await node.put("more", value, undefined, query)).status).toBe(200);
});

it.each(["", strong])("a node with a small heap survives the copies of larger ones%s", async (query) => {
  const seed = await freePort();
  const flags = [patient, `--seed-node=127.0.0.1:${seed}`];
  const large = await cluster.spawn("a", seed, { flags }).ready();
  const others = [await cluster.start("b", { flags }), await cluster.start("c", withHeap(64, flags))];
  const small = others[1]!;
  await cluster.allAlive([large, ...others]);
  if (query === strong) {
    await large.put("first", "x", undefined, query);
    const transfer = () => large.request("POST", "/api/v1/raft/transfer", { to: "a" });
    await eventually("a to lead", async () => (await transfer()).status === 200);
  }
  for (let key = 0; key < 200; key++)
    expect((await large.put(`k${key}`, "x".repeat(500_000), undefined, query)).status).toBe(200);
  expect(small.stderr).toContain("writes replicated from other nodes are dropped");
  expect(await metric(small, "data_bytes")).toBeLessThan(1.5 * (await metric(small, "data_limit_bytes")));

  await small.signal("SIGKILL");
  const larger = await cluster.restart(small, { flags });
  await eventually(
    "the node to catch up",
    async () => (await metric(larger, "data_bytes")) > 200 * 500_000,
    120_000,
  );
});
