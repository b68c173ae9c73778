/** What operators do with real nodes, where it takes many seconds. */
import { createHash } from "node:crypto";
import { rmSync } from "node:fs";
import { afterEach, beforeEach, expect, it, onTestFinished } from "vitest";
import { eventually, freePort, patient, TestCluster, type TestNode } from "../cluster.ts";
import { SilentProxy } from "../peers/silent-proxy.ts";

let cluster: TestCluster;
beforeEach(() => void (cluster = new TestCluster()));
afterEach(() => cluster.end());

const strong = "?consistency=strong";

it("disks with 20 MB of strong keys are replaced one by one, each when the one before is ready", async () => {
  const nodes = await cluster.startMany(3, { flags: ["--preset=lan"] });
  const flags = [
    "--preset=lan",
    "--existing-cluster",
    ...nodes.map(({ address }) => `--seed-node=${address}`),
  ];
  const value = createHash("shake256", { outputLength: 375_000 }).digest("base64");
  const keys = Array.from({ length: 40 }, (_, index) => `key-${index}`);
  for (const key of keys)
    await eventually(key, async () => (await nodes[0]!.put(key, value, undefined, strong)).status === 200);
  expect((await nodes[0]!.put("eventual", "v")).status).toBe(200);
  for (const [index, node] of [...nodes.entries()].toReversed()) {
    await node.leave();
    rmSync(node.dataDir, { recursive: true });
    nodes[index] = await cluster.restart(node, { flags });
    await nodes[index].untilReady();
  }
  for (const key of keys) expect((await nodes[1]!.get(key, strong)).body["value"] === value, key).toBe(true);
  expect((await nodes[1]!.get("eventual")).body["value"]).toBe("v");
  await nodes[2]!.signal("SIGKILL");
  await eventually("the verdict", async () => (await nodes[0]!.beliefs())["node-3"] === "dead");
  await nodes[0]!.leave();
  expect(nodes[0]!.stderr).toContain(
    "Raft group 0 cannot reach a quorum without the vote of node-1. Keep its data folder",
  );
});

it("a wrong --advertise is reported by the node and by its seed, and the node is not ready", async () => {
  const seed = await cluster.start("a", { flags: ["--preset=lan"] });
  const wrong = `127.0.0.1:${await freePort()}`;
  const node = await cluster.start("d", {
    flags: ["--preset=lan", `--seed-node=${seed.address}`, `--advertise=${wrong}`],
  });
  await eventually("the node's line", () =>
    node.stderr.includes(`The node at ${seed.address} responds, but no message arrives at ${wrong}`),
  );
  await eventually("the seed's line", () =>
    seed.stderr.includes(`d reaches a, but cannot be reached at ${wrong} (nothing listens there)`),
  );
  expect((await node.request("GET", "/readyz")).status).toBe(503);
});

it("a connection that swallows everything is dialled again, although its peer has neither died nor restarted", async () => {
  const proxy = await SilentProxy.to(await freePort());
  onTestFinished(() => proxy.close());
  const one: TestNode = await cluster.start("node-1", { flags: [patient] });
  const flags = [patient, `--seed-node=${one.address}`, `--advertise=${proxy.address}`];
  const two = await cluster.spawn("node-2", proxy.target, { flags }).ready();
  await two.untilReady();
  proxy.vanish();
  await eventually("the connection to be dropped", () => proxy.stale === 0);
  await eventually("a write", async () => (await one.put("k", "v")).status === 200);
});
