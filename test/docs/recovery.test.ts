/** The commands of docs/recovery.md that need a stopped node or a damaged disk. */
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { readLog } from "../../main/kinds/store/library/log.ts";
import { freePort, TestCluster, type TestNode } from "../main/worker/cluster.ts";
import { guideText, sectionOf, shellLines, wordsOf } from "./guides/guide.ts";
import { itRunsItsBlocks } from "./runs-its-blocks.ts";
import { paste } from "./paste.ts";

const cluster = new TestCluster();
afterAll(() => cluster.end());

const linesOf = (heading: string) => shellLines(sectionOf(guideText("recovery.md"), heading));
const flags = ["--n=1", "--r=1", "--w=1"];
const startOn = async (folder: string, own = flags) =>
  cluster.spawn("node-1", await freePort(), { flags: own }, join(cluster.root, "data", folder)).ready();

const keysAt = async (node: TestNode) => (await node.request("GET", "/api/v1/keys")).body["keys"];

it("backs up a stopped node, and the restored one has its data", async () => {
  const original = await startOn("node-1");
  expect((await original.put("greeting", "hello")).status).toBe(200);
  await original.signal("SIGKILL");

  const ended = linesOf("Back up and restore one node").map((line) => paste(line, cluster.root));
  expect(ended).toMatchObject([{ status: 0 }, { status: 0 }, { status: 0 }]);

  // The printed directory is relative to the place of the command.
  const [, printed] = /^Start it with: lightcone node .* --data-dir=\S+(.*)/m.exec(ended[2]!.stdout)!;
  const restored = await startOn("node-1-restored", wordsOf(printed!));
  await restored.untilReady();
  expect((await restored.get("greeting")).body).toMatchObject({ values: ["hello"] });
});

it.each([
  ["node.db", []],
  ["log/*.log", ["--log=file"]],
])(
  "reads the writes before and after damage in %s from what a start has set aside",
  async (path, storage) => {
    const own = [...flags, ...storage];
    const node = await cluster.start(`damaged-${storage.length}`, { flags: own });
    for (const value of ["before", "the flipped one", "after the damage"])
      await node.put(value.slice(0, 3), value);
    await node.leave();
    const [file] = globSync(join(node.dataDir, path));
    writeFileSync(file!, readFileSync(file!, "latin1").replaceAll("the flipped", "The flipped"), "latin1");
    await cluster.restart(node, { flags: [...own, "--recovery=truncate"] });

    const { status, stdout } = paste(linesOf("Get data back")[0]!, node.dataDir, { "data/node-1": "." });
    expect([status, stdout]).toEqual([0, expect.stringMatching(/before[^]*after the damage/)]);
  },
);

it("reads a quarantined key from its copy", async () => {
  const settings = {
    flags: [
      "--n=3",
      "--r=1",
      "--w=1",
      "--allow-stale-reads",
      "--request-timeout=1s",
      '--replication={"tombstoneLifetime":"3s","hintLifetime":"1s"}',
    ],
  };
  const nodes = await cluster.startMany(3, settings);
  const [first, , last] = nodes as [TestNode, TestNode, TestNode];
  await last.untilReady();
  await last.put("k", "the old value");
  await expect.poll(() => keysAt(first)).toHaveLength(1);
  await last.leave();
  await first.request("DELETE", "/api/v1/data/k?n=2");
  for (const node of nodes.slice(0, 2))
    await expect
      .poll(async () => (await readLog(node.dataDir)).flatMap(({ mutations }) => mutations))
      .toContainEqual({ module: "kv", table: "keys", key: "k" });
  const back = await cluster.restart(last, { flags: [...settings.flags, `--seed-node=${first.address}`] });
  await back.untilReady();
  expect((await back.get("k")).status).toBe(404);

  const [aside] = globSync("set-aside/*-quarantine", { cwd: back.dataDir });
  expect(back.said).toContain(aside);
  const { status, stdout } = paste(linesOf("Get data back")[0]!, back.dataDir, { "data/node-1": "." });
  expect([status, stdout]).toEqual([0, expect.stringContaining("the old value")]);
});

itRunsItsBlocks();
