/** Clusters that are taken up again by a later lab, also when the one before was killed. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it, onTestFinished } from "vitest";
import type { NodeState } from "../../../shared/contract/contract.ts";
import { workerEntry } from "../../entries.ts";
import { skipped } from "../../skipped.ts";
import { eventually, RunningLab } from "./running-lab.ts";
import { temporaryDir } from "./temporary.ts";

const valuesOf = async (lab: RunningLab, node: string, key: string) =>
  (await lab.call("data.get", { node, key })).values.map(({ value }) => value);
const clockOf = async ({ address }: NodeState) => {
  const answer = await fetch(`http://${address}/api/v1/vector-clock`);
  const { vector_clock: clock } = (await answer.json()) as {
    vector_clock: { clocks: Record<string, number> };
  };
  return clock.clocks;
};

const kept = ({ id, clockStore, storage, dataDir }: NodeState) => ({ id, clockStore, storage, dataDir });

describe("a cluster of an earlier lab", () => {
  it("is resumed with its nodes, data, clocks and settings, in a new session", async () => {
    const first = RunningLab.withoutCluster();
    await first.call("cluster.new", {
      nodes: 3,
      preset: "lan",
      n: 2,
      r: 1,
      w: 2,
      replication: { readRepair: "blocking", conflicts: { "cart:": "set" } },
      storage: { log: "file", snapshots: "file" },
      clockStore: "file",
    });
    await first.call("node.add", {});
    await first.call("node.remove", { node: "node-2" });
    await first.call("node.restart", {
      node: "node-3",
      storage: { recovery: "strict" },
      clockStore: "sqlite",
    });
    await first.untilAlive(["node-1", "node-3", "node-4"]);
    const written = await first.call("data.put", { node: "node-1", key: "colour", value: "blue" });
    const before = await first.state();
    const clock = await clockOf(before.nodes[0]!);
    await first.lab.close();

    const second = await RunningLab.start({ dataDir: first.dataDir, nodes: 5, resume: true });
    const after = await second.state();
    expect(after.cluster).toEqual(before.cluster);
    expect(after.nodes.map(kept)).toEqual(before.nodes.map(kept));
    expect(after.nodes.map(({ status }) => status)).toEqual(["running", "running", "running"]);
    await second.untilAlive(["node-1", "node-3", "node-4"]);
    expect(await valuesOf(second, "node-4", "colour")).toEqual(["blue"]);
    expect((await clockOf(after.nodes[0]!))["node-1"]).toBeGreaterThan(clock["node-1"]!);
    expect((await second.acts("cluster"))[0]!.detail).toMatchObject({
      replication: { readRepair: "blocking", conflicts: { "cart:": "set" } },
    });
    // What a client was told by the cluster before holds.
    await second.call("data.put", { node: "node-3", key: "colour", value: "red", context: written.context });
    expect(await valuesOf(second, "node-1", "colour")).toEqual(["red"]);
    await second.call("data.put", { node: "node-1", key: "shape", value: "round" });
    expect((await second.call("check.run", {})).result).toMatchObject({
      verdict: "holds",
      unchecked: [{ reason: "earlier writes", keys: ["colour"] }],
    });
    expect(await second.call("node.add", {})).toEqual({ node: "node-5" });
    expect(after.session.id).not.toBe(before.session.id);
    const { sessions } = await second.call("session.list", {});
    expect(sessions.map(({ id }) => id)).toEqual(
      expect.arrayContaining([before.session.id, after.session.id]),
    );
    await second.close();
  });

  it.each([
    [true, 5],
    [false, 1],
  ])(
    "keeps autoCleanup %s from format %i, whatever the later lab would choose",
    async (autoCleanup, format) => {
      const dataDir = temporaryDir();
      const first = await RunningLab.start({ dataDir, nodes: 1, autoCleanup });
      const record = join(dataDir, "nodes", (await first.state()).cluster.name, "cluster.json");
      await first.lab.close();
      writeFileSync(record, JSON.stringify({ ...JSON.parse(readFileSync(record, "utf8")), format }));

      const second = await RunningLab.start({ dataDir, resume: true, autoCleanup: !autoCleanup });
      onTestFinished(() => second.lab.close());
      const { detail } = (await second.acts("cluster"))[0]!;
      expect(JSON.stringify(detail).includes('"autoCleanup":true')).toBe(autoCleanup);
      expect(JSON.parse(readFileSync(record, "utf8"))).toMatchObject({ format: 7 });
    },
  );

  it.skipIf(skipped(process.platform === "win32", "Windows has no such signals"))(
    "is resumed after the lab was killed, with a paused node, at once and on other ports",
    async () => {
      const dataDir = temporaryDir();
      const program = fileURLToPath(new URL("lab-process.ts", import.meta.url));
      const lab = spawn(process.execPath, [program, dataDir, workerEntry], {
        stdio: ["ignore", "pipe", "inherit"],
        detached: true,
      });
      const ended = once(lab, "close");
      await once(lab.stdout, "data");
      process.kill(lab.pid!, "SIGKILL");
      await ended;
      const [name] = readdirSync(join(dataDir, "nodes"));
      const next = await RunningLab.start({ dataDir, resume: true });
      const { nodes, cluster } = await next.state();
      expect(cluster.name).toBe(name);
      expect(nodes.map(({ status }) => status)).toEqual(["running", "running", "running"]);
      await next.untilAlive(["node-1", "node-2", "node-3"]);
      await next.call("data.put", { node: "node-2", key: "again", value: "yes" });
      await next.lab.close();

      // Somebody else has taken a port meanwhile.
      const other = createServer().listen(Number(nodes[0]!.address.split(":")[1]), "127.0.0.1");
      await once(other, "listening");
      const last = await RunningLab.start({ dataDir, resume: name! });
      expect((await last.node("node-1")).address).not.toBe(nodes[0]!.address);
      await last.untilAlive(["node-1", "node-2", "node-3"]);
      expect(await valuesOf(last, "node-1", "again")).toEqual(["yes"]);
      other.close();
      await last.close();
    },
  );

  it("takes the place of the one that runs, which can be resumed in its turn", async () => {
    const lab = await RunningLab.start({ nodes: 2 });
    await lab.call("data.put", { node: "node-1", key: "k", value: "first" });
    await lab.call("node.remove", await lab.call("node.add", {}));
    const first = (await lab.state()).cluster.name;
    await lab.call("cluster.new", { nodes: 1, preset: "lab" });
    const second = (await lab.state()).cluster.name;
    await lab.call("cluster.resume", { cluster: first });
    expect(await lab.state()).toMatchObject({ cluster: { name: first }, nextNode: "node-4" });
    expect(await lab.call("node.add", {})).toEqual({ node: "node-4" });
    expect(await valuesOf(lab, "node-2", "k")).toEqual(["first"]);
    await expect(lab.call("cluster.resume", { cluster: first })).rejects.toThrow(/runs now/);
    await lab.call("cluster.resume", { cluster: second });
    const { clusters } = await lab.call("cluster.list", {});
    expect(clusters.map(({ name, isRunning, sessions }) => [name, isRunning, sessions.length])).toEqual([
      [second, true, 2],
      [first, false, 2],
    ]);
    await lab.close();
  });

  it("has no event of an earlier recording when a node refuses to start", async () => {
    const lab = await RunningLab.start({ nodes: 1, storage: { recovery: "strict" } });
    onTestFinished(() => lab.lab.close());
    const node = "node-1";
    const put = (key: string) => lab.call("data.put", { node, key, value: "v" });
    const damage = { kind: "record", file: "transaction_log", offset: 2 } as const;
    for (const key of ["a", "b"]) await put(key);
    await lab.call("disk.damage", { node, damage });
    await lab.call("disk.copy", { node, label: "older" });
    await lab.call("undo", {});
    await lab.call("node.restart", { node });
    await put("c");
    await lab.call("disk.damage", { node, damage });
    const { name } = (await lab.state()).cluster;
    await lab.call("cluster.new", { nodes: 1, preset: "lab" });
    const eventsOfNode = async () => (await lab.recorded()).filter((event) => event.node === node);

    await lab.call("cluster.resume", { cluster: name });
    expect((await lab.node(node)).status).toBe("failed");
    expect(await eventsOfNode()).toEqual([]);
    // The backup ends with another life.
    await lab.call("disk.putBack", { node, label: "older" });
    await expect(lab.call("node.restart", { node })).rejects.toThrow(/damaged/);
    expect(await eventsOfNode()).toEqual([]);

    await lab.call("node.restart", { node, storage: { recovery: "salvage" } });
    const { life } = await lab.node(node);
    await eventually(async () =>
      expect(new Set((await eventsOfNode()).map((event) => event.life))).toEqual(new Set([life])),
    );
  });

  it("is kept as long as one of its recordings", async () => {
    const lab = await RunningLab.start({ nodes: 1 });
    const { session, cluster } = await lab.state();
    const copy = await lab.call("session.save", { name: "Kept" });
    await lab.call("cluster.new", { nodes: 1, preset: "lab" });
    const folder = join(lab.dataDir, "nodes", cluster.name);
    await lab.call("session.delete", { session: session.id });
    expect(existsSync(folder)).toBe(true);
    await lab.call("session.delete", { session: copy.id });
    expect(existsSync(folder)).toBe(false);
    await lab.close();
  });

  it("says why it cannot be resumed, and whatever runs goes on", async () => {
    const lab = await RunningLab.start({ nodes: 1, storage: { log: "memory", snapshots: "memory" } });
    const forgetful = (await lab.state()).cluster.name;
    const fresh = { nodes: 1, preset: "lab", storage: { log: "sqlite", snapshots: "sqlite" } } as const;
    await lab.call("cluster.new", fresh);
    const damaged = (await lab.state()).cluster.name;
    await lab.call("cluster.new", fresh);
    writeFileSync(join(lab.dataDir, "nodes", damaged, "cluster.json"), "{");
    const { cluster, nodes } = await lab.state();
    const resume = (name: string) => lab.call("cluster.resume", { cluster: name });
    await expect(resume(forgetful)).rejects.toThrow(/cannot be resumed. Its nodes kept their data in memory/);
    await expect(resume(damaged)).rejects.toThrow(/cannot be resumed. Its cluster.json is damaged/);
    await expect(resume("../../etc")).rejects.toThrow(/There is no cluster/);
    const after = await lab.state();
    expect([after.cluster.name, after.nodes[0]!.pid]).toEqual([cluster.name, nodes[0]!.pid]);
    await lab.close();
    await expect(RunningLab.start({ dataDir: temporaryDir(), resume: true })).rejects.toThrow(
      /There is no cluster to resume in .*: start without --resume/,
    );
  });
});
