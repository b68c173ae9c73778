/**
 * A cluster of each release in ./old is upgraded node by node, on its data directories, while clients write eventual and
 * strong keys. In every mix of versions each node takes both kinds of writes, and no acknowledged write is lost.
 */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterEach, beforeEach, expect, it, onTestFinished } from "vitest";
import { cliEntry } from "../../entries.ts";
import { BalancedLoad } from "./balanced-load.ts";
import { freePort, patient, TestCluster, type TestNode } from "./cluster.ts";
import { previousRelease, release, releaseWithCleanup, unpackRelease } from "./old/release.ts";
import { UpgradeClient } from "./upgrade-client.ts";

const names = ["node-1", "node-2", "node-3"];

/** Each node comes back as the present version. */
const steps = [
  ["node-1", "SIGTERM"],
  // The present version hands its keys and its vote to old nodes.
  ["node-1", "SIGTERM"],
  // The present version opens files that were not closed.
  ["node-2", "SIGKILL"],
  ["node-3", "SIGTERM"],
] as const;

let cluster: TestCluster;
beforeEach(() => void (cluster = new TestCluster()));
afterEach(() => cluster.end());

const lightcone = (...args: string[]) => promisify(execFile)(process.execPath, [cliEntry, ...args]);

/** The first step of the manual, with the present commands. Each must end with 0. */
async function backUp({ address }: TestNode): Promise<void> {
  const backup = join(cluster.root, "backup");
  await lightcone("cluster", "status", "--wait=1m", `--url=${address}`);
  await lightcone("cluster-snapshot", "take", `--url=${address}`);
  await lightcone("cluster-snapshot", "collect", "1", `--out=${backup}`, `--url=${address}`);
  await lightcone("cluster-snapshot", "verify", backup);
}

it.each([release, releaseWithCleanup])(
  "a cluster of %s is upgraded node by node, and loses no acknowledged write",
  async (commit) => {
    const ports = await Promise.all(names.map(() => freePort()));
    const flags = [...ports.map((port) => `--seed-node=127.0.0.1:${port}`), patient, "--request-timeout=2s"];
    const old = { flags, entry: unpackRelease(cluster.root, commit) };
    const nodes = new Map(names.map((name, index) => [name, cluster.spawn(name, ports[index]!, old)]));
    const running = (): TestNode[] => [...nodes.values()];
    await Promise.all(running().map((node) => node.ready()));
    await cluster.allAlive(running());

    const clients: UpgradeClient[] = [];
    onTestFinished(async () => void (await Promise.all(clients.map((client) => client.end()))));
    for (const consistency of ["eventual", "strong"] as const) {
      for (const number of [1, 2])
        clients.push(new UpgradeClient(`${consistency}-${number}`, nodes, consistency));
    }
    const allTakeWrites = () => Promise.all(clients.map((client) => client.hasWrittenThrough(running(), 4)));
    await allTakeWrites();
    await backUp(running()[0]!);

    for (const [name, signal] of steps) {
      const node = nodes.get(name)!;
      // Clients go on asking the node until it has ended.
      const { code } = await node.signal(signal);
      expect(code, node.stderr).toBe(signal === "SIGTERM" ? 0 : null);
      nodes.delete(name);
      await allTakeWrites();
      nodes.set(name, await cluster.restart(node, { flags }));
      await nodes.get(name)!.untilReady();
      await cluster.allAlive(running());
      await allTakeWrites();
    }
    await Promise.all(clients.map((client) => client.end()));

    for (const node of running()) {
      for (const client of clients) await client.expectNothingLost(node);
    }
  },
);

it(`a cluster of ${previousRelease} is upgraded by the steps of the manual, and no write fails`, async () => {
  const flags = ["--on-terminate=stay", "--shutdown-delay=1s", patient];
  const nodes = await cluster.startMany(3, { flags, entry: unpackRelease(cluster.root, previousRelease) });
  const load = new BalancedLoad(100);
  onTestFinished(() => load.end());
  for (const node of nodes) load.add(node);
  await load.moreWrites(30);

  await backUp(nodes[0]!);
  await Promise.all(nodes.map((node) => node.untilReady()));
  for (const [index, old] of nodes.entries()) {
    expect((await old.signal("SIGTERM")).code, old.stderr).toBe(0);
    const node = await cluster.restart(old, { flags });
    nodes[index] = node;
    load.add(node);
    await node.untilReady();
  }
  await load.moreWrites(30);
  await load.end();

  expect(load.failures).toEqual([]);
  for (const node of nodes) expect(await load.missingAt(node), node.id).toEqual([]);
});
