/** Real nodes with a key that has so many marks that they are logged and sent as deltas. */
import { afterEach, beforeEach, expect, it, onTestFinished } from "vitest";
import { eventually, patient, TestCluster, type TestNode } from "../../../worker/cluster.ts";
import { Subscriber } from "./subscriber.ts";

let cluster: TestCluster;
beforeEach(() => void (cluster = new TestCluster()));
afterEach(() => cluster.end());

const single = { flags: ["--n=1", "--r=1", "--w=1"] };

/** Sends the requests with these numbers to the nodes in turn. Returns how many were recognised as retries. */
async function put(nodes: readonly TestNode[], first: number, last: number): Promise<number> {
  await Promise.all(nodes.map((node) => node.untilReady()));
  let repeated = 0;
  for (let n = first; n <= last; n++) {
    const headers = { "Idempotency-Key": `request-${n}` };
    const { status, body } = await nodes[n % nodes.length]!.request(
      "PUT",
      "/api/v1/data/k?w=all",
      { value: `v${n}` },
      headers,
    );
    expect(status).toBe(200);
    if (body["repeated"] === true) repeated += 1;
  }
  return repeated;
}

it("retries are recognised after a kill, from deltas and from a snapshot", async () => {
  let node = await cluster.start("node-1", single);
  await put([node], 1, 40);
  await node.signal("SIGKILL");
  node = await cluster.restart(node, single);
  expect(await put([node], 1, 42)).toBe(40);
  await node.request("POST", "/api/v1/snapshot");
  await node.signal("SIGKILL");
  expect(await put([await cluster.restart(node, single)], 1, 42)).toBe(42);
});

it("every replica gets all marks", async () => {
  const nodes = await cluster.startMany(3, { flags: [patient, "--request-timeout=20s"] });
  await put(nodes, 1, 45);
  for (const node of nodes) {
    const { body } = await node.request("GET", "/api/v1/tables/kv/keys");
    expect(body).toHaveProperty("rows.0.row.marks.length", 45);
    expect(body).not.toHaveProperty("rows.0.row.slot");
  }
});

it("subscribers get all marks, from the beginning of the log and from now", async () => {
  const node = await cluster.start("node-1", single);
  await put([node], 1, 40);
  const [all, live] = ["0", "now"].map(
    (after) => new Subscriber(node.address, `?module=kv&table=keys&after=${after}`),
  );
  onTestFinished(async () => void (await Promise.all([all!.end(), live!.end()])));
  await live!.until("subscribed");
  await put([node], 41, 41);
  await eventually("the commits", () => all!.commits.length === 41 && live!.commits.length === 1);
  expect(all!.commits[39]).toHaveProperty("changes.0.row.marks.length", 40);
  expect(live!.commits[0]).toHaveProperty("changes.0.row.marks.length", 41);
});
