/** A lab whose nodes have a user's clock store, and their logs in a directory of the user's choice. */
import { cpSync, existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { storeWith } from "../plug-ins/stores.ts";
import { eventually, RunningLab } from "./running-lab.ts";
import { temporaryDir } from "./temporary.ts";

const node = "node-1";
const alone = { nodes: 1, n: 1, r: 1, w: 1 };

it("loses the plug-in's clock on purpose, shows its faults, and runs it again only in its own folder", async () => {
  const own = temporaryDir();
  const methods = `load(n) { return fs.existsSync(import.meta.dirname + "/forget") ? null : good.load(n); },`;
  const clockStore = storeWith(own, "s.js", methods);
  const lab = await RunningLab.start({ nodes: 1, clockStore });
  const notices: string[] = [];
  lab.connection.on("notice", ({ text }) => void notices.push(text));
  await lab.call("cluster.new", alone);
  const saved = join((await lab.node(node)).dataDir, "clock-store", `${node}.json`);
  const counter = () => JSON.parse(readFileSync(saved, "utf8"))[node] as number;
  for (let count = 0; count < 20; count += 1)
    await lab.call("data.put", { node, key: `k${count}`, value: "v" });
  const before = counter();
  await lab.call("node.restart", { node, clock: "lose" });
  await lab.call("data.put", { node, key: "k", value: "v" });
  expect(counter()).toBeLessThan(before);
  expect(notices).toEqual([]);

  cpSync(clockStore, join(own, "forget"));
  await lab.call("node.restart", { node });
  await eventually(() => notices.some((text) => /s\.js.*has lost data/.test(text)));
  rmSync(join(own, "forget"));
  await lab.lab.close();

  const copy = temporaryDir();
  cpSync(lab.dataDir, copy, { recursive: true });
  await expect(RunningLab.start({ dataDir: copy, resume: true })).rejects.toMatchObject({
    code: "needs_agreement",
  });
  for (const options of [{ dataDir: lab.dataDir }, { dataDir: copy, allowCode: [clockStore] }]) {
    const resumed = await RunningLab.start({ ...options, resume: true });
    expect(await resumed.node(node)).toMatchObject({ status: "running", clockStore });
    await resumed.lab.close();
  }
  await lab.close();
});

it("copies, damages, wipes and deletes a log in the directory that it was given", async () => {
  const logDir = temporaryDir();
  const lab = await RunningLab.start({
    nodes: 1,
    storage: { log: "file", logDir, segmentSize: "16KiB", logRetention: "all" },
  });
  await lab.call("cluster.new", alone);
  const { name } = (await lab.state()).cluster;
  const values = async () =>
    (await lab.call("data.get", { node, key: "k" })).values.map(({ value }) => value);
  await lab.call("data.put", { node, key: "k", value: "old" });
  expect(readFileSync(join(logDir, name, node, "00000001.log")).length).toBe(16_384);
  await lab.call("disk.copy", { node, label: "first" });
  await lab.call("data.put", { node, key: "k", value: "new" });
  await lab.call("disk.damage", {
    node,
    damage: { kind: "flip-bit", file: "log/00000001.log", offset: 4_200, bit: 0 },
  });
  await lab.call("node.kill", { node });
  await lab.call("disk.putBack", { node, label: "first" });
  await lab.call("node.restart", { node });
  expect(await values()).toEqual(["old"]);
  expect(existsSync(join(logDir, name, node, "00000001.log"))).toBe(true);
  await lab.call("node.kill", { node });
  await lab.call("node.wipe", { node });
  await lab.call("node.restart", { node });
  expect(await values()).toEqual([]);
  await lab.call("cluster.new", alone);
  await lab.call("cluster.delete", { cluster: name });
  expect(readdirSync(logDir)).not.toContain(name);
  await lab.close();
});
