/** Slow clients against a real node with its real time limits and a small heap. */
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, expect, it } from "vitest";
import { TestCluster, type TestNode } from "../cluster.ts";
import { health, http, Wire } from "../peers/wire.ts";

let cluster: TestCluster;
let node: TestNode;
beforeAll(async () => {
  cluster = new TestCluster();
  const env = { NODE_OPTIONS: "--max-old-space-size=256" };
  node = await cluster.start("node-1", { flags: ["--n=1", "--r=1", "--w=1"], env });
});
afterAll(() => cluster.end());

const put = (key: string, value: string) => http("PUT", `/api/v1/data/${key}`, JSON.stringify({ value }));

it.concurrent.each([100, 100_000])(
  "a write of %i bytes that stalls gets 408, and is not stored",
  async (bytes) => {
    const request = put(`slow-${bytes}`, "x".repeat(bytes));
    const wire = new Wire(node.port).send(request.slice(0, -50));
    expect((await wire.ended()).statuses).toEqual([408]);
    wire.send(request.slice(-50));
    await sleep(3_000);
    expect((await node.get(`slow-${bytes}`)).status).toBe(404);
  },
);

it.concurrent("a request that begins just before the end of the keep-alive time is answered", async () => {
  const request = put("late", "v");
  const wire = await new Wire(node.port).send(request).answered(1);
  await sleep(58_000);
  wire.send(request.slice(0, -5));
  await sleep(4_000);
  expect((await wire.send(request.slice(-5)).answered(2)).statuses).toEqual([200, 200]);
});

it("200 clients that each ask for 200 large answers and read none do not end the node", async () => {
  await node.put("large", "x".repeat(2 ** 20));
  for (let count = 0; count < 200; count++) {
    const wire = new Wire(node.port);
    wire.socket.pause();
    wire.send((count % 2 === 0 ? health : "") + http("GET", "/api/v1/data/large").repeat(200));
    expect((await node.request("GET", "/api/v1/health")).status).toBe(200);
  }
  expect((await node.get("large")).status).toBe(200);
});
