/** A module that hangs inside one built-in function, wherever modules run. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect, it } from "vitest";
import { codeBlocks } from "../../docs/guides/guide.ts";
import { cliEntry } from "../../entries.ts";
import { manual, stock } from "../../shared/kinds/store/tables/user/modules.ts";
import { RunningLab } from "../lab/running-lab.ts";
import { temporaryDir } from "../lab/temporary.ts";
import { eventually } from "../worker/cluster.ts";

const sentence = /stock\.js:15: The module has not returned after 10 s and was stopped: look for a regular/;

/** A folder with the manual's example, whose reducer `take` hangs. */
function example(): string {
  const folder = temporaryDir();
  const hanging = stock.replace("if (left < 0)", '/^(a+)+$/.test("a".repeat(64) + "!");\nif (left < 0)');
  writeFileSync(join(folder, "stock.js"), hanging);
  const scenario = codeBlocks(manual).find(({ language }) => language === "yaml")!;
  writeFileSync(join(folder, "stock.yaml"), scenario.text);
  return folder;
}

async function run(...words: string[]) {
  const child = spawn(process.execPath, [cliEntry, ...words, "stock.yaml", "--allow-code"], {
    cwd: example(),
    timeout: 120_000,
    killSignal: "SIGKILL",
  });
  const [stderr, [code]] = await Promise.all([text(child.stderr), once(child, "close")]);
  return { stderr, code: code as number | null };
}

it("ends its node with the file and the line, and the lab starts the node again with its rows", async () => {
  const lab = await RunningLab.start({ nodes: 1, modules: [join(example(), "stock.js")] });
  await lab.call("cluster.new", { nodes: 1, n: 1, r: 1, w: 1 });
  const post = async (path: string, args: object) => {
    const url = `http://${(await lab.node("node-1")).address}/api/v1/${path}`;
    return (await fetch(url, { method: "POST", body: JSON.stringify(args) })).json();
  };
  await post("call/stock/receive", { item: "tea", count: 2 });
  await expect(post("call/stock/take", { item: "tea" })).rejects.toThrow("fetch failed");
  await eventually("the node to end", async () => (await lab.node("node-1")).status !== "running");
  expect(await lab.node("node-1")).toMatchObject({
    status: "failed",
    error: expect.stringMatching(sentence),
  });
  await lab.call("node.restart", { node: "node-1" });
  expect(await post("query/stock/left", { item: "tea" })).toMatchObject({ result: 2 });
  await lab.close();
});

it("ends a simulation and a hunt with the same sentence", async () => {
  const [simulated, hunted] = await Promise.all([run("simulate"), run("hunt", "--seeds=1..1")]);
  expect(simulated.stderr).toMatch(sentence);
  expect(hunted).toEqual({ code: 2, stderr: expect.stringMatching(sentence) });
});
