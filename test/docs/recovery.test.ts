/** The commands of docs/recovery.md that need a stopped node. */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { cliEntry } from "../entries.ts";
import { freePort, TestCluster } from "../main/worker/cluster.ts";
import { guideText, shellLines, wordsOf } from "./guides/guide.ts";

const cluster = new TestCluster();
afterAll(() => cluster.end());

const section = guideText("recovery.md")
  .split(/^(?=#+ )/m)
  .find((part) => part.startsWith("## Back up and restore one node"))!;

it("backs up a stopped node, and the restored one has its data", async () => {
  const flags = ["--n=1", "--r=1", "--w=1"];
  const startOn = async (folder: string) =>
    cluster.spawn("node-1", await freePort(), { flags }, join(cluster.root, "data", folder)).ready();
  const original = await startOn("node-1");
  expect((await original.put("greeting", "hello")).status).toBe(200);
  await original.signal("SIGKILL");

  for (const line of shellLines(section))
    execFileSync(process.execPath, [cliEntry, ...wordsOf(line).slice(1)], { cwd: cluster.root });

  const restored = await startOn("node-1-restored");
  await restored.untilReady();
  expect((await restored.get("greeting")).body).toMatchObject({ values: [{ value: "hello" }] });
});
