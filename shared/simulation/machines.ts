/**
 * The machines of a simulated cluster. Each has an address, a disk and a wall clock, which stay, and a process, which
 * may end and start again. Actions of the lab on processes are recorded on its lane before they are carried out, like
 * those of the real lab.
 */
import type { RarePaths } from "../buggify.ts";
import type { NodeId } from "../ids.ts";
import { storageDefaults } from "../scenario/schema/storage.ts";
import type { Detail } from "../events/event.ts";
import type { Emitted, Envelope, NodeContext, OutgoingMessage } from "../node/types.ts";
import type { Capacity } from "../node/request-queue.ts";
import type { Cluster, KindAdapter } from "./adapter.ts";
import { SimulatedDisk } from "./disk.ts";
import { type HostOwner, SimulatedHost } from "./host.ts";
import { simulatedAddress } from "./network.ts";
import type { Streams } from "./streams.ts";
import type { VirtualTime } from "./virtual-time.ts";
import { Zones } from "../lab/zones.ts";

type Status = "starting" | "running" | "paused" | "stopping" | "stopped" | "killed" | "failed";

export interface Machine {
  readonly node: NodeId;
  readonly disk: SimulatedDisk;
  /** At the time `us`, the wall clock was wrong by `offset`. It drifts since then. */
  wall: { readonly offset: number; readonly driftPpm: number; readonly us: number } | null;
  status: Status;
  process: SimulatedHost | null;
  pid: number;
  /** Why the leave of its last process failed; null when it did not. */
  leaveFailure: string | null;
  /** A lab has stopped it, and removes it with the same command. */
  isBeingRemoved: boolean;
  /** Called once when the process serves, or with the reason why it does not. */
  started: ((error?: string) => void) | null;
  /** Called once when the process has ended. */
  ended: ((error?: string) => void) | null;
}

interface MachinesOwner {
  lab(name: string, detail: Detail): void;
  emitted(host: SimulatedHost, events: readonly Emitted[]): void;
  send(host: SimulatedHost, message: OutgoingMessage): void;
  intercepts(host: SimulatedHost, envelope: Envelope): boolean;
  addressed(node: NodeId, address: string): void;
  /** Called before the process gets its first input. */
  processStarted(host: SimulatedHost): void;
  /** `diskProblem`: why its commit failed, if that has ended it. */
  processEnded(host: SimulatedHost, diskProblem: string | null): void;
  processResumed(host: SimulatedHost): void;
}

export interface MachinesOptions extends Pick<HostOwner, "nodeTime" | "travelOf"> {
  readonly cluster: Cluster;
  readonly adapter: KindAdapter;
  readonly time: VirtualTime;
  readonly streams: Streams;
  readonly rare: RarePaths;
  readonly owner: MachinesOwner;
  /** True when the first event of a request says how the client asked. */
  readonly tracesOptions: boolean;
  readonly skipsMessages: boolean;
  readonly startsAtOnce: boolean;
  /** True when processes reply like nodes without a lab; see ./host. */
  readonly repliesEarly: boolean;
}

/** Time for a process to start. Up to half of it is added at random. */
const startUs = 20_000;
/** The first process gets the next number. */
const lastPid = 1_000;

const killed = { code: null, signal: "SIGKILL", expected: true };

export class Machines implements HostOwner {
  readonly time: VirtualTime;
  readonly nodeTime: HostOwner["nodeTime"];
  readonly zones: Zones;
  readonly #options: MachinesOptions;
  readonly #machines = new Map<NodeId, Machine>();
  readonly #processes: () => number;
  /** Settings that replace the cluster's own when a node starts: by node, or null for all nodes. */
  readonly #settings = new Map<NodeId | null, Partial<Cluster>>();
  /**
   * Evicted nodes that have not come back. Nodes that were down at that time learn of it at their next start.
   */
  readonly #evicted = new Set<NodeId>();
  #pids = lastPid;
  #capacity: Capacity | null = null;

  constructor(options: MachinesOptions) {
    this.#options = options;
    this.time = options.time;
    this.zones = new Zones({ ...options.cluster, zoneLatencyMs: options.cluster.zoneLatency });
    this.nodeTime = options.nodeTime;
    this.#processes = options.streams.open("processes");
  }

  all(): Machine[] {
    return [...this.#machines.values()];
  }

  /** Throws a RangeError with one sentence when there is no such machine. */
  get(node: NodeId): Machine {
    const machine = this.#machines.get(node);
    if (machine !== undefined) return machine;
    throw new RangeError(
      `There is no node "${node}" here: the nodes are ${[...this.#machines.keys()].join(", ")}.`,
    );
  }

  has(node: NodeId): boolean {
    return this.#machines.has(node);
  }

  running(node: NodeId): SimulatedHost | undefined {
    return this.#machines.get(node)?.process ?? undefined;
  }

  /** Adds a machine for a new node. Its process is not started. */
  add(node: NodeId): Machine {
    const machine: Machine = {
      node,
      disk: new SimulatedDisk(this.#options.streams.open(`disk ${node}`), this.#options.adapter.layout),
      wall: null,
      status: "stopped",
      process: null,
      pid: 0,
      leaveFailure: null,
      isBeingRemoved: false,
      started: null,
      ended: null,
    };
    this.#machines.set(node, machine);
    this.#evicted.delete(node);
    this.zones.add(node);
    this.#options.owner.addressed(node, simulatedAddress(node));
    return machine;
  }

  forget(node: NodeId): void {
    this.#machines.delete(node);
    this.#evicted.add(node);
    this.zones.forget(node);
  }

  /**
   * The machine must not have a process. `started` is called when the new one serves, or with a sentence when it could
   * not start.
   */
  start(machine: Machine, started: (error?: string) => void): void {
    machine.status = "starting";
    machine.started = started;
    machine.leaveFailure = null;
    const pid = (this.#pids += 1);
    machine.pid = pid;
    const takes = this.#options.startsAtOnce ? 0 : startUs + Math.floor((this.#processes() * startUs) / 2);
    this.time.after(takes, () => {
      if (machine.status === "starting" && machine.pid === pid) this.#serve(machine);
    });
  }

  kill(machine: Machine): void {
    this.#options.owner.lab("kill", { node: machine.node, pid: machine.pid });
    this.#end(machine, "killed", killed);
  }

  /** Ends the process, and loses what it had not flushed. The caller records the act. */
  cutPower(machine: Machine): void {
    machine.disk.willTear = true;
    this.#end(machine, "killed", killed);
  }

  /** Leaves the cluster, flushes the disk and ends the process. A failed leave ends it too. */
  stop(machine: Machine, ended: (error?: string) => void): void {
    this.#options.owner.lab("stop", { node: machine.node, pid: machine.pid });
    const { process } = machine;
    machine.status = "stopping";
    machine.ended = ended;
    process!.input({ kind: "leave" });
  }

  pause(machine: Machine): void {
    this.#options.owner.lab("pause", { node: machine.node, pid: machine.pid });
    machine.status = "paused";
    machine.process!.pause();
  }

  resume(machine: Machine): void {
    this.#options.owner.lab("resume", { node: machine.node, pid: machine.pid });
    const process = machine.process!;
    machine.status = "running";
    process.resume();
    if (!process.hasEnded) this.#options.owner.processResumed(process);
  }

  /** The settings apply from the next start of the nodes on. */
  setSettings(node: NodeId | null, settings: Partial<Cluster>): void {
    this.#settings.set(node, { ...this.#settings.get(node), ...settings });
    if (node === null)
      for (const other of this.#settings.keys()) if (other !== null) this.#settings.delete(other);
  }

  /** It also holds for later processes. */
  setCapacity(capacity: Capacity | null): void {
    this.#capacity = capacity;
    for (const { process } of this.#machines.values()) process?.setCapacity(capacity);
  }

  setWall(machine: Machine, offset: number, driftPpm: number): void {
    machine.wall = { offset, driftPpm, us: this.time.us };
    machine.process?.input({ kind: "wall", offset, driftPpm });
  }

  emitted(host: SimulatedHost, events: readonly Emitted[]): void {
    this.#options.owner.emitted(host, events);
  }

  get travelOf(): HostOwner["travelOf"] {
    return this.#options.travelOf;
  }

  send(host: SimulatedHost, message: OutgoingMessage): void {
    this.#options.owner.send(host, message);
  }

  intercepts(host: SimulatedHost, envelope: Envelope): boolean {
    return this.#options.owner.intercepts(host, envelope);
  }

  commitFailed(host: SimulatedHost, why: string): void {
    const machine = this.get(host.node);
    const error = `node.db of ${host.node} could not be written (${why}); nothing more is acknowledged.`;
    this.#end(machine, "failed", { code: 1, signal: null, expected: false }, error, why);
  }

  turned(host: SimulatedHost): void {
    if (host.core.phase !== "ended" || !host.isIdle) return;
    const machine = this.#machines.get(host.node);
    if (machine?.process !== host) return;
    machine.leaveFailure = host.core.failure;
    const hasFailed = machine.leaveFailure !== null;
    const exit = { code: Number(hasFailed), signal: null, expected: true };
    const refusal = machine.started === null ? null : machine.leaveFailure;
    this.#end(machine, hasFailed ? "failed" : "stopped", exit, refusal ?? undefined);
  }

  #serve(machine: Machine): void {
    const { owner, adapter } = this.#options;
    const { node, disk } = machine;
    const { clocks, gossip, storage } = this.#options.cluster;
    const { recovery = storageDefaults.recovery, sync = storageDefaults.sync } = storage ?? {};
    disk.isSynced = sync !== "off";
    disk.flushesPerCommit = storage?.log === "file" ? 2 : 1;
    const hasPeers = gossip && this.#machines.size > 1;
    const found = disk.restore(clocks === "durable", { mode: recovery, hasPeers });
    if (typeof found === "string") {
      this.#end(
        machine,
        "failed",
        { code: 1, signal: null, expected: false, startFailure: found },
        `${node} did not start: ${found}`,
      );
      return;
    }
    for (const line of found.report.lines) owner.lab("note", { text: `${node} ${line}.` });
    const life = disk.beginLife(Math.floor(this.time.now));
    const process = new SimulatedHost(adapter.kind, this.#contextOf(machine, life), found.disk, disk, this);
    process.repliesEarly = this.#options.repliesEarly && clocks === "durable";
    if (this.#capacity !== null) process.setCapacity(this.#capacity);
    machine.process = process;
    machine.status = "running";
    owner.lab("node-started", {
      node,
      pid: machine.pid,
      life,
      clockStore: clockStoreOf(clocks),
      ...(found.isTorn && { isTorn: true }),
    });
    owner.processStarted(process);
    const { wall } = machine;
    if (wall !== null) {
      const drifted = (wall.driftPpm * (this.time.us - wall.us)) / 1e9;
      process.input({ kind: "wall", offset: wall.offset + drifted, driftPpm: wall.driftPpm });
    }
    process.input({ kind: "tick" });
    for (const evicted of this.#evicted) process.input({ kind: "evict", node: evicted });
    if (found.isChanged) process.emit(adapter.recovered(process, found.report, this.time.now));
    const { started } = machine;
    machine.started = null;
    started?.();
  }

  #end(
    machine: Machine,
    status: Status,
    exit: {
      readonly code: number | null;
      readonly signal: string | null;
      readonly expected: boolean;
      readonly startFailure?: string;
    },
    error?: string,
    diskProblem: string | null = null,
  ): void {
    const { owner } = this.#options;
    const { process, disk, started, ended } = machine;
    machine.status = status;
    machine.process = null;
    machine.started = null;
    machine.ended = null;
    if (process !== null) {
      const inFlight = process.end();
      const outputs = inFlight?.outputs ?? null;
      const clock = inFlight?.clock ?? process.core.clock;
      const outcome = exit.signal === null ? disk.ended(outputs, clock) : disk.crash(outputs, clock);
      if (exit.signal === null && diskProblem === null) disk.close();
      if (outcome === "kept") for (const { events } of inFlight!.outputs) owner.emitted(process, events);
      owner.processEnded(process, diskProblem);
    }
    disk.endFaultsOfProcess();
    owner.lab("exited", { node: machine.node, ...exit });
    started?.(error ?? `${machine.node} was ended while it was starting.`);
    ended?.(error);
  }

  #contextOf({ node, pid }: Machine, life: number): NodeContext {
    const { adapter, rare, streams } = this.#options;
    const cluster = { ...this.#options.cluster, ...this.#settings.get(null), ...this.#settings.get(node) };
    const others = [...this.#machines.keys()].filter((other) => other !== node);
    return {
      node,
      address: simulatedAddress(node),
      life,
      peers: others.map((other) => ({ node: other, address: simulatedAddress(other) })),
      settings: adapter.settings(cluster, pid - lastPid <= cluster.nodes.length, this.zones.of(node)),
      clockStore: clockStoreOf(cluster.clocks),
      seed: streams.seedOf(`core ${node} ${life}`),
      rare,
      tracesOptions: () => this.#options.tracesOptions,
      tracesDecisions: () => !this.#options.skipsMessages,
      skipsMessages: this.#options.skipsMessages,
    };
  }
}

const clockStoreOf = (clocks: "durable" | "memory") => (clocks === "durable" ? "sqlite" : "memory");
