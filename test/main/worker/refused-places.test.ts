/** Places a node cannot use: one sentence on stderr, exit code 1, nothing changed on disk. */
import { spawn, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { takeUpLog } from "../storage/database-pages.ts";
import { eventually, patient, TestCluster, type TestNode } from "./cluster.ts";
import { workerEntry } from "../../entries.ts";

const files = ["--log=file", "--snapshots=file", "--clock-store=file"];
const alone = ["--n=1", "--r=1", "--w=1"];

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "lightcone-places-"));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

const written = new TestCluster();
afterAll(() => written.end());

/** By their flags, the directories that nodes have used and left. */
const left = new Map<string, string>();

/** Fills `dir` with what a node with these flags leaves. */
async function used(flags: readonly string[]): Promise<void> {
  const name = flags.join();
  if (!left.has(name)) {
    const dataDir = join(written.root, `used-${written.started.length}`);
    const node = await written.spawn("node-1", 0, { flags: [...alone, ...flags] }, dataDir).ready();
    await node.signal("SIGKILL");
    left.set(name, dataDir);
  }
  cpSync(left.get(name)!, dir, { recursive: true });
}

/** In a mount namespace of its own, where these commands have changed what is mounted. */
const mounted = (commands: string): readonly [string, ...string[]] => [
  "unshare",
  "-m",
  "sh",
  "-c",
  `${commands} && exec "$@"`,
  "sh",
];
const readOnly = (place: string) =>
  mounted(`mount --bind '${place}' '${place}' && mount -o remount,ro,bind '${place}'`);
const small = (place: string, size: string) => mounted(`mount -t tmpfs -o size=${size} tmpfs '${place}'`);

async function end(dataDir: string, flags: readonly string[], before: readonly string[] = []) {
  const node = ["--node-id=node-1", "--host=127.0.0.1", "--port=0", `--data-dir=${dataDir}`];
  const [program = "", ...words] = [...before, process.execPath, workerEntry, ...node, ...alone, ...flags];
  const child = spawn(program, words, {
    stdio: ["ignore", "ignore", "pipe"],
    timeout: 25_000,
  });
  let stderr = "";
  child.stderr.on("data", (text: Buffer) => (stderr += text.toString()));
  const code = await new Promise((done) => child.once("close", done));
  return { code, stderr };
}

/** Every file and what is in it; SQLite's index of a log, the lock, and what a kill left half written are nobody's data. */
function contentsOf(place: string, isOurs = (_name: string) => true): string[] {
  return readdirSync(place, { recursive: true, encoding: "utf8" })
    .filter(isOurs)
    .filter((name) => !name.endsWith("-shm") && !name.endsWith(".tmp") && !name.includes("node.lock"))
    .filter((name) => statSync(join(place, name)).isFile())
    .map((name) => `${name}: ${readFileSync(join(place, name)).toString("base64")}`)
    .filter((text) => !text.endsWith("node.db-wal: "))
    .sort();
}

async function expectRefused(
  dataDir: string,
  flags: readonly string[],
  sentence: RegExp,
  how: readonly string[] = [],
) {
  // Clocks are opened last: node.db has its write-ahead log taken up by then, and holds the same.
  const isLate = sentence.source.includes("clock");
  const contents = () => contentsOf(dataDir, (name) => !(isLate && name.startsWith("node.db")));
  const before = contents();
  const { code, stderr } = await end(dataDir, flags, how);
  expect(stderr).toMatch(sentence);
  expect(stderr.trim().split("\n"), "one sentence").toHaveLength(1);
  expect(code).toBe(1);
  expect(contents()).toEqual(before);
}

const probe = mkdtempSync(join(tmpdir(), "lightcone-probe-"));
const [command, ...words] = readOnly(probe);
const cannotMount = spawnSync(command, [...words, "true"]).status !== 0;
rmSync(probe, { recursive: true });
if (cannotMount)
  console.warn("Skipped: read-only file systems and full disks, for this user may not mount any.");

describe.skipIf(cannotMount)("a disk without room", () => {
  it.each([
    ["64k", []],
    ["4k", []],
    ["4k", files],
  ])("of %s, %s", async (size, flags) => {
    await expectRefused(dir, flags, /^The disk is full: make room for .*, then start/, small(dir, size));
  });
});

describe.skipIf(cannotMount)("a rebuild on a full disk", () => {
  it.each([
    [
      "a record",
      (bytes: Buffer) => bytes.fill(0, bytes.indexOf("damaged here"), bytes.indexOf("damaged here") + 1),
    ],
    ["the header", (bytes: Buffer) => bytes.fill(0, 0, 512)],
  ])("after damage to %s names the room that it needs, and an empty directory", async (_, damage) => {
    const flags = ["--n=2", "--r=1", "--w=2", patient];
    const cluster = new TestCluster();
    onTestFinished(() => cluster.end());
    const [first, second] = (await cluster.startMany(2, { flags })) as [TestNode, TestNode];
    await second.untilReady();
    const values = [
      ...Array.from({ length: 40 }, (_, index) =>
        createHash("shake256", { outputLength: 25_000 }).update(String(index)).digest("hex"),
      ),
      "damaged here",
      "last",
    ];
    for (const [index, value] of values.entries()) await first.put(`k${index}`, value);
    await second.signal("SIGKILL");
    takeUpLog(second.dataDir);
    const database = join(second.dataDir, "node.db");
    writeFileSync(database, damage(readFileSync(database)));

    const seed = `--seed-node=${first.address}`;
    /** Starts the node on a copy of its directory, on a disk with so much free space. */
    const withRoom = (mebibytes: number): TestNode => {
      const used = `$(df -k --output=used '${dir}' | tail -1)`;
      const wrapper = mounted(
        `mount -t tmpfs tmpfs '${dir}' && cp -r '${second.dataDir}'/. '${dir}' && mount -o remount,size=$((${used} + ${mebibytes * 1024}))k '${dir}'`,
      );
      return cluster.spawn(second.id, second.port, { flags: [...flags, seed], wrapper }, dir);
    };
    const expectResync = async (node: TestNode): Promise<void> => {
      await node.ready();
      await node.untilReady();
      expect((await node.request("GET", "/api/v1/status")).body["keys"]).toBe(values.length);
      await node.signal("SIGKILL");
    };
    // The disk fills in a later step.
    const late = withRoom(4);
    await eventually("the disk to fill", () => late.process.exitCode !== null, 20_000);
    await late.exit;
    expect(late.lastWords).toMatch(/up to \d+ MiB/);
    const refused = withRoom(1);
    expect((await refused.exit).code).toBe(1);
    expect(refused.lastWords).toMatch(/^The disk is full.*an empty --data-dir and a --seed-node/);
    await expectResync(withRoom(Number(/up to (\d+) MiB of free space/.exec(refused.lastWords)![1])));
    await expectResync(cluster.spawn(second.id, second.port, { flags: [...flags, seed] }, dir));
  });
});

describe.skipIf(cannotMount)("a read-only file system", () => {
  it.each([
    [[], /node\.db cannot be written: it is read-only\. Make it writable/],
    [files, /node\.db cannot be written: it is read-only\. Make it writable/],
  ])("with the data of a node, %s", async (flags, sentence) => {
    await used(flags);
    await expectRefused(dir, flags, sentence, readOnly(dir));
  });

  it("with nothing on it", async () => {
    await expectRefused(dir, [], /cannot be written: it is read-only\. Make it writable/, readOnly(dir));
    expect(readdirSync(dir)).toEqual([]);
  });

  it("on which the directory would have to be made", async () => {
    const { code, stderr } = await end(join(dir, "new"), [], readOnly(dir));
    expect(stderr).toMatch(
      /^The data directory .* cannot be made: it is read-only\. Make it writable, .*\n$/,
    );
    expect(code).toBe(1);
  });
});

describe("what cannot be read", () => {
  it.each([
    ["node.db", /node\.db cannot be opened: there is a directory of that name/],
    ["log/00000001.log", /log cannot be read; check the disk and its permissions/],
    ["clocks/node-1.clock.json", /is a directory where a vector clock should be; move it away/],
  ])("%s, where a directory has its name", async (name, sentence) => {
    await used(files);
    rmSync(join(dir, name), { force: true });
    mkdirSync(join(dir, name));
    await expectRefused(dir, files, sentence);
  });

  it.each([
    ["log", /transaction log .*cannot be/],
    ["snapshots", /snapshots? .*cannot be/],
    ["clocks", /clocks? .*cannot be/],
  ])("%s, where a file has its name", async (name, sentence) => {
    await used(files);
    rmSync(join(dir, name), { recursive: true, force: true });
    writeFileSync(join(dir, name), "in the way");
    await expectRefused(dir, files, sentence);
  });
});
