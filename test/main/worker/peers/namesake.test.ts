/** Two processes with the name of one node: one of them ends, and both say so. */
import { cpSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { skipped } from "../../../skipped.ts";
import { eventually, freePort, TestCluster, type TestNode } from "../cluster.ts";

const isWindows = skipped(process.platform === "win32", "Windows has no such signals");

let cluster: TestCluster;
let seed: TestNode;
let first: TestNode;
beforeEach(async () => {
  cluster = new TestCluster();
  [seed, first] = (await cluster.startMany(2)) as [TestNode, TestNode];
});
afterEach(() => cluster.end());

/** Another process called node-2. */
const second = async (dataDir: string, flags = [`--seed-node=${seed.address}`]) =>
  cluster.spawn("node-2", await freePort(), { flags }, join(cluster.root, dataDir));

const addressOfNode2 = async () => {
  const { body } = await seed.request("GET", "/gossip/members");
  return (body["cluster_members"] as Record<string, { address: string }>)["node-2"]?.address;
};

async function expectToEnd(node: TestNode, winner: TestNode): Promise<void> {
  expect(await node.exit).toEqual({ code: 1, signal: null });
  expect(node.stderr).toContain(`Another process runs as node-2 at ${winner.address}, so this one ends`);
  await eventually("the other one to say so too", () => winner.stderr.includes("calls itself node-2"));
  await eventually(
    "the cluster to know the one that is left",
    async () => (await addressOfNode2()) === winner.address && (await seed.beliefs())["node-2"] === "alive",
  );
  expect((await winner.put("k", "after")).status).toBe(200);
}

it("a start command that was copied, and the name in it forgotten", async () => {
  await expectToEnd(await second("another"), first);
});

it("the same, with the first one as its seed", async () => {
  await expectToEnd(await second("another", [`--seed-node=${first.address}`]), first);
});

it.skipIf(isWindows)("a data directory that was copied: it is refused before it serves", async () => {
  first.process.kill("SIGSTOP");
  cpSync(first.dataDir, join(cluster.root, "copy"), { recursive: true });
  first.process.kill("SIGCONT");
  const copy = await second("copy");
  await expectToEnd(copy, first);
  expect(copy.stdout).toBe("");
});

it("a copy that was started while the original was down: the original is refused when it comes back", async () => {
  await first.signal("SIGKILL");
  cpSync(first.dataDir, join(cluster.root, "copy"), { recursive: true });
  const copy = await (await second("copy")).ready();
  await eventually("the copy to be in", async () => (await addressOfNode2()) === copy.address);
  await expectToEnd(cluster.spawn("node-2", first.port, {}, first.dataDir), copy);
});

it.skipIf(isWindows)(
  "a process that was stopped does not hold its name, and ends when it goes on",
  async () => {
    first.process.kill("SIGSTOP");
    const other = await (await second("another")).ready();
    await eventually("the second to be in", async () => (await addressOfNode2()) === other.address);
    first.process.kill("SIGCONT");
    await expectToEnd(first, other);
  },
);

it("a node that was killed comes back at another address", async () => {
  await first.signal("SIGKILL");
  const again = await (await second("node-2")).ready();
  await eventually(
    "the cluster to know its new address",
    async () => (await addressOfNode2()) === again.address,
  );
  expect((await again.put("k", "after")).status).toBe(200);
});
