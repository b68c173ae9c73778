/** Node-local tables on real processes: retries, cluster snapshots, and the removal of their node. */
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { inProcess } from "../../../../command/in-process.ts";
import { type Answer, eventually, patient, TestCluster, type TestNode } from "../../../worker/cluster.ts";

const flags = [patient, "--n=1", "--r=1", "--w=1"];
/** Release 0.10.7 collected it from a node-1 with the keys `plain` and `lock`, and a local and a replicated account. */
const formatOne = join(import.meta.dirname, "snapshots", "old", "format-1");

function newCluster(): TestCluster {
  const cluster = new TestCluster();
  onTestFinished(() => cluster.end());
  return cluster;
}

const call = (node: TestNode, path: string, args: object, key?: string): Promise<Answer> =>
  node.request("POST", `/api/v1/call/${path}`, args, key === undefined ? {} : { "Idempotency-Key": key });

async function accounts(node: TestNode, query = ""): Promise<Record<string, number>> {
  const { body } = await node.request("GET", `/api/v1/tables/bank/accounts${query}`);
  const rows = body["rows"] as { key: string; row: { balance: number } }[];
  return Object.fromEntries(rows.map(({ key, row }) => [key, row.balance]));
}

function lightcone({ address }: TestNode, ...words: string[]): string {
  const { status, stdout, stderr } = inProcess([...words, `--url=${address}`]);
  return `${status} ${stdout}${stderr}`;
}

const restore = (node: TestNode, ...words: string[]) =>
  lightcone(node, "cluster-snapshot", "restore", ...words);

it("a retry is applied once, also after a crash, and a snapshot of format 1 leaves the rows alone", async () => {
  const cluster = newCluster();
  let node = await cluster.start("node-1", { flags });
  await node.untilReady();
  await call(node, "bank/open", { account: "ann", balance: 100 });
  await call(node, "bank/open", { account: "bob" });
  const transfer = (amount: number) => call(node, "bank/transfer", { from: "ann", to: "bob", amount }, "t1");
  await transfer(30);
  await node.signal("SIGKILL");
  node = await cluster.restart(node, { flags });
  await node.untilReady();
  expect((await transfer(30)).body).toMatchObject({ result: { from: 70, to: 30 }, repeated: true });
  expect(await transfer(31)).toMatchObject({ status: 400, body: { error: { code: "bad_value" } } });

  expect(restore(node, formatOne)).toMatch(
    /^0 .* is restored, with 3 changes\..* The node-local tables of node-1 were not restored/,
  );
  expect(await accounts(node)).toEqual({ ann: 70, bob: 30 });
  expect(await accounts(node, "?consistency=strong")).toEqual({ shared: 7 });
  expect((await node.get("plain")).body["value"]).toBe("old");
  expect((await node.get("lock", "?consistency=strong")).body["value"]).toBe("old");

  await node.signal("SIGTERM");
  expect(node.said).toContain("node-1 has the only copy of its node-local tables of bank. Keep its data");
});

it("a restore puts the rows back on their node, or where the operator says", async () => {
  const cluster = newCluster();
  const [one, two] = (await cluster.startMany(2, { flags })) as [TestNode, TestNode];
  await call(two, "bank/open", { account: "eve", balance: 0 });
  await call(two, "bank/open", { account: "ann", balance: 5 });
  await one.put("k", "v");
  const backup = join(cluster.root, "backup");
  expect(lightcone(one, "cluster-snapshot", "take")).toMatch(/^0 /);
  expect(lightcone(one, "cluster-snapshot", "collect", "1", `--out=${backup}`)).toMatch(/^0 /);

  await call(two, "bank/close", { account: "eve" });
  await call(one, "bank/open", { account: "new" });
  expect(restore(one, backup)).toMatch(/^0 .* with 2 changes/);
  expect([await accounts(one), await accounts(two)]).toEqual([{}, { ann: 5, eve: 0 }]);
  expect(restore(one, backup)).toMatch(/^0 .* with 0 changes/);

  await two.request("POST", "/api/v1/raft/take-over");
  expect(restore(one, backup)).toMatch(/^0 /);
  expect([await accounts(two), await accounts(one, "?consistency=strong")]).toEqual([{ ann: 5, eve: 0 }, {}]);

  const other = await cluster.start("other", { flags });
  await other.untilReady();
  expect(restore(other, backup)).toMatch(/^1 .*--move-tables node-2=other.* Nothing was changed/);
  expect(restore(other, backup, "--move-tables=node-2")).toMatch(/^1 Name the nodes/);
  expect((await other.get("k")).status).toBe(404);
  expect(restore(other, backup, "--skip-tables=node-2")).toMatch(/^0 .*tables of node-2 were skipped/);
  expect([(await other.get("k")).status, await accounts(other)]).toEqual([200, {}]);
  expect(restore(other, backup, "--move-tables=node-2=other")).toMatch(/^0 .* with 2 changes/);
  expect(await accounts(other)).toEqual({ ann: 5, eve: 0 });
});

it("a decommission is refused while the node has rows, and fails if it gets some meanwhile", async () => {
  const nodes = await newCluster().startMany(2, { flags: [...flags, "--shutdown-delay=3s"] });
  const [one, two] = nodes as [TestNode, TestNode];
  const path = "/api/v1/decommission";
  const open = () => call(two, "bank/open", { account: "ann" });
  await open();
  expect(lightcone(two, "cluster", "decommission", "--force")).toMatch(
    /^1 node-2 has the only copy of its node-local tables of bank\..*POST \/api\/v1\/raft\/take-over/,
  );
  expect((await two.request("POST", path)).status).toBe(409);

  await call(two, "bank/close", { account: "ann" });
  expect((await two.request("POST", path)).status).toBe(200);
  expect((await open()).status).toBe(200);
  const failure = await eventually("the decommission to fail", async () => {
    const { body } = await two.request("GET", path);
    return body["status"] !== "decommissioning" && body;
  });
  expect(failure).toMatchObject({ status: "member", failure: expect.stringContaining("tables of bank") });

  await two.untilReady();
  await eventually(
    "the take-over",
    async () => (await two.request("POST", "/api/v1/raft/take-over")).status === 200,
  );
  expect(await accounts(two)).toEqual({ ann: 0 });
  await eventually(
    "the row to be replicated",
    async () => "ann" in (await accounts(one, "?consistency=strong")),
  );
  expect((await two.request("POST", path)).status).toBe(200);
});
