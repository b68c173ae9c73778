/**
 * Lets a release write the data directories of ./folders.ts. Run it once for each release, and commit the archives:
 *
 *     node test/main/worker/old/write.ts COMMIT
 *
 * The release runs from its sources in the repository's history, with the installed packages. Its nodes end by SIGKILL.
 * A release that stores something new needs a history here that stores it. Existing archives are left alone.
 */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import {
  existsSync,
  globSync,
  mkdtempDisposableSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { noise } from "../../../noise.ts";
import { eventually, patient, TestCluster, type TestNode } from "../cluster.ts";
import { Clients, conflicts } from "../procedures/clients.ts";
import { archivesFolder, holdPorts, order, pack, ports, visits } from "./folders.ts";

/** What a history can do. `nodes` begins with one node, and has N = 1, so nobody can resync it. */
interface Stage {
  readonly cluster: TestCluster;
  readonly nodes: TestNode[];
  readonly start: (id: string, ...flags: string[]) => Promise<TestNode>;
}

/** Clients write before and after `between`. Then all nodes are killed, and `after` runs. */
interface History {
  /** The first version that can do this. */
  readonly since: string;
  readonly storage: readonly ("sqlite" | "file")[];
  readonly flags?: readonly string[];
  readonly hasStrongKeys?: boolean;
  readonly between: (stage: Stage) => Promise<void>;
  readonly after?: (stage: Stage) => void;
}

const commit = process.argv[2];
assert(commit !== undefined, "Name the commit of the release.");
const root = join(import.meta.dirname, "../../../..");
using sources = mkdtempDisposableSync(join(tmpdir(), "lightcone-release-"));
const tar = join(sources.path, "sources.tar");
execFileSync("git", ["archive", `--output=${tar}`, commit, "main", "shared", "assets", "package.json"], {
  cwd: root,
});
execFileSync("tar", ["-xf", tar, "-C", sources.path]);
symlinkSync(join(root, "node_modules"), join(sources.path, "node_modules"), "junction");
const { version } = JSON.parse(readFileSync(join(sources.path, "package.json"), "utf8")) as {
  version: string;
};
/** It has no Raft, and stores only the last 16 idempotency keys. */
const isFirstRelease = commit.startsWith("ff53629");

// The command's own entry needs a build.
const command = join(sources.path, "command.mjs");
writeFileSync(command, 'await (await import("./main/cli/bundle.ts")).runCommandLine();');
const lightcone = (...args: string[]): string =>
  execFileSync(process.execPath, [command, ...args], { encoding: "utf8" });

async function snapshot({ nodes }: Stage): Promise<void> {
  assert.equal((await nodes[0]!.request("POST", "/api/v1/snapshot")).status, 200);
}

async function cleanUp({ cluster, nodes, start }: Stage): Promise<void> {
  const { address } = nodes[0]!;
  nodes.push(await start("node-2", `--seed-node=${address}`, "--existing-cluster"));
  await nodes[1]!.untilReady();
  await cluster.allAlive(nodes);
  assert.match(
    lightcone("cluster", "cleanup", `--url=${address}`),
    /^node-1 has cleaned up [1-9]\d* keys\./m,
  );
}

/** Replaces the node's directory by the file `backup`. */
function backUp({ cluster, nodes }: Stage): string {
  const backup = join(cluster.root, "backup");
  lightcone("snapshot", nodes[0]!.dataDir, "--out", backup);
  rmSync(nodes[0]!.dataDir, { recursive: true });
  return backup;
}

const both = ["sqlite", "file"] as const;
const histories: Readonly<Record<string, History>> = {
  // Since 0.8.0, the log has deltas.
  plain: { since: "0.1.0", storage: both, hasStrongKeys: !isFirstRelease, between: snapshot },
  // Versions 0.9.0 to 0.10.7 log their downgrade mark at the start after a cleanup.
  cleanup: {
    since: "0.8.0",
    storage: both,
    async between(stage) {
      await cleanUp(stage);
      await stage.nodes[0]!.signal("SIGKILL");
      stage.nodes[0] = await stage.start("node-1");
      await stage.nodes[0].untilReady();
      await stage.cluster.allAlive(stage.nodes);
    },
  },
  "cleanup-snapshot": {
    since: "0.9.0",
    storage: both,
    async between(stage) {
      await cleanUp(stage);
      await snapshot(stage);
    },
  },
  "delta-bases": {
    since: "0.9.0",
    storage: both,
    flags: ["--log-retention=16KiB"],
    async between(stage) {
      const [node] = stage.nodes as [TestNode];
      // The log will begin among these writes, so it lacks the base of the next delta.
      for (let index = 0; index < 60; index++)
        await node.put(`filler-${index}`, noise(300 * (index + 1)).toString("hex", 300 * index));
      assert.equal((await order(node, "after-the-filler")).status, 200);
      await snapshot(stage);
      await node.put("between the snapshots", "v");
      await snapshot(stage);
      await eventually(
        "the bases",
        () => globSync("delta-bases/*.snapshot", { cwd: node.dataDir }).length > 0,
      );
    },
  },
  // The node withholds its keys.
  restored: {
    since: "0.10.1",
    storage: ["sqlite"],
    between: snapshot,
    after(stage) {
      const backup = backUp(stage);
      lightcone("restore", backup, stage.nodes[0]!.dataDir);
      rmSync(backup);
    },
  },
  zone: { since: "0.10.1", storage: both, flags: ["--zone=eu-a"], hasStrongKeys: true, between: snapshot },
  "zone-backup": {
    since: "0.10.1",
    storage: ["sqlite"],
    flags: ["--zone=eu-a"],
    between: snapshot,
    after: backUp,
  },
};

async function write(history: History, storage: string, name: string, cluster: TestCluster): Promise<void> {
  const flags = [
    ...["n", "r", "w"].map((flag) => `--${flag}=1`),
    ...["log", "snapshots", "clock-store"].map((flag) => `--${flag}=${storage}`),
    `--replication=${JSON.stringify({ conflicts })}`,
    "--recovery=strict",
    patient,
    ...(history.flags ?? []),
    ...(storage === "file" && history === histories["delta-bases"] ? ["--segment-size=16KiB"] : []),
  ];
  const entry = join(sources.path, "main/worker/main.ts");
  const start = (id: string, ...more: string[]): Promise<TestNode> =>
    cluster.spawn(id, ports[id]!, { entry, flags: [...flags, ...more] }).ready();
  const nodes = [await start("node-1")];
  const clients = new Clients(() => nodes, history.hasStrongKeys === true);
  const use = async (names: readonly string[]): Promise<void> => {
    await clients.round();
    await clients.round();
    assert.equal((await nodes[0]!.request("POST", "/api/v1/call/counter/increment", visits)).status, 200);
    for (const each of names) assert.equal((await order(nodes[0]!, each)).status, 200);
  };
  // A key with more than 32 idempotency keys is logged as deltas.
  const orders = Array.from({ length: 40 }, (_, index) => `order-${index}`);
  await use(orders.slice(0, 35));
  await history.between({ cluster, nodes, start });
  await use(orders.slice(35));
  await Promise.all(nodes.map((node) => node.signal("SIGKILL")));
  history.after?.({ cluster, nodes, start });

  const stored = isFirstRelease ? orders.slice(-16) : orders;
  const ids = nodes.map(({ id }) => id);
  pack(cluster.root, { nodes: ids, flags, clients: clients.state, orders: stored, visits: 2 }, name);
}

// They stay reserved until this process ends.
await holdPorts();
for (const [title, history] of Object.entries(histories)) {
  if (version.localeCompare(history.since, "en", { numeric: true }) < 0) continue;
  for (const storage of history.storage) {
    const name = `${version}-${commit}/${title}-${storage}.zip.br`;
    if (existsSync(join(archivesFolder, name))) continue;
    const cluster = new TestCluster();
    await write(history, storage, name, cluster).finally(() => cluster.end());
    process.stdout.write(`${name}\n`);
  }
}
