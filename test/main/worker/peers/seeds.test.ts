/** A node that is told to join where no node answers says so. */
import { once } from "node:events";
import { createServer } from "node:http";
import { afterEach, beforeEach, expect, it } from "vitest";
import { Seeds } from "../../../../main/worker/peers/seeds.ts";
import { eventually, freePort, TestCluster } from "../cluster.ts";

let cluster: TestCluster;
beforeEach(() => void (cluster = new TestCluster()));
afterEach(() => cluster.end());

it("where nobody listens, or no node does, it says so, keeps trying, names it to who writes, and tells when it is over", async () => {
  const port = await freePort();
  const other = createServer((_, response) => response.end("hello")).listen(0, "127.0.0.1");
  await once(other, "listening");
  const place = `127.0.0.1:${(other.address() as { port: number }).port}`;
  const node = await cluster.start("node-2", {
    flags: [`--seed-node=localhost:${port}`, `--seed-node=${place}`, "--request-timeout=100"],
  });
  await eventually("the sentence", () =>
    node.stderr.includes(
      `No node responds at localhost:${port} (nothing listens there): node-2 keeps trying. Check the address, and that a node runs there.`,
    ),
  );
  await eventually("the other sentence", () =>
    node.stderr.includes(`No node responds at ${place} (what answers there is not a Lightcone node)`),
  );
  other.close();
  other.closeAllConnections();
  const { status, body } = await node.put("k", "v");
  expect(status).toBe(503);
  expect(JSON.stringify(body)).toContain(
    `node-2 is trying to join through localhost:${port} and ${place}, where no node responds`,
  );
  await cluster.spawn("node-1", port).ready();
  await eventually("the good news", () => node.stderr.includes(`A node responds at localhost:${port} now.`));
  await eventually("the join", async () => (await node.beliefs())["node-1"] === "alive");
});

it("seeds under another name, its own among them, count as answered for a new cluster and its Raft groups", async () => {
  const ports = [await freePort(), await freePort()];
  const flags = [...ports.map((port) => `--seed-node=localhost:${port}`), "--existing-cluster"];
  const nodes = await Promise.all(
    ports.map((port, i) => cluster.spawn(`node-${i + 1}`, port, { flags }).ready()),
  );
  await eventually(
    "a strong write",
    async () => (await nodes[1]!.put("k", "v", undefined, "?consistency=strong")).status === 200,
  );
});

it("says each thing once, after a moment, and nothing of other addresses", () => {
  const told: string[] = [];
  const seeds = new Seeds("node-2", ["a:1"], (sentence) => told.push(sentence));
  for (const now of [0, 1_000, 6_000, 7_000]) {
    seeds.failed("a:1", "nothing listens there", now);
    seeds.failed("b:1", "nothing listens there", now);
  }
  expect(told).toHaveLength(1);
  seeds.answered("a:1");
  seeds.answered("a:1");
  expect(told).toHaveLength(2);
  expect(seeds.trouble).toBe("");
});

it("a seed that refuses the node is not called silent", async () => {
  const seed = await cluster.start("node-1", { flags: ["--cluster=other"] });
  const node = await cluster.start("node-2", {
    flags: [`--seed-node=localhost:${seed.port}`, "--request-timeout=100"],
  });
  await eventually("the refusal", async () =>
    JSON.stringify((await node.put("k", "v")).body).includes("but the connection is refused"),
  );
  await eventually("the advice", () =>
    node.stderr.includes(`node-2 is refused a connection with its seed localhost:${seed.port}.`),
  );
  expect(node.stderr).not.toContain("Start the missing nodes");
  await seed.signal("SIGKILL");
  await eventually("the other advice", () => node.stderr.includes("Start the missing nodes"));
  const told: string[] = [];
  const seeds = new Seeds("node-2", ["a:1"], (sentence) => told.push(sentence));
  for (const now of [0, 6_000]) seeds.failed("a:1", "its secret differs", now, true);
  expect(told).toEqual([]);
  expect(seeds.trouble).not.toContain("no node responds");
  for (const now of [7_000, 13_000]) seeds.failed("a:1", "nothing listens there", now);
  expect(told).toHaveLength(1);
});
