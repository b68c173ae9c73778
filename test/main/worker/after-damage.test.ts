/** What a node and its commands say after damage. Each step that a message names is taken from it, and run. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { inProcess } from "../../command/in-process.ts";
import { clusterCommand } from "../kinds/store/cli/cluster-command.ts";
import { takeUpLog } from "../storage/database-pages.ts";
import { eventually, patient, TestCluster, type TestNode } from "./cluster.ts";

let cluster: TestCluster;
beforeEach(() => void (cluster = new TestCluster()));
afterEach(() => cluster.end());

const single = ["--n=1", "--r=1", "--w=1", patient];
const keys = Array.from({ length: 20 }, (_, index) => `k${index}`);
const fill = (node: TestNode) => Promise.all(keys.map((key) => node.put(key, key)));
const missing = async (node: TestNode) =>
  (await Promise.all(keys.map((key) => node.get(key)))).filter(({ status }) => status !== 200).length;

async function resynced(node: TestNode): Promise<Record<string, unknown>> {
  await node.untilReady();
  return (await node.request("GET", "/api/v1/status")).body["start"] as Record<string, unknown>;
}

async function wipeDatabase(node: TestNode): Promise<void> {
  await node.signal("SIGKILL");
  takeUpLog(node.dataDir);
  const path = join(node.dataDir, "node.db");
  writeFileSync(path, readFileSync(path).fill(0));
}

it("a node that can read nothing and has no replica is not healthy, until the steps that it names are taken", async () => {
  const [first, second] = (await cluster.startMany(2, { flags: single })) as [TestNode, TestNode];
  const settings = { flags: [...single, `--seed-node=${first.address}`] };
  await second.untilReady();
  await fill(first);
  await second.signal("SIGKILL");
  const backup = join(cluster.root, "backup.snapshot");
  expect(inProcess(["snapshot", second.dataDir, "--out", backup]).status).toBe(0);
  await wipeDatabase(second);

  const empty = await cluster.restart(second, settings);
  const start = await resynced(empty);
  const message = start["message"] as string;
  expect(start).toMatchObject({ lost_all: true, may_lack_writes: true });
  expect(await missing(first)).toBeGreaterThan(0);
  expect(empty.said).toContain(message);
  expect(empty.said).not.toMatch(/its (own )?intact rows/);
  const { code, stdout } = await clusterCommand(first, "status");
  expect([code, stdout.split(message).length - 1, stdout.includes("healthy")]).toEqual([1, 1, false]);

  await empty.signal("SIGKILL");
  const accepted = await cluster.restart(empty, settings);
  expect((await clusterCommand(first, "status", "--wait=1m")).code).toBe(0);

  await accepted.signal("SIGKILL");
  const named: Record<string, string> = { SNAPSHOT: backup, "DATA-DIR": empty.dataDir };
  const words = /"lightcone (.+?)"/.exec(message)![1]!.split(" ");
  expect(inProcess(words.map((word) => named[word] ?? word)).status).toBe(0);
  const restored = await cluster.restart(accepted, settings);
  expect(await resynced(restored)).toMatchObject({
    refill: true,
    resynced: true,
    message: expect.stringContaining("which called for a new actor name and a resync. The resync is over."),
  });
  expect(await missing(first)).toBe(0);
  expect((await clusterCommand(first, "status", "--wait=1m")).code).toBe(0);
});

it("a single node that can read nothing refuses, and starts with the flag that it names", async () => {
  const node = await cluster.start("node-1", { flags: single });
  await fill(node);
  await wipeDatabase(node);
  const refused = cluster.spawn(node.id, node.port, { flags: single });
  expect((await refused.exit).code).toBe(1);
  expect(inProcess([/"lightcone (\w+) <data-dir>"/.exec(refused.lastWords)![1]!, node.dataDir]).status).toBe(
    1,
  );
  const flag = refused.lastWords.match(/--recovery=\w+/g)!.at(-1)!;
  expect(await resynced(await cluster.restart(node, { flags: [...single, flag] }))).toMatchObject({
    lost_all: true,
  });
});

it("a node that can read nothing is healthy when its replicas have resynced it, even without a seed", async () => {
  const flags = ["--n=2", "--r=1", "--w=2", patient];
  const [first, second] = (await cluster.startMany(2, { flags })) as [TestNode, TestNode];
  await second.untilReady();
  await fill(first);
  await wipeDatabase(first);
  const back = await cluster.restart(first, { flags: [...flags, "--recovery=salvage"] });
  await eventually(
    "the resync",
    async () => (await back.request("GET", "/api/v1/status")).body["keys"] === keys.length,
  );
  expect((await clusterCommand(second, "status", "--wait=1m")).code).toBe(0);
  expect(await resynced(back)).not.toHaveProperty("lost_all");
});
