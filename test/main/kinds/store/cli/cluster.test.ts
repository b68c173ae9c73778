/** `lightcone cluster` against real nodes. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { guideText, sectionOf, shellLines } from "../../../../docs/guides/guide.ts";
import { paste } from "../../../../docs/paste.ts";
import { itRunsItsBlocks } from "../../../../docs/runs-its-blocks.ts";
import { sharedSetup } from "../../../../shared-setup.ts";
import { bearer, tokenOf, writeTokens } from "../../../worker/access/tokens.ts";
import { metricOf } from "../../../worker/balanced-load.ts";
import { eventually, freePort, TestCluster, type TestNode } from "../../../worker/cluster.ts";
import { clusterCommand as lightcone } from "./cluster-command.ts";

let cluster: TestCluster;
const settings = { flags: ["--on-terminate=stay", "--shutdown-delay=0", "--n=2", "--r=1", "--w=2"] };
const keys = Array.from({ length: 20 }, (_, index) => `key-${index}`);
let one: TestNode, two: TestNode, three: TestNode;

const setup = sharedSetup(
  async () => {
    cluster = new TestCluster();
    [one, two, three] = (await cluster.startMany(3, settings)) as [TestNode, TestNode, TestNode];
    await Promise.all([one, two, three].map((node) => node.untilReady()));
    await Promise.all(keys.map((key) => one.put(key, key)));
  },
  () => cluster.end(),
);

const keysAt = async (node: TestNode) => (await node.request("GET", "/api/v1/status")).body["keys"];
const statusOf = async (node: TestNode) => (await node.request("GET", "/api/v1/decommission")).body["status"];

it("lists the members, and refuses what would be a mistake", async () => {
  const port = await freePort();
  const [status, nobody, alive, other] = await Promise.all([
    lightcone(one, "status", "--wait=1m"),
    lightcone({ port }, "status"),
    lightcone(one, "evict", "node-2"),
    lightcone(one, "decommission", "node-3"),
  ]);
  expect(status.code).toBe(0);
  expect(status.stdout).toMatch(/node-3 +127\S+ +alive +serving +yes +0 %\nThe cluster is healthy\.\n$/);
  expect(nobody).toMatchObject({ code: 2, stderr: expect.stringMatching(/^No node responds at/) });
  expect(alive).toMatchObject({ code: 1, stderr: expect.stringMatching(/^node-2 is alive, not dead/) });
  expect(other).toMatchObject({ code: 1, stderr: expect.stringContaining("is node-1, not node-3") });
});

it("names the silent owner without which a join cannot be given up", async () => {
  setup.spoil();
  const topology = async () => (await one.request("GET", "/api/v1/topology")).body;
  await three.signal("SIGKILL");
  const flags = [...settings.flags, `--seed-node=127.0.0.1:${one.port}`];
  const four = cluster.spawn("node-4", await freePort(), { flags });
  await eventually("the join", async () => "node-4" in ((await topology())["nodes"] as object));
  await four.signal("SIGKILL");
  await eventually("the blocked join", async () => "blocked_joins" in (await topology()));
  const { code, stdout } = await lightcone(one, "status");
  expect(code).toBe(1);
  const advice = stdout.split("\n").filter((line) => line.startsWith("The join of node-4"));
  expect(advice).toEqual([expect.stringContaining("cannot be abandoned without node-3")]);
  const [, eviction] = /"lightcone cluster (.+?)"/.exec(advice[0]!)!;
  await eventually("node-3 to be dead", async () => (await one.beliefs())["node-3"] === "dead");
  expect((await lightcone(one, ...eviction!.split(" "))).code).toBe(0);
  await eventually("the join to be abandoned", async () => !("blocked_joins" in (await topology())));
});

it("decommissions a node, which stays out after a restart, and brings no deleted key back when it rejoins", async () => {
  setup.spoil();
  const { code, stdout } = await lightcone(three, "decommission", "--json");
  expect([code, JSON.parse(stdout)]).toEqual([0, { node_id: "node-3", status: "decommissioned" }]);
  expect([await keysAt(one), await keysAt(two)]).toEqual([keys.length, keys.length]);
  expect((await three.request("GET", "/livez")).status).toBe(200);
  const moved = await Promise.all(
    [one, two].map((node) => metricOf(node, "lightcone_keys_handed_over_total")),
  );
  expect(moved[0]! + moved[1]!).toBeGreaterThan(0);

  await three.signal("SIGKILL");
  three = cluster.spawn(three.id, three.port, settings);
  await eventually("its notice", () => three.stderr.includes("node-3 is decommissioned, and stays out"));
  expect((await three.request("GET", "/readyz")).status).toBe(503);
  expect(await three.put("k", "v")).toMatchObject({
    status: 503,
    body: { error: { code: "decommissioned" } },
  });
  expect(await one.ring()).toEqual(["node-1", "node-2"]);
  expect(await two.request("POST", "/api/v1/decommission")).toMatchObject({
    status: 409,
    body: { error: { message: expect.stringMatching(/^Without node-2, 1 node would serve/) } },
  });

  await Promise.all(keys.slice(10).map((key) => one.request("DELETE", `/api/v1/data/${key}`)));
  expect(await lightcone(three, "rejoin")).toMatchObject({
    code: 0,
    stdout: "node-3 is a member, and is ready.\n",
  });
  const found = await Promise.all(keys.map(async (key) => (await three.get(key)).body["value"]));
  expect(found.filter((value) => value !== undefined)).toEqual(keys.slice(0, 10));
});

it("goes on with a decommission after a crash", async () => {
  setup.spoil();
  await three.signal("SIGKILL");
  three = await cluster.restart(three, { flags: [...settings.flags, "--shutdown-delay=1h"] });
  await three.request("POST", "/api/v1/decommission");
  expect((await three.request("GET", "/readyz")).status).toBe(503);
  await three.signal("SIGKILL");
  three = await cluster.restart(three, settings);
  await eventually("the end of the decommission", async () => (await statusOf(three)) === "decommissioned");
  expect((await lightcone(three, "rejoin")).code).toBe(0);
});

it("names a dead node, and evicts it", async () => {
  setup.spoil();
  await two.signal("SIGKILL");
  await eventually("node-2 to be dead", async () => (await one.beliefs())["node-2"] === "dead");
  const status = await lightcone(one, "status", "--json");
  expect(status.code).toBe(1);
  expect(JSON.parse(status.stdout)).toMatchObject({
    healthy: false,
    problems: [expect.stringMatching(/^node-2 is dead/)],
  });
  const [line] = shellLines(sectionOf(guideText("clusters.md"), "A machine that will not come back"));
  expect(line).toContain(/"(lightcone .+?)"/.exec(JSON.parse(status.stdout).problems[0])![1]);
  expect(paste(line!, cluster.root, { "8081": `${one.port}` })).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^node-2 is evicted/),
  });
  expect(await one.ring()).toEqual(["node-1", "node-3"]);
});

it("evicts no stopped node for a token without the right to operate, and says so in one sentence", async () => {
  setup.spoil();
  const tokens = writeTokens(join(cluster.root, "tokens"), { app: "read,write" });
  const tokenFile = join(cluster.root, "token");
  writeFileSync(tokenFile, tokenOf("app"));
  await one.signal("SIGKILL");
  one = await cluster.restart(one, { flags: [...settings.flags, tokens] });
  await three.signal("SIGTERM");
  const belief = async () => {
    const { body } = await one.request("GET", "/gossip/members", undefined, bearer("app"));
    return (body["cluster_members"] as Record<string, { status: string }>)["node-3"]?.status;
  };
  await eventually("node-3 to be dead", async () => (await belief()) === "dead");
  expect(await lightcone(one, "evict", "node-3", `--token-file=${tokenFile}`)).toEqual({
    code: 2,
    stdout: "",
    stderr: `The node at http://localhost:${one.port} refused: The access token "app" lacks the right "operate"; use a token that has it.\n`,
  });
  expect(await belief()).toBe("dead");
});

itRunsItsBlocks();
