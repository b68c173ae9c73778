/** The operator always has a next step: each test takes the command or flag out of a message, and runs it in that state. */
import { execSync, spawnSync } from "node:child_process";
import { chmodSync, globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { inProcess } from "../../../../command/in-process.ts";
import { wordsOf } from "../../../../docs/guides/guide.ts";
import { sharedSetup } from "../../../../shared-setup.ts";
import { skipped } from "../../../../skipped.ts";
import { eventually, freePort, TestCluster, type TestNode } from "../../../worker/cluster.ts";

let cluster: TestCluster;
let one: TestNode, two: TestNode, three: TestNode;

const stay = ["--on-terminate=stay", "--shutdown-delay=0"];
const strong = "?consistency=strong";

function taken(text: string, pattern: RegExp): string[] {
  expect(text).toMatch(pattern);
  return pattern.exec(text)!.slice(1);
}

const status = (node: TestNode, ...more: string[]): string =>
  inProcess(["cluster", "status", `--url=${node.address}`, ...more]).stdout;

const matchIn = (text: () => string, pattern: RegExp): Promise<string[]> =>
  eventually(`${pattern}`, () => taken(text(), pattern));

async function healthy(...nodes: TestNode[]): Promise<string> {
  await cluster.allAlive(nodes);
  const printed = status(one, "--wait=1m");
  expect(printed).toMatch(/The cluster is healthy\.\n$/);
  return printed;
}

/** Starts the node again beside node-1, without waiting for it. */
async function again(node: TestNode, flags: readonly string[], dataDir = node.dataDir): Promise<TestNode> {
  await node.signal("SIGKILL");
  const settings = { flags: [...stay, `--seed-node=${one.address}`, ...flags] };
  return cluster.spawn(node.id, node.port, settings, dataDir);
}

async function refusalOf(node: TestNode): Promise<string> {
  expect((await node.exit).code).toBe(2);
  return node.lastWords;
}

async function startThree(flagsOf: (number: number) => string[]): Promise<void> {
  cluster = new TestCluster();
  one = await cluster.start("node-1", { flags: [...stay, ...flagsOf(1)] });
  const joined = (number: number) =>
    cluster.start(`node-${number}`, { flags: [...stay, `--seed-node=${one.address}`, ...flagsOf(number)] });
  [two, three] = await Promise.all([joined(2), joined(3)]);
  await healthy(one, two, three);
  expect((await one.put("eventual", "kept", undefined, "?w=3")).status).toBe(200);
}

const expectKeptAt = async (node: TestNode): Promise<void> =>
  expect((await node.get("eventual")).body).toMatchObject({ value: "kept" });

/** Sends the dry run, and then the body that its response names. */
async function recoverAt(node: TestNode, path: string): Promise<void> {
  const { error } = (await node.request("POST", path)).body as { error: { message: string } };
  const [body] = taken(error.message, /send (\{.*?\})/);
  const response = await node.request("POST", path, body);
  expect(response.status, JSON.stringify(response.body)).toBe(200);
}

const recovery = /POST (\S+\/recover)/;

describe("a cluster with two zones", () => {
  const setup = sharedSetup(
    () => startThree((number) => [`--zone=${number === 2 ? "b" : "a"}`]),
    () => cluster.end(),
  );

  it("a node that moves with a lost disk is evicted, and its older backup gives way to an empty directory", async () => {
    const backup = join(cluster.root, "backup");
    await three.signal("SIGKILL");
    expect(inProcess(["snapshot", three.dataDir, "--out", backup]).status).toBe(0);

    const moved = ["--zone=b", "--existing-cluster"];
    three = await again(three, moved, join(cluster.root, "moved"));
    const [eviction] = taken(await refusalOf(three), /"lightcone (.+?)"/);
    await eventually("node-3 to be dead", async () => (await one.beliefs())["node-3"] === "dead");
    expect(inProcess([...wordsOf(eviction!), `--url=${one.address}`]).status).toBe(0);
    three = await (await again(three, moved)).ready();
    expect(await healthy(one, two, three)).toContain("Zone b has node-2 and node-3.");

    const { stdout } = inProcess(["restore", backup, join(cluster.root, "restored")]);
    three = await again(three, wordsOf(taken(stdout, /^Start it with: lightcone node (.+)/m)[0]!));
    const flags = taken(await refusalOf(three), /on an empty directory, with (\S+) and (\S+)\./);
    three = await (await again(three, flags, join(cluster.root, "empty"))).ready();
    expect(await healthy(one, two, three)).toContain("Zone b has node-2 and node-3.");
    await expectKeptAt(three);
  });

  it("gets a third zone, and then the voters that status names", async () => {
    setup.spoil();
    await one.put("k", "v", undefined, strong);
    const advice = await healthy(one, two, three);
    expect(advice).not.toContain("raft/voters");
    const [flag] = taken(advice, /no majority\..* 3 zones.* another (--\w+)/);

    const flags = [...stay, `--seed-node=${one.address}`, "--existing-cluster"];
    const refused = await cluster.start("node-4", { flags });
    expect(await matchIn(() => refused.said, /Start node-4 with (--\w+)/)).toEqual([flag]);
    const four = await (await again(refused, ["--existing-cluster", `${flag}=c`])).ready();
    await healthy(one, two, three, four);

    const [path, body] = await matchIn(() => status(one), /of the 4 voters.* POST (\S+) with (\{.*\})/);
    await eventually("the change", async () => (await one.request("POST", path!, body)).status === 200);
    await eventually("no warning", () => !status(one).includes("its loss"));
  });
});

describe("a cluster without zones", () => {
  sharedSetup(
    () => startThree(() => ["--log=file"]),
    () => cluster.end(),
  );

  it("status says why a running member is refused, for as long as it runs", async () => {
    three = await again(three, ["--log=file", "--zone=c"]);
    const [flag] = await matchIn(() => status(one), /^node-3 counts as dead, .* node-3 without (--\w+)/m);
    expect(flag).toBe("--zone");
    expect(status(one)).not.toContain("evict");
    await three.signal("SIGKILL");
    await matchIn(() => status(one), /^node-3 is dead: start it again/m);
    three = await again(three, ["--log=file", "--gossip=false"]);
    await matchIn(() => status(one), /^node-3 counts as dead, but runs at/m);
    three = await (await again(three, ["--log=file"])).ready();
    await healthy(one, two, three);
    await expectKeptAt(three);
  });

  it.each([
    ["--n=2", /node-1 (?:runs )?with (--n=\d)/],
    ["--cluster=other", /node-1 (?:belongs )?to cluster "(\w+)".* the same (--\w+)/],
  ])("a node with %s joins with the flag in its log", async (wrong, pattern) => {
    const flags = [`--seed-node=${one.address}`, "--existing-cluster"];
    const refused = await cluster.start(`joiner${wrong.length}`, { flags: [...flags, wrong] });
    const right = (await matchIn(() => refused.said, pattern)).toReversed().join("=");
    const joined = await again(refused, ["--existing-cluster", right], `${refused.dataDir}-new`);
    await healthy(one, two, three, await joined.ready());
    await joined.leave();
  });

  it("every node names Raft's recovery when two of three logs are damaged", async () => {
    await one.put("k", "strong", undefined, strong);
    await one.put("mark", "the flipped one", undefined, "?w=3");
    await one.put("last", "after the damage", undefined, "?w=3");
    await healthy(one, two, three);
    await Promise.all([two, three].map((node) => node.signal("SIGKILL")));
    for (const { dataDir } of [two, three]) {
      for (const file of globSync(join(dataDir, "log", "*.log")))
        writeFileSync(file, readFileSync(file, "latin1").replaceAll("the flipped", "The flipped"), "latin1");
    }
    [two, three] = [await again(two, ["--log=file"]), await again(three, ["--log=file"])];
    await Promise.all([two.ready(), three.ready()]);

    for (const node of [one, two, three]) {
      await matchIn(() => node.said, recovery);
      await matchIn(() => status(node), recovery);
    }
    // A damaged node that had not applied the write yet would refuse, and name node-1.
    await recoverAt(one, taken(status(two), recovery)[0]!);
    await healthy(one, two, three);
    expect((await three.get("k", strong)).body).toMatchObject({ value: "strong" });
  });
});

it("status is not healthy while two sets of Raft groups meet, and names the recovery", async () => {
  cluster = new TestCluster();
  onTestFinished(() => cluster.end());
  const settings = { flags: ["--n=1", "--r=1", "--w=1"] };
  [one, two] = await Promise.all([cluster.start("node-1", settings), cluster.start("node-2", settings)]);
  for (const node of [one, two]) await node.put("k", node.id, undefined, strong);
  await two.request("POST", "/gossip/join", { address: one.address });
  await cluster.allAlive([one, two]);
  const [path] = await matchIn(() => status(one), recovery);
  expect(status(one, "--wait=3s")).not.toContain("healthy");
  await recoverAt(one, path!);
  await healthy(one, two);
  expect((await two.get("k", strong)).body).toMatchObject({ value: "node-1" });
});

function begin(): void {
  cluster = new TestCluster();
  onTestFinished(() => cluster.end());
}

describe("a node that cannot start", () => {
  const alone = ["--n=1", "--r=1", "--w=1"];

  it("on a locked directory starts on another one, and on this one when its holder has stopped", async () => {
    begin();
    one = await cluster.start("node-1", { flags: alone });
    await one.put("eventual", "kept");
    const port = await freePort();
    const second = (...flags: string[]) => cluster.spawn("node-1", port, { flags: [...alone, ...flags] });
    const refused = second();
    await refused.exit;
    const [flag] = taken(refused.lastWords, /stop that node first, or choose another (--[\w-]+)/);
    await (await second(`${flag}=${join(cluster.root, "other")}`).ready()).signal("SIGKILL");
    await one.signal("SIGTERM");
    await expectKeptAt(await second().ready());
  });

  // In a user namespace of its own, root has only the rights of an owner.
  const wrapper = process.getuid?.() === 0 ? ["unshare", "--user"] : [];
  const isOpenToAll =
    process.platform === "win32" ||
    (wrapper.length > 0 && spawnSync("unshare", ["--user", "true"]).status !== 0);

  it.skipIf(skipped(isOpenToAll, "a file's mode keeps nobody out here"))(
    "without a permission starts when the named file is writable",
    async () => {
      begin();
      const settings = { flags: alone, wrapper };
      one = await cluster.start("node-1", settings);
      await one.put("eventual", "kept");
      await one.signal("SIGKILL");
      chmodSync(join(one.dataDir, "node.db"), 0o444);
      const refused = cluster.spawn(one.id, one.port, settings);
      await refused.exit;
      const [path] = taken(refused.lastWords, /^(\S+) cannot be written.* Make it writable/);
      chmodSync(path!, 0o644);
      await expectKeptAt(await cluster.restart(refused, settings));
    },
  );

  const lacksOpenssl = spawnSync("openssl", ["version"]).status !== 0;

  it.skipIf(skipped(lacksOpenssl, "openssl is not installed"))(
    "with an empty secret file starts when it is filled, and a peer joins with the same file",
    async () => {
      begin();
      const file = join(cluster.root, "secret");
      writeFileSync(file, "");
      const settings = { flags: [...alone, `--secret-file=${file}`] };
      const refused = cluster.spawn("node-1", await freePort(), settings);
      writeFileSync(file, execSync(taken(await refusalOf(refused), /fill it with: (.+)/)[0]!));
      one = await cluster.restart(refused, settings);

      const flags = [...alone, `--seed-node=${one.address}`, "--existing-cluster"];
      const stranger = await cluster.start("node-2", { flags });
      const [flag] = await matchIn(() => stranger.said, /start both nodes with the same (--[\w-]+)/);
      await healthy(one, await (await again(stranger, [...flags, `${flag}=${file}`])).ready());
    },
  );
});

it("a leave that fails on withheld keys succeeds after the steps that the refusals name", async () => {
  await startThree(() => []);
  onTestFinished(() => cluster.end());
  const [backup, restored] = [join(cluster.root, "backup"), join(cluster.root, "restored")];
  await Promise.all([one, two, three].map((node) => node.signal("SIGKILL")));
  expect(inProcess(["snapshot", three.dataDir, "--out", backup]).status).toBe(0);
  expect(inProcess(["restore", backup, restored]).status).toBe(0);
  three = await (await again(three, [], restored)).ready();
  const decommission = (...more: string[]) =>
    inProcess(["cluster", "decommission", `--url=${three.address}`, ...more]);

  const [force] = taken(decommission().stderr, /or use (--\w+)/);
  const failed = decommission(force!);
  expect(failed.status).toBe(1);
  const absent = taken(failed.stderr, /it withholds 1 key .* Start (\S+) and (\S+) first/);
  expect(absent).toEqual([one.id, two.id]);
  one = await cluster.restart(one, { flags: stay });
  two = await (await again(two, [])).ready();
  await healthy(one, two, three);
  expect(decommission(force!).status).toBe(0);
  await expectKeptAt(one);
});
