/** The operator of a cluster of real nodes, with the single steps of which the manual's procedures consist. */
import { execFile } from "node:child_process";
import { cpSync, existsSync, globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect } from "vitest";
import { inProcess } from "../../../command/in-process.ts";
import { cliEntry } from "../../../entries.ts";
import { eventually, freePort, patient, TestCluster, type TestNode } from "../cluster.ts";
import { Clients, conflicts } from "./clients.ts";
import { DiskOracle } from "./disk-oracle.ts";

export interface Setup {
  readonly nodes: number;
  readonly hasStrongKeys: boolean;
  /** Tombstones are purged within seconds. */
  readonly hasPurges: boolean;
  /** Turns on hints and read repair, which can hide a fault. Anti-entropy always waits for `repair`. */
  readonly hasRepairs: boolean;
  /** By default 3, if there are so many nodes. */
  readonly n?: number;
  readonly flags?: readonly string[];
}

export class Operator {
  readonly clients: Clients;
  /** The flags of each start from now on. Nodes go to their number of `zones` in turn. */
  readonly settings: { n: number; virtualNodes?: number; zones?: number };
  readonly #cluster = new TestCluster();
  /** The newest process of each member. */
  readonly #nodes = new Map<string, TestNode>();
  readonly #ports = new Map<string, number>();
  readonly #setup: Setup;
  readonly #oracle = new DiskOracle();
  /** True from the harm to a disk until the next start. */
  #isHarmed = false;
  #names = 0;
  #backups = 0;

  constructor(setup: Setup) {
    this.#setup = setup;
    this.clients = new Clients(() => [...this.#nodes.values()], setup.hasStrongKeys);
    this.settings = { n: setup.n ?? Math.min(3, setup.nodes) };
  }

  /** See ./disk-oracle.ts. */
  valuesGone(): string[] {
    return this.#oracle.findings(
      this.clients.record,
      this.members.map((id) => this.node(id)),
    );
  }

  get members(): string[] {
    return [...this.#ports.keys()];
  }

  /** What all processes have printed, in the order of their starts. */
  get output(): string {
    return this.#cluster.started.map(({ id, stderr }) => `--- ${id}\n${stderr}`).join("");
  }

  node(id: string): TestNode {
    return this.#nodes.get(id)!;
  }

  others(id: string): string[] {
    return this.members.filter((other) => other !== id);
  }

  /** Starts new members, and waits until all are ready. */
  async add(count: number, ...flags: string[]): Promise<void> {
    const ids = Array.from({ length: count }, () => `node-${++this.#names}`);
    for (const id of ids) this.#ports.set(id, await freePort());
    await this.start(ids, ...flags);
    await this.#cluster.allAlive([...this.#nodes.values()]);
  }

  /** Kills a node for good. It is no longer a seed, and clients no longer ask it. */
  async remove(id: string): Promise<void> {
    await this.kill(id);
    this.#nodes.delete(id);
    this.#ports.delete(id);
    this.#oracle.forget(id);
  }

  /** Starts a node on its folder, without waiting for it. */
  spawn(id: string, ...more: string[]): TestNode {
    return this.#spawn(id, more, false);
  }

  /** The same, but its messages of this kind are lost. */
  spawnWithout(id: string, message: string): TestNode {
    const node = this.#spawn(id, [], true);
    node.tell({ kind: "rules", rules: [{ id: 1, rule: { do: "drop", message }, seen: {} }] });
    return node;
  }

  #spawn(id: string, more: readonly string[], control: boolean): TestNode {
    for (const node of this.#nodes.values()) if (node.id === id || this.#isHarmed) this.#oracle.read(node);
    this.#isHarmed = false;
    const { nodes, hasPurges, hasRepairs } = this.#setup;
    const { n, virtualNodes, zones } = this.settings;
    const quorum = Math.floor(n / 2) + 1;
    const replication = {
      conflicts,
      antiEntropyInterval: 0,
      ...(!hasRepairs && { hints: false, readRepair: "off" }),
      ...(hasPurges && { tombstoneLifetime: "5s", hintLifetime: "2s" }),
    };
    const flags = [
      patient,
      "--on-terminate=stay",
      "--shutdown-delay=0",
      // A request that waits for a stopped node must end soon. A single node waits for nobody.
      ...(nodes > 1 ? ["--request-timeout=2s"] : []),
      "--log=file",
      `--n=${n}`,
      `--r=${quorum}`,
      `--w=${quorum}`,
      `--replication=${JSON.stringify(replication)}`,
      ...(virtualNodes === undefined ? [] : [`--virtual-nodes=${virtualNodes}`]),
      ...(zones === undefined ? [] : [`--zone=zone-${Number(id.split("-")[1]) % zones}`]),
      ...this.others(id).map((other) => `--seed-node=127.0.0.1:${this.#ports.get(other)}`),
      ...(this.#setup.flags ?? []),
      ...more,
    ];
    const node = this.#cluster.spawn(id, this.#ports.get(id)!, { flags, control });
    this.#nodes.set(id, node);
    return node;
  }

  /** Starts these nodes, and waits until all members are ready. */
  async start(ids: readonly string[], ...flags: string[]): Promise<void> {
    for (const id of ids) this.spawn(id, ...flags);
    await this.untilReady();
  }

  async untilReady(): Promise<void> {
    for (const node of this.#nodes.values()) await node.ready();
    for (const node of this.#nodes.values()) {
      await eventually(`${node.id} to be ready`, async () => {
        const { status, body } = await node.request("GET", "/readyz");
        if (status !== 200) throw new Error(JSON.stringify(body));
        return true;
      });
    }
  }

  /** Stops the nodes one after the other. Their places stay. */
  async stop(...ids: string[]): Promise<void> {
    for (const id of ids)
      expect((await this.node(id).signal("SIGTERM")).code, `the exit code of ${id}`).toBe(0);
  }

  async kill(...ids: string[]): Promise<void> {
    await Promise.all(ids.map((id) => this.node(id).signal("SIGKILL")));
  }

  /** Runs `lightcone` against a node, and returns its output. The manual says to repeat these commands if they fail. */
  command(id: string, ...args: string[]): Promise<string> {
    return eventually(`lightcone ${args.join(" ")}`, () =>
      lightcone(...args, `--url=${this.node(id).address}`),
    );
  }

  /** Evicts a removed node. It needs `--force`, because these nodes are too patient to declare another dead. */
  evict(id: string): Promise<string> {
    return this.command(this.members[0]!, "cluster", "evict", id, "--force");
  }

  /** Starts the Raft groups again, after a majority of their members have lost their votes. */
  async recoverRaft(id: string): Promise<void> {
    await this.#cluster.allAlive([...this.#nodes.values()]);
    await eventually(`${id} to recover Raft`, async () => {
      const { status, body } = await this.node(id).request("POST", "/api/v1/raft/recover", {
        accept_data_loss: true,
      });
      if (status !== 200) throw new Error(JSON.stringify(body));
      return true;
    });
  }

  newBackupPath(): string {
    return join(this.#cluster.root, `backup-${++this.#backups}`);
  }

  /** Backs up a stopped node, and returns the file. */
  backUp(id: string): string {
    const file = this.newBackupPath();
    const { status, stderr } = inProcess(["snapshot", this.node(id).dataDir, `--out=${file}`]);
    expect(status, stderr).toBe(0);
    return file;
  }

  async restore(id: string, file: string, ...flags: string[]): Promise<void> {
    if (existsSync(this.node(id).dataDir)) this.#oracle.read(this.node(id));
    this.#isHarmed = true;
    await lightcone("restore", file, this.node(id).dataDir, "--force", ...flags);
  }

  /** Copies the directory of a stopped node, like `cp -a`. Returns the function that puts the copy back. */
  copyDirectory(id: string): () => void {
    const [{ dataDir }, copy] = [this.node(id), this.newBackupPath()];
    cpSync(dataDir, copy, { recursive: true, preserveTimestamps: true });
    return () => {
      this.wipe(id);
      cpSync(copy, dataDir, { recursive: true, preserveTimestamps: true });
    };
  }

  wipe(id: string): void {
    rmSync(this.node(id).dataDir, { recursive: true });
    this.#harmed(id);
  }

  /** Writes a new key that this node owns, as a place in its log for `damage`. */
  markLog(id: string): Promise<string> {
    return eventually(`a new key in the log of ${id}`, async () => {
      const [key] = await this.clients.create(1);
      return this.#segmentWith(id, key!) !== undefined && key;
    });
  }

  /** Overwrites a stopped node's log with zeros, from the first record with `text` to the first with `lastText`. */
  damage(id: string, text: string, lastText = text): void {
    const file = this.#segmentWith(id, text);
    if (file === undefined) throw new Error(`The log of ${id} has no record with "${text}".`);
    const bytes = readFileSync(file);
    writeFileSync(file, bytes.fill(0, bytes.indexOf(text), bytes.indexOf(lastText) + 1));
    this.#harmed(id);
  }

  async keysAt(id: string): Promise<string[]> {
    const { body } = await this.node(id).request("GET", "/api/v1/keys?limit=10000");
    return (body["keys"] as { key: string }[]).map(({ key }) => key);
  }

  /** Deletes the keys, and waits until no member has their tombstones. */
  async purge(keys: readonly string[]): Promise<void> {
    await this.clients.delete(keys);
    for (const id of this.members)
      await eventually(
        `${id} to purge`,
        async () => !(await this.keysAt(id)).some((key) => keys.includes(key)),
      );
  }

  /** Runs anti-entropy until all owners agree. It repairs stale copies, and spreads wrong ones. */
  async repair(): Promise<void> {
    const nodes = [...this.#nodes.values()];
    await eventually("anti-entropy to make the replicas equal", async () => {
      const roots = await Promise.all(nodes.map(rootsAt));
      let areEqual = true;
      for (const [index, node] of nodes.entries()) {
        const differs = ({ id }: TestNode, other: number) =>
          [...roots[index]!].some(
            ([range, root]) => range.split(",").includes(id) && roots[other]!.get(range) !== root,
          );
        for (const peer of nodes.filter(differs)) {
          areEqual = false;
          await node.request("POST", `/api/v1/anti-entropy?peer=${peer.id}`);
        }
      }
      return areEqual;
    });
  }

  end(): Promise<void> {
    return this.#cluster.end();
  }

  #harmed(id: string): void {
    this.#oracle.forget(id);
    this.#isHarmed = true;
  }

  #segmentWith(id: string, text: string): string | undefined {
    const log = join(this.node(id).dataDir, "log");
    const files = globSync("*.log", { cwd: log })
      .toSorted()
      .map((name) => join(log, name));
    return files.find((file) => readFileSync(file).includes(text));
  }
}

async function lightcone(...args: string[]): Promise<string> {
  return (await promisify(execFile)(process.execPath, [cliEntry, ...args], { timeout: 60_000 })).stdout;
}

/** The Merkle roots of the ranges that the node owns. A range is named by its owners. */
async function rootsAt(node: TestNode): Promise<Map<string, string>> {
  const { body } = await node.request("GET", "/api/v1/merkle-tree");
  const ranges = body["ranges"] as { range: string; root: string; keys: number }[];
  const owned = ranges.filter(({ range, keys }) => keys > 0 && range.split(",").includes(node.id));
  return new Map(owned.map(({ range, root }) => [range, root]));
}
