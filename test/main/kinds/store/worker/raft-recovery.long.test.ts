/** The recovery of a lost majority over HTTP, on real processes. */
import { afterAll, expect, it } from "vitest";
import { eventually, TestCluster, type TestNode } from "../../../worker/cluster.ts";

const cluster = new TestCluster();
const flags = ["--request-timeout=2000", `--replication=${JSON.stringify({ consistency: "strong" })}`];
afterAll(() => cluster.end());

const recover = (node: TestNode, body: unknown) => node.request("POST", "/api/v1/raft/recover", body);

it("says what it would do, does that when it is told to, and gives no version twice", async () => {
  const [first, second, third] = (await cluster.startMany(3, { flags })) as [TestNode, TestNode, TestNode];
  await eventually("a strong write", async () => (await third.put("k", "kept")).status === 200);
  await third.signal("SIGKILL");
  await eventually("a write without node-3", async () => (await first.put("k", "lost")).status === 200);
  const { version } = (await first.get("k")).body;
  await Promise.all([first.signal("SIGKILL"), second.signal("SIGKILL")]);
  let last = await cluster.restart(third, { flags });

  const plan = expect.stringMatching(/replica on node-3 .* no response from node-1 and node-2/);
  expect(await recover(last, {})).toMatchObject({ status: 400, body: { error: { message: plan } } });
  expect((await last.get("k")).status).toBe(503);
  expect(await recover(last, { accept_data_loss: true })).toMatchObject({
    status: 200,
    body: { generation: 2, recovery: plan },
  });

  await last.signal("SIGKILL");
  last = await cluster.restart(last, { flags });
  expect((await last.get("k")).body["value"]).toBe("kept");
  expect((await last.put("k", "new")).body["version"]).toBeGreaterThan((version as number) + 1_000);
});
