import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, expect, it } from "vitest";
import type { RestoreProgress } from "../../../../../../shared/contract/snapshots.ts";
import { eventually, patient, TestCluster, type TestNode } from "../../../../worker/cluster.ts";

const cluster = new TestCluster();
afterAll(() => cluster.end());

it("a restore goes on when its group has lost the quorum for longer than a request waits", async () => {
  const flags = [patient, "--request-timeout=2s", '--replication={"consistency":"strong"}'];
  const [node, other] = (await cluster.startMany(2, { flags })) as [TestNode, TestNode];
  const keys = Array.from({ length: 60 }, (_, index) => `key-${index}`);
  const value = "x".repeat(150_000);
  for (const key of keys) expect(await node.put(key, value), key).toMatchObject({ status: 200 });
  await node.request("POST", "/api/v1/cluster-snapshots");
  for (const key of keys) await node.put(key, "later");

  const path = "/api/v1/cluster-snapshots/restore";
  const progress = async () => (await node.request("GET", path)).body["restore"] as RestoreProgress;
  await node.request("POST", `${path}?id=1&wait=false`);
  while (["verifying", "comparing"].includes((await progress()).phase));
  other.process.kill("SIGSTOP");
  await sleep(3_000);
  const meanwhile = await progress();
  other.process.kill("SIGCONT");
  expect(meanwhile).toMatchObject({ phase: "writing" });
  await eventually("the restore to end", async () => (await progress()).phase !== "writing");
  expect(await progress()).toMatchObject({ phase: "done", written: keys.length });
  expect((await other.get(keys.at(-1)!)).body["value"]).toBe(value);
});
