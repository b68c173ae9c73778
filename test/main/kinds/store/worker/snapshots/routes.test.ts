/** Cluster snapshots over HTTP and by the command, on real processes. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, get } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { afterAll, beforeEach, describe, expect, it } from "vitest";
import type { RestoreProgress, SnapshotSummary } from "../../../../../../shared/contract/snapshots.ts";
import { createRandom } from "../../../../../../shared/random.ts";
import { inProcess } from "../../../../../command/in-process.ts";
import { cliEntry } from "../../../../../entries.ts";
import { type Answer, eventually, patient, TestCluster, type TestNode } from "../../../../worker/cluster.ts";

let cluster = new TestCluster();
const conflicts = { "count:": "counter", "set:": "set", "max:": "max", "last:": "last-write-wins" };
const settings = (more: object): string =>
  `--replication=${JSON.stringify({ conflicts, consistency: { "s:": "strong" }, ...more })}`;
const flags = [patient, settings({ raft: { splits: ["s:m"], electionTimeout: "500ms" } })];
const alone = ["--n=1", "--r=1", "--w=1"];
/** A test that changes the data or the snapshots sets this, so that the next one gets a new cluster. */
let isSpent = true;
let backup: string;
let nodes: [TestNode, TestNode, TestNode];
let id: string;

const ask = (method: string, path = "", node = nodes[0]): Promise<Answer> =>
  node.request(method, `/api/v1/cluster-snapshots${path}`);
const take = async (): Promise<SnapshotSummary> => (await ask("POST")).body as unknown as SnapshotSummary;
const listedIds = async (node?: TestNode): Promise<string[]> =>
  ((await ask("GET", "", node)).body["snapshots"] as SnapshotSummary[]).map((each) => each.id);
const errorOf = ({ status, body }: Answer): string =>
  `${status} ${Object.values(body["error"] ?? {}).join(" | ")}`;
const add = (name: string): Promise<Answer> =>
  nodes[1].request("POST", "/api/v1/call/counter/add?consistency=strong", { name });

/** Returns the exit code and all that the command has printed. */
function command(node: TestNode, ...words: string[]): string {
  const { status, stdout, stderr } = inProcess(["cluster-snapshot", ...words, "--url", node.address]);
  return `${status} ${stdout}${stderr}`;
}

/** The same in a real process, while the test goes on. */
function startCommand(node: TestNode, ...words: string[]): Promise<string> {
  return new Promise((resolve) =>
    execFile(
      process.execPath,
      [cliEntry, "cluster-snapshot", ...words, "--url", node.address],
      (error, out, err) => resolve(`${error?.code ?? 0} ${out}${err}`),
    ),
  );
}

const first = {
  plain: ["1"],
  both: ["a", "b"],
  gone: ["1"],
  new: [],
  "count:a": ["5"],
  "set:a": ['["x","y"]'],
  "max:a": ["3"],
  "last:a": ["1"],
  "s:a": ["1"],
  "s:z": ["1"],
  "s:new": [],
};
const second = {
  plain: ["2"],
  both: ["c"],
  gone: [],
  new: ["2"],
  "count:a": ["9"],
  "set:a": ['["y","z"]'],
  "max:a": ["8"],
  "last:a": ["2"],
  "s:a": ["2"],
  "s:z": [],
  "s:new": ["2"],
};
const atFirst = { ...first, counters: [1, 0] };
const atSecond = { ...second, counters: [2, 1] };

async function update(key: string, value: string): Promise<Answer> {
  const { body } = await nodes[0].get(key);
  return nodes[0].put(key, value, body["context"] as Record<string, number>);
}

async function write(data: Record<string, string[]>): Promise<void> {
  for (const [key, values] of Object.entries(data)) {
    if (values.length === 0) await nodes[0].request("DELETE", `/api/v1/data/${key}`);
    for (const value of values) await (values.length > 1 ? nodes[0].put(key, value, {}) : update(key, value));
  }
}

async function read(node: TestNode): Promise<Record<string, unknown>> {
  const data: Record<string, unknown> = {};
  for (const key of Object.keys(first))
    data[key] = ((await node.get(key)).body["values"] as string[]).toSorted();
  const counters = ["old", "new"].map((name) =>
    node.request("POST", "/api/v1/query/counter/value?consistency=strong", { name }),
  );
  return { ...data, counters: (await Promise.all(counters)).map(({ body }) => body["result"]) };
}

const versionAt = async (node: TestNode) => (await node.get("s:a")).body["version"] as number;

beforeEach(async () => {
  if (!isSpent) return rmSync(backup, { recursive: true, force: true });
  await cluster.end();
  cluster = new TestCluster();
  backup = join(cluster.root, "backup");
  nodes = (await cluster.startMany(3, { flags })) as typeof nodes;
  await write(first);
  await add("old");
  // It cannot be compressed, so each part needs several chunks.
  const random = createRandom(1);
  await nodes[0].put(
    "large",
    Buffer.from(Array.from({ length: 400_000 }, () => random() * 256)).toString("base64"),
  );
  ({ id } = await take());
  await write(second);
  await Promise.all([add("old"), add("new")]);
  isSpent = false;
});
afterAll(() => cluster.end());

describe("a cluster snapshot", () => {
  it("is a part and a manifest on each node, and any node verifies it", async () => {
    for (const node of nodes)
      expect(readdirSync(join(node.dataDir, "cluster-snapshots", id))).toEqual([
        "manifest.json",
        `${node.id}.part`,
      ]);
    expect((await ask("GET", "/verify?id=1", nodes[2])).body).toMatchObject({
      id,
      absent: [],
      problem: null,
    });
    expect(errorOf(await ask("GET", "/verify?id=77"))).toMatch(/^404 .*"77"/);
  });

  it.each([
    ["missing", (path: string) => rmSync(path)],
    ["altered", (path: string) => writeFileSync(path, readFileSync(path).fill(0, 300_000, 300_004))],
    ["altered", (path: string) => writeFileSync(path, "more", { flag: "a" })],
  ])("changes nothing when its last part is %s (%#)", async (word, damage) => {
    const path = join(nodes[2].dataDir, "cluster-snapshots", id, "node-3.part");
    const sound = readFileSync(path);
    damage(path);
    const error = `^409 bad_snapshot . The part of node-3 in snapshot ${id} \\w+ ${word}`;
    expect(errorOf(await ask("GET", "/verify?id=1"))).toMatch(new RegExp(error));
    expect(errorOf(await ask("POST", "/restore?id=1"))).toMatch(
      new RegExp(`${error}.* Nothing was changed. . true$`),
    );
    writeFileSync(path, sound);
    expect(await read(nodes[1])).toEqual(atSecond);
    expect(await listedIds()).toEqual([id]);
  });

  it("restores every kind of key, changes nothing the second time, and can be undone", async () => {
    isSpent = true;
    const { body } = await ask("POST", "/restore?id=1", nodes[1]);
    expect(body).toMatchObject({ phase: "done", written: 13 });
    expect(await read(nodes[2])).toEqual(atFirst);
    expect((await ask("POST", "/restore?id=1")).body).toMatchObject({ phase: "done", written: 0 });
    await ask("POST", `/restore?id=${String(body["undo"])}`);
    expect(await read(nodes[2])).toEqual(atSecond);
  });

  it("is restored by one node at a time", async () => {
    isSpent = true;
    const answers = await Promise.all(nodes.map((node) => ask("POST", "/restore?id=1", node)));
    expect(
      answers.filter((answer) => errorOf(answer).includes("is already restoring")).length,
    ).toBeGreaterThan(1);
  });

  it("is complete when a cancelled restore is repeated", async () => {
    isSpent = true;
    const keys = Array.from({ length: 150 }, (_, index) => `count:${index}`);
    await Promise.all(keys.map((key) => nodes[0].put(key, "1")));
    const taken = await take();
    await Promise.all(keys.map((key) => update(key, "4")));
    let progress = (await ask("POST", `/restore?id=${taken.id}&wait=false`))
      .body as unknown as RestoreProgress;
    while (progress.written === 0 && progress.phase !== "failed")
      progress = (await ask("GET", "/restore")).body["restore"] as RestoreProgress;
    const { written } = (await ask("DELETE", "/restore")).body["restore"] as RestoreProgress;
    expect((await ask("POST", `/restore?id=${taken.id}`, nodes[1])).body).toMatchObject({
      written: keys.length - written,
    });
    const answers = await Promise.all(keys.map((key) => nodes[2].get(key)));
    expect(new Set(answers.map(({ body }) => body["value"]))).toEqual(new Set(["1"]));
  });
});

const collect = () => expect(command(nodes[1], "collect", "1", "--out", backup)).toMatch(/^0 /);

describe("lightcone cluster-snapshot", () => {
  it.skipIf(process.platform === "win32").for(["SIGINT", "SIGTERM"] as const)(
    "leaves no part when %s ends a stalled collect",
    async (signal, { onTestFinished }) => {
      const hasPart = () => existsSync(backup) && readdirSync(backup).length > 0;
      const stalling = createServer((request, response) => {
        if (hasPart()) child.kill(signal);
        else get(`http://${nodes[1].address}${request.url}`, (answer) => answer.pipe(response));
      });
      onTestFinished(() => void stalling.close());
      await once(stalling.listen(0, "127.0.0.1"), "listening");
      const url = `--url=127.0.0.1:${(stalling.address() as AddressInfo).port}`;
      const child = spawn(process.execPath, [
        cliEntry,
        "cluster-snapshot",
        "collect",
        "1",
        "--out",
        backup,
        url,
      ]);
      expect(await once(child, "exit")).toEqual([130, null]);
      expect(hasPart()).toBe(false);
    },
  );

  it("collects all parts, and restores them into a cluster of another size with other groups", async () => {
    expect(await startCommand(nodes[1], "collect", "1", "--out", backup)).toMatch(/^0 /);
    const single = await cluster.start("single", { flags: [...alone, settings({})] });
    expect(command(single, "restore", backup)).toContain(`0 Snapshot ${id} is restored, with 11 changes.`);
    expect(await read(single)).toEqual(atFirst);
    const restored = await versionAt(single);
    expect(restored).toBeGreaterThan(await versionAt(nodes[0]));
    const swapped = await single.request("PUT", "/api/v1/data/s:a", {
      value: "2",
      if: { version: restored },
    });
    expect(swapped.body["version"]).toBeGreaterThan(restored);
    expect(command(single, "list")).toContain(`before restoring ${id}`);
    expect(errorOf(await ask("GET", "/verify?id=1", single))).toContain("Several snapshots have the epoch 1");
  });

  it("restores into a larger cluster that goes on serving its clients", async ({ onTestFinished }) => {
    collect();
    const larger = new TestCluster();
    onTestFinished(() => larger.end());
    const four = await larger.startMany(4, { flags });
    const restore = { said: "" };
    void startCommand(four[0]!, "restore", backup).then((said) => (restore.said = said));
    while (restore.said === "") {
      for (const key of ["busy", "s:busy"]) expect((await four[1]!.put(key, "1")).status).toBe(200);
    }
    expect(restore.said).toContain(`0 Snapshot ${id} is restored`);
    expect(await read(four[3]!)).toEqual(atFirst);
  });

  it("refuses a manifest that no longer lists a part, and an upload of other bytes", async () => {
    collect();
    const single = await cluster.start("uploaded", { flags: [...alone, settings({})] });
    expect(command(single, "restore", backup)).toMatch(/^0 /);
    const copy = join(cluster.root, "altered");
    cpSync(backup, copy, { recursive: true });
    const manifest = JSON.parse(readFileSync(join(copy, "manifest.json"), "utf8")) as { parts: unknown[] };
    writeFileSync(
      join(copy, "manifest.json"),
      JSON.stringify({ ...manifest, parts: manifest.parts.slice(1) }),
    );
    expect(command(single, "restore", copy)).toMatch(/^1 The manifest of .* was altered/);
    const upload = await single.request(
      "PUT",
      `/api/v1/cluster-snapshots/part?id=${id}&node=node-1`,
      "other",
    );
    expect(errorOf(upload)).toMatch(/^409 bad_snapshot/);
  });

  it("changes nothing when a conflict strategy cannot hold the values", async () => {
    collect();
    const node = await cluster.start("other", {
      flags: [...alone, settings({ conflicts: { "": "last-write-wins" } })],
    });
    expect(command(node, "restore", backup)).toMatch(/^1 The key "both" .* 2 siblings.* Nothing was changed/);
    expect((await node.get("plain")).body["values"]).toEqual([]);
  });
});

describe("with a dead node", () => {
  it("a snapshot is taken and restored without it, and the node stores no late part", async () => {
    isSpent = true;
    await nodes[2].signal("SIGKILL");
    expect(errorOf(await ask("POST", "/restore?id=1"))).toContain("is missing: node-3 does not respond");
    const taken = await take();
    expect(taken).toMatchObject({ nodes: ["node-1", "node-2"], absent: ["node-3"] });
    await nodes[0].put("plain", "3");
    expect((await ask("POST", `/restore?id=${taken.id}`)).body["message"]).toContain("only on node-3");
    expect((await ask("DELETE", "?id=1")).body).toEqual({ id, unreachable: ["node-3"] });

    nodes[2] = await cluster.restart(nodes[2], { flags });
    await cluster.allAlive(nodes);
    expect(await read(nodes[2])).toMatchObject(second);
    expect(existsSync(join(nodes[2].dataDir, "cluster-snapshots", taken.id))).toBe(false);
    await eventually("node-3 to delete its part", async () => (await ask("DELETE", "?id=1")).status === 200);
    expect(await listedIds(nodes[2])).not.toContain(id);
  });
});
