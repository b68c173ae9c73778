import { spawnSync } from "node:child_process";
import { expect, it, onTestFinished } from "vitest";
import { cliEntry } from "../../../../entries.ts";
import { patient, TestCluster, type TestNode } from "../../../worker/cluster.ts";

it("a decommission that nobody can take over fails, and the node serves again with its keys", async () => {
  const cluster = new TestCluster();
  onTestFinished(() => cluster.end());
  const flags = ["--n=1", "--r=1", "--w=1", "--request-timeout=2s", patient];
  const [one, two] = (await cluster.startMany(2, { flags })) as [TestNode, TestNode];
  const keys = Array.from({ length: 20 }, (_, index) => `key-${index}`);
  await Promise.all([one.untilReady(), two.untilReady()]);
  await Promise.all(keys.map((key) => one.put(key, key)));
  await one.signal("SIGKILL");

  const args = [cliEntry, "cluster", "decommission", "--force", `--url=${two.address}`];
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  expect(stderr).toMatch(/keys are still to be handed over, and it waits for node-1\.\n/);
  expect(stderr).toMatch(
    /The decommission of node-2 has failed, because the other nodes have not taken over/,
  );
  expect(status).toBe(1);
  await cluster.restart(one, { flags });
  await two.untilReady();
  expect(await Promise.all(keys.map(async (key) => (await two.get(key)).body["value"]))).toEqual(keys);
});
