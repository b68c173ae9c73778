/** `--module` on real nodes, as docs/modules.md tells it. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { afterEach, beforeEach, expect, it } from "vitest";
import { codeBlocks, quotations, shellLines } from "../../../../docs/guides/guide.ts";
import { paste } from "../../../../docs/paste.ts";
import { itRunsItsBlocks } from "../../../../docs/runs-its-blocks.ts";
import { manual, stock, stock2 } from "../../../../shared/kinds/store/tables/user/modules.ts";
import { eventually, freePort, patient, TestCluster, type TestNode } from "../../../worker/cluster.ts";
import { inProcess } from "../../../../command/in-process.ts";

/** A leader without its followers goes on logging calls, however slow the machine is. */
const staying = '--replication={"raft":{"checkQuorum":false}}';

let cluster: TestCluster;
beforeEach(() => void (cluster = new TestCluster()));
afterEach(() => cluster.end());

/** Saves the text as stock.js in a folder, and returns the flag that names it. */
function moduleFlag(text: string, folder = ""): string {
  mkdirSync(join(cluster.root, folder), { recursive: true });
  writeFileSync(join(cluster.root, folder, "stock.js"), text);
  return `--module=${join(cluster.root, folder, "stock.js")}`;
}

const lightcone = (...words: string[]) => inProcess(words, { cwd: cluster.root });

const call = async (node: TestNode, path: string, args: object) =>
  (await node.request("POST", `/api/v1/${path}`, args)).body;

const left = async (node: TestNode, consistency: string) =>
  (await call(node, `query/stock/left?consistency=${consistency}`, { item: "tea" }))["result"];

async function refusedStart(node: TestNode, ...flags: string[]): Promise<string> {
  const again = cluster.spawn(node.id, node.port, { flags }, node.dataDir);
  expect((await again.exit).code).not.toBe(0);
  return again.lastWords.trim();
}

const receive = (node: TestNode, consistency: string) =>
  call(node, `call/stock/receive?consistency=${consistency}`, { item: "tea", count: 1 });

const groupOf = async (node: TestNode) =>
  (
    (await node.request("GET", "/api/v1/raft")).body["groups"] as { role: string; log: { last: number } }[]
  )[0]!;

it("a node keeps its rows through a bug, a kill, starts with wrong modules, and the offline tools", async () => {
  const flag = moduleFlag(stock.replace("if (left < 0)", 'while (item === "loop");\nif (left < 0)'));
  let node = await cluster.start("node-1", { flags: [flag] });
  await call(node, "call/stock/receive", { item: "tea", count: 2 });
  expect(await call(node, "call/stock/take", { item: "loop" })).toMatchObject({
    error: { code: "reducer_failed", message: expect.stringContaining("stock.js:15: RangeError: The loop") },
  });
  await node.signal("SIGKILL");

  const unknown = 'There are rows of a module "stock" (version 1), which this node does not have';
  expect(await refusedStart(node)).toContain(unknown);
  expect(quotations(manual)).toContain(
    await refusedStart(node, moduleFlag(stock.replace("version: 1", "version: 2"), "gap")),
  );
  expect(await refusedStart(node, moduleFlag(stock.replace('"stock"', '"kv"'), "kv"))).toBe(
    `${join(cluster.root, "kv", "stock.js")}:4: Lightcone has a module "kv" of its own: choose another name.`,
  );
  expect(lightcone("validate", node.dataDir).status).toBe(0);
  expect(lightcone("snapshot", node.dataDir).stderr).toContain(unknown);
  expect(lightcone("snapshot", node.dataDir, flag).status).toBe(0);

  node = await cluster.restart(node, { flags: [flag] });
  expect(await left(node, "eventual")).toBe(2);
});

it("a cluster upgrades a module, also on nodes that missed calls or were left behind", async () => {
  const [first, second] = [moduleFlag(stock), moduleFlag(stock2, "second")];
  const [one, two, three] = (await cluster.startMany(3, { flags: [first, patient, staying] })) as [
    TestNode,
    TestNode,
    TestNode,
  ];
  await receive(three, "eventual");
  await receive(one, "strong");
  expect(await left(three, "strong")).toBe(1);
  await three.signal("SIGKILL");
  await receive(one, "strong");
  expect([await left(one, "strong"), await left(two, "strong")]).toEqual([2, 2]);
  await Promise.all([one, two].map((node) => node.signal("SIGKILL")));

  const flags = [second, patient, staying, `--seed-node=${one.address}`];
  const nodes = await Promise.all([one, two, three].map((node) => cluster.restart(node, { flags })));
  await eventually("node-3 to have the rows", async () => (await left(nodes[2]!, "strong")) === 2);
  await eventually("node-3 to have saved them", async () => {
    const { body } = await nodes[2]!.request("GET", "/api/v1/tables/stock/items?consistency=strong");
    return isDeepStrictEqual(body["rows"], [{ key: "tea", row: { left: 2, sold: 0 } }]);
  });

  // The leader alone can log a call, but cannot commit it.
  const groups = await eventually("one leader", async () => {
    const found = await Promise.all(nodes.map(groupOf));
    return found.filter(({ role }) => role === "leader").length === 1 && found;
  });
  const at = groups.findIndex(({ role }) => role === "leader");
  const [behind, others] = [nodes[at]!, nodes.toSpliced(at, 1)];
  for (const node of others) node.process.kill("SIGKILL");
  const pending = receive(behind, "strong").catch(() => null);
  await eventually(
    "the call to be logged",
    async () => (await groupOf(behind)).log.last > groups[at]!.log.last,
  );
  const own = (await receive(behind, "eventual"))["result"];
  await Promise.all([behind.signal("SIGKILL"), pending]);

  const third = [moduleFlag(`${stock2}// changed`, "third"), ...flags.slice(1)];
  await Promise.all(others.map((node) => cluster.restart(node, { flags: third })));
  expect(await refusedStart(behind, ...third)).toMatch(
    /^The modules have changed .* "A node that was left behind"/,
  );
  moduleFlag(stock2);
  for (const line of shellLines(manual).filter((each) => /^lightcone (snapshot|restore)/.test(each)))
    expect(paste(line, cluster.root, { "data/node-1": behind.id }).status, line).toBe(0);
  const back = await cluster.restart(behind, { flags: third });
  await eventually("it to have the rows again", async () => (await left(back, "strong")) === 2);
  expect(await left(back, "eventual")).toBe(own);
});

it("nodes with other modules are refused", async () => {
  const node = await cluster.start("node-1", { flags: [moduleFlag(stock)] });
  const flags = [`--seed-node=${node.address}`];
  const plain = cluster.spawn("node-2", await freePort(), { flags });
  const sentence =
    /node-2 runs with --module=none and node-1 with --module=stock@1#\w{12}: all nodes of a cluster/;
  await eventually("node-2 to be refused", () => sentence.test(plain.stderr));
  expect(Object.keys(await node.beliefs())).not.toContain("node-2");
});

it("the manual's scenario holds in the simulator, in a hunt and on real nodes, and a bug violates it", () => {
  moduleFlag(stock);
  writeFileSync(
    join(cluster.root, "stock.yaml"),
    codeBlocks(manual).find(({ language }) => language === "yaml")!.text,
  );
  const commands = shellLines(manual).filter((line) => line.includes("stock.yaml"));
  expect(commands).toHaveLength(3);
  expect(lightcone("simulate", "stock.yaml")).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("--allow-code"),
  });
  for (const line of commands) expect(paste(line, cluster.root), line).toMatchObject({ status: 0 });

  moduleFlag(stock.replace("count = 1", "count"));
  const bug = expect.stringContaining("stock.js:16: TypeError");
  expect(paste(commands[0]!, cluster.root)).toMatchObject({ status: 1, stdout: bug });
  moduleFlag(stock.replace("count = 1", "count = Date.now()"));
  const refused = expect.stringMatching(/^\S+stock\.js:13: Date reads the real clock.*\n$/);
  expect(paste(commands[2]!, cluster.root)).toMatchObject({ status: 2, stderr: refused });
});

itRunsItsBlocks();
