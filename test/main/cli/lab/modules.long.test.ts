/** `lightcone lab --module`, from a new cluster over a resume to an upgrade, and a hunt that finds a module's bug. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { connect } from "../../../../main/client/main.ts";
import { codeBlocks } from "../../../docs/guides/guide.ts";
import { cliEntry } from "../../../entries.ts";
import { manual, stock, stock2 } from "../../../shared/kinds/store/tables/user/modules.ts";
import { temporaryDir } from "../../lab/temporary.ts";
import { eventually } from "../../worker/cluster.ts";

const lightcone = (cwd: string, ...words: string[]) =>
  spawnSync(process.execPath, [cliEntry, ...words], { cwd, encoding: "utf8" });

const labWords = ["lab", "--host=browser", "--no-open", "--load=0"];

/** Starts a lab, and returns a way to post to one of its nodes. */
async function startLab(cwd: string, ...flags: string[]) {
  const child = spawn(process.execPath, [cliEntry, ...labWords, "--data-dir=lab", ...flags], { cwd });
  const ended = once(child, "close");
  const stop = async () => {
    child.kill();
    await ended;
  };
  onTestFinished(stop);
  let said = "";
  child.stdout.setEncoding("utf8").on("data", (text: string) => (said += text));
  const address = await eventually("the lab's address", () => /^http:\S+$/m.exec(said)?.[0]);
  const lab = await connect({ address });
  const { nodes } = await lab.call("lab.state");
  lab.close();
  const post = async (path: string, body = {}) => {
    const url = `http://${nodes[0]!.address}/api/v1/${path}`;
    const response = await fetch(url, { method: "POST", body: JSON.stringify(body) });
    return (await response.json()) as { result?: unknown; id?: string };
  };
  const untilLeft = (left: number) =>
    eventually(
      `${left} to be left`,
      async () => (await post("query/stock/left", { item: "tea" })).result === left,
    );
  return { post, untilLeft, stop };
}

it("a lab keeps its modules over a resume, upgrades them, and restores a snapshot of the earlier version", async () => {
  const cwd = temporaryDir();
  writeFileSync(join(cwd, "stock.js"), stock);
  writeFileSync(join(cwd, "second.js"), stock2);
  writeFileSync(join(cwd, "broken.js"), stock.replace("return left;", "return left left;"));
  expect(lightcone(cwd, ...labWords, "--data-dir=lab", "--module=broken.js")).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(/^error: broken\.js:11: .*\n$/),
  });

  let lab = await startLab(cwd, "--nodes=3", "--consistency=strong", "--module", "./stock.js");
  await lab.untilLeft(0);
  await lab.post("call/stock/receive", { item: "tea", count: 2 });
  const { id } = await lab.post("cluster-snapshots");
  await lab.post("call/stock/take", { item: "tea" });
  await lab.stop();

  cpSync(join(cwd, "lab"), join(cwd, "copy"), { recursive: true });
  expect(lightcone(cwd, ...labWords, "--data-dir=copy", "--resume").stderr).toMatch(
    /stock\.js.*--allow-code/,
  );

  for (const flags of [[], ["--module=second.js"]]) {
    lab = await startLab(cwd, "--resume", ...flags);
    await lab.untilLeft(1);
    await lab.stop();
  }
  lab = await startLab(cwd, "--resume");
  await lab.untilLeft(1);
  await lab.post(`cluster-snapshots/restore?id=${id!}`);
  await lab.untilLeft(2);
});

it("a hunt finds a bug in a reducer, and leaves a scenario that repeats it", () => {
  const cwd = temporaryDir();
  writeFileSync(join(cwd, "stock.js"), stock.replace("count = 1", "count"));
  writeFileSync(
    join(cwd, "stock.yaml"),
    codeBlocks(manual).find(({ language }) => language === "yaml")!.text,
  );
  const bug = { status: 1, stdout: expect.stringContaining("stock.js:16: TypeError") };
  expect(lightcone(cwd, "hunt", "stock.yaml", "--seeds=1..1", "--allow-code", "--out=hunt")).toMatchObject(
    bug,
  );
  const small = join("hunt", "seed-1", "scenario.yaml");
  expect(readFileSync(join(cwd, small), "utf8")).toContain("stock.take");
  expect(lightcone(cwd, "simulate", small, "--allow-code")).toMatchObject(bug);
});
