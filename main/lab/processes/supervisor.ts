/**
 * Manages the processes of a cluster: starts them, talks to them, and ends them. In a joined cluster it only talks
 * to the nodes.
 *
 * All nodes are started at once, each with the addresses of all others. Ports are chosen once and kept over restarts,
 * because the other nodes know a node by its address.
 *
 * A node gets its link settings when its process is created, so that they are waiting for it, and again when it serves.
 * So no message can cross a partition while a node starts.
 */
import { randomBytes } from "node:crypto";
import { badInput, LabError } from "../../../shared/contract/errors.ts";
import type { ClockStoreKind, LinkSettings, NodeStatus } from "../../../shared/contract/state.ts";
import { storageDefaults, type StorageSettings } from "../../../shared/contract/storage.ts";
import { asNodeId } from "../../../shared/ids.ts";
import type { Capacity } from "../../../shared/node/request-queue.ts";
import { nodeIn } from "../../../shared/lab/node-checks.ts";
import { NodeNumbers } from "../../../shared/lab/node-numbers.ts";
import { Zones } from "../../../shared/lab/zones.ts";
import type { LabToNode, NodeToLab } from "../../worker/control.ts";
import type { Roster } from "../roster.ts";
import { exitSentence } from "./exit-sentence.ts";
import { Guard } from "./guard.ts";
import type { LinkTable } from "../../../shared/lab/network/link-table.ts";
import { ManagedNode, type NodeOwner } from "./managed-node.ts";
import { type ReservedPort, reservePorts, reservePortsAgain } from "./ports.ts";
import { problemOfFolders } from "../../files/folder-names.ts";
import type { Recorder } from "../../sessions/recorder.ts";
import type { RuleTable } from "../../../shared/lab/network/rule-table.ts";
import type { NodeStorageLocation } from "../disks/storage-files.ts";
import { type NodeBackend, type NodeContact, type NodeExit, starterOf } from "../backend.ts";

export interface ClusterSettings {
  readonly name: string;
  readonly clockStore: ClockStoreKind;
  /** Settings that differ from the usual ones. */
  readonly storage?: Partial<StorageSettings>;
  /** Secret with which nodes authenticate each other; a new one when absent. */
  readonly secret?: string;
  /** The folder of a scenario's run. It is useless after this process was killed, and is deleted then. */
  readonly scratch?: string;
  /** Initial settings of every link. */
  readonly link?: Partial<LinkSettings>;
}

export interface SupervisorOptions {
  readonly settings: ClusterSettings;
  readonly backend: NodeBackend;
  readonly links: LinkTable;
  readonly rules: RuleTable;
  readonly recorder: Recorder;
  /** A node can receive messages from now on. A new process does not serve yet. */
  readonly onSpawned: () => void;
  /** Gets each message of a node, after the supervisor. */
  readonly onMessage?: (message: NodeToLab) => void;
  readonly onExit?: (node: ManagedNode) => void;
  readonly dataDirOf: (node: string) => string;
  /** `isUrgent`: the status of a process has changed. */
  readonly onChange: (isUrgent?: boolean) => void;
  /** Called before a change of the cluster's nodes or of their settings takes effect. */
  readonly onRoster: (roster: Roster) => void;
  /** Called when a process has ended unexpectedly, or is in trouble. "info": the user may have caused that on purpose. */
  readonly onNotice: (level: "info" | "warning", sentence: string) => void;
}

/** How long a node may flush when the whole cluster ends. */
const closeMs = 1_500;
/** A running node reports once a second. */
const silentSecondsMax = 5;

interface Wall {
  readonly offset: number;
  readonly driftPpm: number;
  /** When it was set, by the clock of this process. */
  readonly setAt: number;
}

export const newSecret = () => randomBytes(24).toString("base64url");

export class Supervisor implements NodeOwner {
  readonly zones: Zones;
  readonly #options: SupervisorOptions;
  readonly #nodes = new Map<string, ManagedNode>();
  /** Ports of the nodes, kept while they are down. */
  readonly #ports = new Map<string, ReservedPort>();
  /** Null in a joined cluster, whose nodes outlive the lab. */
  readonly #guard: Guard | null;
  readonly #secret: string;
  /** Wrong wall clocks, which stay wrong over restarts. */
  readonly #walls = new Map<string, Wall>();
  /** The newest life on each node's disk before its latest start. It may belong to an earlier recording. */
  readonly #earlierLives = new WeakMap<ManagedNode, number | null>();
  #capacity: Capacity | null = null;
  #numbers = new NodeNumbers();
  #removed: readonly string[] = [];
  /** The roster as it was last reported. */
  #roster = "";
  /** After this, an act that waited for its turn must not start a process: nobody would end it. */
  #isClosed = false;
  #hasServed = false;

  constructor(options: SupervisorOptions) {
    this.#options = options;
    this.zones = new Zones(options.backend.kind.zones);
    this.#guard =
      options.backend.source.role === "starter" ? new Guard(options.settings.scratch ?? null) : null;
    this.#secret = options.settings.secret ?? newSecret();
  }

  all(): ManagedNode[] {
    return [...this.#nodes.values()];
  }

  /** The name of the next node that is added without one. */
  get nextNode(): string {
    return this.#numbers.next;
  }

  has(id: string): boolean {
    return this.#nodes.has(id);
  }

  /** Undefined for a node that does not belong to the cluster (any more). */
  statusOf(id: string): NodeStatus | undefined {
    return this.#nodes.get(id)?.status;
  }

  get(id: string): ManagedNode {
    return nodeIn(this.#nodes, id);
  }

  /** Runs one act on a node at a time. The node is looked up again in its turn, because it may have been removed. */
  inTurn<Result>(id: string, act: (node: ManagedNode) => Promise<Result>): Promise<Result> {
    return this.get(id).inTurn(async () => act(this.get(id)));
  }

  /** Where and how the node stores its data. */
  locationOf({ id, dataDir, pid, storage, clockStore }: ManagedNode): NodeStorageLocation {
    const owner = { node: asNodeId(id), cluster: this.#options.settings.name };
    return { dataDir, isRunning: pid !== null, owner, storage, clockStore };
  }

  /** Adds new nodes, with these names or this many, without starting them. */
  async addNodes(wanted: number | readonly string[], zone?: string): Promise<ManagedNode[]> {
    const names =
      typeof wanted === "number" ? Array.from({ length: wanted }, () => this.#numbers.take()) : wanted;
    const taken = names.find((name) => this.#nodes.has(name));
    if (taken !== undefined) throw badInput(`There is a node "${taken}" already.`);
    const problem = problemOfFolders([...this.#nodes.keys(), ...names]);
    if (problem !== null) throw badInput(`${problem}.`);
    this.#numbers.skip(names);
    const ports = await reservePorts(names.length);
    const { clockStore } = this.#options.settings;
    const storage = { ...storageDefaults, ...this.#options.settings.storage };
    return this.#add(
      names.map((id) => ({ id, zone, clockStore, storage })),
      ports,
    );
  }

  /** Adds the nodes of an earlier lab, on their old ports if those are free. */
  async restoreNodes({ nodes, removed, lastNumber, zoneLatencyMs = 0 }: Roster): Promise<ManagedNode[]> {
    this.zones.latencyMs = zoneLatencyMs;
    this.#numbers = new NodeNumbers(lastNumber);
    this.#numbers.skip([...nodes.map(({ id }) => id), ...removed]);
    this.#removed = removed;
    this.#hasServed = true;
    return this.#add(nodes, await reservePortsAgain(nodes.map(({ port }) => port)));
  }

  #add(
    wanted: readonly Omit<Roster["nodes"][number], "port">[],
    ports: readonly ReservedPort[],
  ): ManagedNode[] {
    const added = wanted.map(({ id, zone, clockStore, storage }, index) => {
      this.zones.add(id, zone);
      const { port } = ports[index]!;
      this.#ports.set(id, ports[index]!);
      const dataDir = this.#options.dataDirOf(id);
      return new ManagedNode({ id, port, dataDir, clockStore, storage }, this);
    });
    for (const node of added) this.#nodes.set(node.id, node);
    this.#nodesChanged();
    return added;
  }

  /** Adds a node that something else has started. It is unreachable until `connect`. */
  addFound(id: string, address: string, zone?: string): void {
    this.zones.add(id, zone);
    const { clockStore, storage } = this.#options.settings;
    const setup = { id, port: 0, dataDir: "", clockStore, storage: { ...storageDefaults, ...storage } };
    const node = new ManagedNode(setup, this);
    node.address = address;
    node.disconnect("unreachable", null);
    this.#nodes.set(id, node);
    this.#nodesChanged();
  }

  /** The node gets the faults that were set while it was away. */
  connect(id: string, contact: NodeContact): void {
    const node = this.get(id);
    this.zones.add(id, contact.zone);
    node.connect(contact);
    this.onSpawned(node);
  }

  forget(id: string): void {
    this.#removed = [...new Set([...this.#removed, id])];
    this.#nodes.delete(id);
    this.#walls.delete(id);
    this.zones.forget(id);
    this.#ports.get(id)?.release();
    this.#ports.delete(id);
    this.#nodesChanged();
  }

  /** Resolves when the node serves; rejects with LabError when it does not. */
  async start(node: ManagedNode): Promise<void> {
    await this.#launch(node);
    await this.#letBegin([node]);
  }

  /** A node that fails reports this in its state; the others go on. */
  async startAll(nodes: readonly ManagedNode[]): Promise<void> {
    await Promise.allSettled(nodes.map((node) => this.#launch(node)));
    await this.#letBegin(nodes);
  }

  /** Call it once a second. Only an algorithm has code that may never return. */
  lookForHangs(): void {
    if (!this.#startsAlgorithm) return;
    const { kind } = this.#options.backend.kind.state;
    for (const node of this.#nodes.values()) {
      if (node.countSilence() !== silentSecondsMax) continue;
      this.#options.onNotice(
        "warning",
        `${node.id} has not reacted for ${silentSecondsMax} s: a handler in ${kind} may never return. Kill the node, and look for a regular expression that backtracks, or a very large value. A simulated run names the line.`,
      );
    }
  }

  get #startsAlgorithm(): boolean {
    const { kind, source } = this.#options.backend;
    return kind.state.algorithm !== undefined && source.role === "starter";
  }

  /**
   * Processes take different times to start, and an algorithm may take a late node for a crashed one. So its nodes wait
   * until all are there and connected.
   */
  async #letBegin(nodes: readonly ManagedNode[]): Promise<void> {
    if (!this.#startsAlgorithm) return;
    await Promise.all(nodes.map((node) => node.fence("dial")));
    for (const node of nodes) node.send({ kind: "thaw" });
    await Promise.all(nodes.map((node) => node.fence()));
  }

  async #launch(node: ManagedNode): Promise<void> {
    if (this.#isClosed) {
      throw new LabError("wrong_state", `${node.id} was not started: its cluster has ended.`);
    }
    this.#reportRoster();
    const launch = {
      node,
      zone: this.zones.of(node.id),
      diskFaults: node.lastingFaults,
      peers: this.all().filter((other) => other !== node),
      cluster: this.#options.settings.name,
      secret: this.#secret,
      hasServed: this.#hasServed,
      isRun: this.#options.settings.scratch !== undefined,
    };
    await node.start((listener) => {
      const starter = starterOf(this.#options.backend);
      this.#earlierLives.set(node, starter.newestLife(node.dataDir));
      return starter.start(launch, listener);
    });
    this.#hasServed = true;
  }

  /** Sends a message to every running node. */
  sendToAll(message: LabToNode): void {
    for (const node of this.#nodes.values()) node.send(message);
  }

  /** Sends the link settings to every node again. */
  sendLinks(): void {
    for (const node of this.#nodes.values()) this.#sendLinksOf(node);
  }

  /** Sends the message rules to every node again. */
  sendRules(): void {
    for (const node of this.#nodes.values()) this.#sendRulesOf(node);
  }

  wallOf(id: string): Wall | null {
    return this.#walls.get(id) ?? null;
  }

  /** Makes the node's wall clock wrong from now on, also in later processes. */
  setWall(id: string, offset: number, driftPpm: number): void {
    const node = this.get(id);
    this.#walls.set(id, { offset, driftPpm, setAt: performance.now() });
    this.#sendWallOf(node);
  }

  /** It also holds for later processes. Resolves when the running nodes have it. */
  setCapacity(capacity: Capacity | null): Promise<void> {
    this.#capacity = capacity;
    this.sendToAll({ kind: "capacity", capacity });
    return this.fence();
  }

  setZoneLatency(ms: number): void {
    this.zones.latencyMs = ms;
    this.#reportRoster();
  }

  /** Resolves when all earlier messages to the running nodes are in force. A paused node gets them when it goes on. */
  async fence(): Promise<void> {
    const running = this.all().filter(({ status }) => status === "running");
    await Promise.all(running.map((node) => node.fence()));
  }

  /** Ends every process: after flushing if possible, otherwise by a kill. */
  async close(): Promise<void> {
    this.#isClosed = true;
    // A process that survives even SIGKILL, because it waits for its disk, must not stop the others from ending.
    await Promise.allSettled(
      this.all().map(async (node) => {
        if (node.pid === null) return;
        if (node.status === "running") await node.stop(false, closeMs).catch(() => undefined);
        if (node.pid !== null) await node.kill();
      }),
    );
    for (const port of this.#ports.values()) port.release();
    this.#ports.clear();
    this.#guard?.close();
  }

  onSpawned(node: ManagedNode): void {
    this.#watch();
    this.#options.links.senderStarted(node.id);
    this.#sendLinksOf(node);
    if (this.#options.rules.wasUsed) this.#sendRulesOf(node);
    this.#sendWallOf(node);
    if (this.#capacity !== null) node.send({ kind: "capacity", capacity: this.#capacity });
    this.#options.onSpawned();
  }

  onReady(node: ManagedNode, life: number, pid: number): void {
    const { id, clockStore } = node;
    // A server has another process now than in its set-up.
    this.#watch();
    this.#sendLinksOf(node);
    // Nodes that were down when another node was evicted learn of it now.
    for (const gone of this.#removed) if (!this.#nodes.has(gone)) node.send({ kind: "evict", node: gone });
    const { backend, recorder } = this.#options;
    const own = Object.values(backend.portsOf?.(id) ?? {});
    const ports = [...new Set(own.flatMap(({ listen, advertise }) => [listen, advertise]))];
    recorder.lab("node-started", { node: id, pid, life, clockStore, ...(ports.length > 0 && { ports }) });
  }

  onMessage(node: ManagedNode, message: NodeToLab): void {
    if (message.kind === "events") this.#options.recorder.accept(message.events);
    if (message.kind === "links") this.#options.links.count(node.id, message.counts);
    if (message.kind === "seen") this.#options.rules.count(node.id, message.seen);
    if (message.kind === "warning") this.#options.onNotice("warning", message.message);
    if (message.kind === "crashed" && message.mistake !== null)
      this.#options.onNotice("info", `${node.id} has crashed. ${message.mistake}`);
    this.#options.onMessage?.(message);
  }

  onExit(node: ManagedNode, exit: NodeExit, expected: boolean, startFailure: string | null): void {
    const { recorder } = this.#options;
    const life = node.life ?? this.#lifeBegunBy(node);
    if (life !== null) recorder.catchUp(node.id, life);
    recorder.lab("exited", {
      node: node.id,
      code: exit.code,
      signal: exit.signal,
      expected,
      ...(startFailure !== null && { startFailure }),
    });
    this.#options.onExit?.(node);
    if (!expected && exit.isReported !== true)
      this.#options.onNotice(
        node.diskFaults.length > 0 ? "info" : "warning",
        exitSentence(node.id, exit, startFailure),
      );
    this.#watch();
  }

  /** Of a process that ended before it was ready. Null when it began no life, as when it refused a damaged log. */
  #lifeBegunBy(node: ManagedNode): number | null {
    const life = starterOf(this.#options.backend).newestLife(node.dataDir);
    return life === this.#earlierLives.get(node) ? null : life;
  }

  onChange(): void {
    this.#options.onChange(true);
  }

  #nodesChanged(): void {
    this.#reportRoster();
    this.#options.links.setNodes([...this.#nodes.keys()]);
    this.#options.onChange();
  }

  #reportRoster(): void {
    const nodes = this.all().map(({ id, port, clockStore, storage }) => ({
      id,
      port,
      ...this.zones.fieldOf(id),
      clockStore,
      storage,
    }));
    const { latencyMs: zoneLatencyMs } = this.zones;
    const roster: Roster = {
      nodes,
      removed: [...this.#removed],
      lastNumber: this.#numbers.last,
      ...(zoneLatencyMs > 0 && { zoneLatencyMs }),
    };
    const text = JSON.stringify(roster);
    if (text === this.#roster) return;
    this.#roster = text;
    this.#options.onRoster(roster);
  }

  #sendLinksOf(node: ManagedNode): void {
    node.send({ kind: "links", links: this.#options.links.outgoing(node.id) });
  }

  #sendRulesOf(node: ManagedNode): void {
    node.send({ kind: "rules", rules: this.#options.rules.all });
  }

  #sendWallOf(node: ManagedNode): void {
    const wall = this.#walls.get(node.id);
    if (wall === undefined) return;
    const { offset, driftPpm, setAt } = wall;
    const drifted = ((performance.now() - setAt) * driftPpm) / 1e6;
    node.send({ kind: "wall", offset: offset + drifted, driftPpm });
  }

  #watch(): void {
    this.#guard?.watch(this.all().flatMap((node) => node.pid ?? []));
  }
}
