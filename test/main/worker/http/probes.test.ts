/** The probes and the notices of real nodes, and their connections to a machine that vanishes. */
import { get } from "node:http";
import { text } from "node:stream/consumers";
import { afterEach, beforeEach, expect, it, onTestFinished } from "vitest";
import { eventually, freePort, patient, TestCluster, type TestNode } from "../cluster.ts";
import { SilentProxy } from "../peers/silent-proxy.ts";

let cluster: TestCluster;
beforeEach(() => void (cluster = new TestCluster()));
afterEach(() => cluster.end());

const asStranger = ({ port }: TestNode, path: string) =>
  new Promise<{ status: number | undefined; body: unknown }>((resolve, reject) => {
    get({ host: "127.0.0.1", port, path, headers: { host: "store.example" }, agent: false }, (response) => {
      text(response).then((body) => resolve({ status: response.statusCode, body: JSON.parse(body) }), reject);
    }).on("error", reject);
  });

const says = (node: TestNode, words: string) =>
  eventually(`${node.id} to say "${words}"`, () => node.stderr.includes(words));

it("the probes answer anybody, and name addresses only to those who may use the node", async () => {
  const port = await freePort();
  const node = await cluster.start("node-2", { flags: [`--seed-node=127.0.0.1:${port}`] });
  expect((await asStranger(node, "/api/v1/health")).status).toBe(403);
  expect(await asStranger(node, "/livez")).toEqual({ status: 200, body: { status: "alive" } });
  expect(await asStranger(node, "/readyz")).toEqual({
    status: 503,
    body: {
      status: "not_ready",
      reasons: ["This node does not have its keys yet.", "This node has not found its cluster."],
    },
  });
  expect(JSON.stringify((await node.request("GET", "/readyz")).body)).toContain(`127.0.0.1:${port}`);
  expect((await node.request("GET", "/api/v1/health")).status).toBe(200);
  expect((await node.request("POST", "/readyz")).headers.get("allow")).toBe("GET, HEAD, OPTIONS");

  const seed = await cluster.spawn("node-1", port).ready();
  await seed.untilReady();
  await node.untilReady();
  expect(await asStranger(node, "/readyz")).toEqual({ status: 200, body: { status: "ready" } });
});

it("a single node is ready, also when its seed is its own address under another name", async () => {
  const port = await freePort();
  const node = await cluster.spawn("node-1", port, { flags: [`--seed-node=localhost:${port}`] }).ready();
  await node.untilReady();
  expect(node.stderr).toBe("");
});

it("a node without tracing says, with the time, who joins, leads, leaves, is suspected and dies", async () => {
  const nodes = await cluster.startMany(3, { flags: ["--no-trace"] });
  const [one, two, three] = nodes as [TestNode, TestNode, TestNode];
  // A node goes on when nobody reads its notices any more.
  two.process.stderr!.destroy();
  await says(one, `node-2 at ${two.address} has joined.`);
  await eventually(
    "a strong write",
    async () => (await one.put("k", "v", undefined, "?consistency=strong")).status === 200,
  );
  await says(one, "leads Raft group 0 in term");
  await three.leave();
  await says(one, `node-3 at ${three.address} has left.`);
  expect(await two.signal("SIGKILL")).toEqual({ code: null, signal: "SIGKILL" });
  await says(one, `node-2 at ${two.address} is suspected`);
  await says(one, `node-2 at ${two.address} is dead.`);
  for (const path of ["/livez", "/readyz"]) expect((await one.request("GET", path)).status).toBe(200);
  for (const line of one.stderr.trimEnd().split("\n"))
    expect(line).toMatch(/^\d{4}-\d\d-\d\dT[\d:.]{12}Z \S/);
  expect(one.stdout).toMatch(/^node-1 serves http:\S+ \(data in .*, pid \d+\)\n$/);
});

it.each([
  { when: "at once", flags: [patient] },
  { when: "after it was found dead", flags: [] },
])("a machine vanishes without a reset, and its replacement is reached $when", async ({ flags }) => {
  const proxy = await SilentProxy.to(await freePort());
  onTestFinished(() => proxy.close());
  const one = await cluster.start("node-1", { flags });
  const settings = { flags: [...flags, `--seed-node=${one.address}`, `--advertise=${proxy.address}`] };
  const two = await cluster.spawn("node-2", proxy.target, settings).ready();
  await two.untilReady();
  proxy.vanish();
  await two.signal("SIGKILL");
  if (flags.length === 0) {
    await says(one, "is dead.");
    await eventually("the connection to be dropped", () => proxy.stale === 0);
  }
  proxy.target = await freePort();
  const back = await cluster.spawn("node-2", proxy.target, settings, two.dataDir).ready();
  await back.untilReady();
  expect((await back.put("k", "v")).status).toBe(200);
  expect(proxy.stale).toBe(0);
});
