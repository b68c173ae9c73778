/** The parts that all nodes of one cluster of real servers share. They exist from the start of the first node. */
import { randomBytes } from "node:crypto";
import { dirname } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { SystemLogin } from "../../../../shared/contract/system-view.ts";
import type { NodeId } from "../../../../shared/ids.ts";
import { loginVariablesOf, withoutPassword } from "../../../../shared/kinds/system/cluster-password.ts";
import { type Part, partsOf } from "../../../../shared/kinds/system/composition.ts";
import { type NodePlan, planOf, type PlanSetup, textFor } from "../../../../shared/kinds/system/plan.ts";
import { portsToldTo } from "../../../../shared/kinds/system/process-roles.ts";
import type { LoadedSystem, SystemSettings } from "../../../../shared/node/system-file.ts";
import type { PortTable } from "../../../../shared/kinds/system/types.ts";
import { KeptLog } from "../../../../shared/text/log.ts";
import { nodeProgram } from "../../../files/installation.ts";
import type { NodeToLab } from "../../../worker/control.ts";
import { Misbehaviours } from "../../../lab/hosting/misbehaviours.ts";
import { processTable } from "../../../lab/hosting/process-table.ts";
import { Workplace } from "../../../lab/hosting/workplace.ts";
import { Clients, type WorkloadCalls } from "./clients.ts";
import { startDriver } from "./driver/host.ts";
import type { DriverHost, DriverSetup } from "./driver/types.ts";
import { Launcher } from "./launcher.ts";
import { driverOf } from "./load.ts";
import { loginsOf } from "./logins.ts";
import { openNetwork } from "./network/network.ts";
import type { SystemNetwork, TrafficListener } from "./network/types.ts";
import { NodeFolders } from "./node-folders.ts";
import { NodeLog } from "./node-log.ts";
import { Notes } from "./notes.ts";
import { slowNotes } from "./sentences.ts";
import { type RecordingLimits, recordingLimits, SystemTrace } from "./trace.ts";

/** The output that a run keeps of all its nodes together. */
const keptLogChars = 32 * 2 ** 20;

export interface HostOptions {
  readonly limits?: Partial<RecordingLimits>;
  /** How long a node may take for a graceful stop. */
  readonly stopMs?: number;
  /** The file whose calls the clients of a run make. The user must have agreed to it. */
  readonly workload?: Pick<WorkloadCalls, "access"> & { readonly path: string };
}

export interface HostSetup extends HostOptions {
  readonly loaded: LoadedSystem;
  readonly settings: SystemSettings;
  readonly nodes: readonly NodeId[];
  readonly isRun: boolean;
  /** The events of all lanes go this one way, so that no receipt is recorded before its send. */
  readonly tellLab: (message: NodeToLab) => void;
}

/** One life of a node, as the other nodes and the network see it. */
export interface Hosted {
  readonly stage: "set-up" | "launching" | "listening" | "ready" | "ended";
  /** The node for which its set-up waits. */
  readonly waitsFor: string | null;
  processesIn(table: ReturnType<typeof processTable>): number[];
}

/** The parts that need ports and folders. */
export interface Opened {
  readonly network: SystemNetwork;
  readonly folders: NodeFolders;
  readonly launcher: Launcher;
  /** By node. The nodes of one part share its driver. */
  readonly drivers: ReadonlyMap<string, DriverHost>;
  readonly clients: Clients;
}

type Tools = Omit<Opened, "drivers" | "clients">;

export class Host {
  readonly setup: HostSetup;
  readonly trace: SystemTrace;
  readonly misbehaviours: Misbehaviours;
  readonly workplace = new Workplace("system");
  /** `{password}`. It is hexadecimal, so that it needs no quotes in a URL or a file. */
  readonly password = randomBytes(16).toString("hex");
  readonly logs: ReadonlyMap<string, NodeLog>;
  /** The latest life of each node. */
  readonly lives = new Map<string, Hosted>();
  /** The nodes that have been ready once. */
  readonly served = new Set<string>();
  /** The nodes that have run their set-up commands once. */
  readonly prepared = new Set<string>();
  /** Null until `open` has resolved. */
  opened: Opened | null = null;
  isClosed = false;
  readonly #parts: readonly Part[];
  /** By node, from its first start on. */
  readonly #openedPorts = new Map<string, readonly string[]>();
  #opening: Promise<Opened> | null = null;
  #workload: WorkloadCalls | null = null;

  constructor(setup: HostSetup) {
    const { loaded, nodes, isRun, tellLab } = setup;
    this.setup = setup;
    this.#parts = partsOf(loaded, setup.settings, nodes);
    const limits = { ...recordingLimits, ...setup.limits };
    this.trace = new SystemTrace(
      (events) => tellLab({ kind: "events", events: withoutPassword(events, this.password) }),
      isRun,
      limits,
    );
    this.trace.secrets = this.workplace.secrets;
    for (const { settings } of this.#parts) this.workplace.secrets.addSettings(settings);
    // A warning would break off a run.
    const notify = (message: string) => void (isRun || tellLab({ kind: "warning", message }));
    this.misbehaviours = new Misbehaviours(this.trace, notify);
    const kept = () => (isRun ? new KeptLog(keptLogChars / nodes.length) : null);
    const logs = this.#parts.flatMap((part) => {
      const [{ show }, own] = [part.system.log, part.nodes as readonly NodeId[]];
      const notes =
        show === undefined ? null : new Notes(show, () => this.#warn(own[0]!, "slow-notes", slowNotes));
      return own.map((node) => [node, new NodeLog(node, this.trace, notes, kept())] as const);
    });
    this.logs = new Map(logs);
  }

  get workloadLoaded(): Promise<unknown> | undefined {
    return this.#workload?.driver.loaded;
  }

  get logins(): SystemLogin[] {
    if (this.opened === null) return [];
    const { folders, network } = this.opened;
    return loginsOf(this.#parts, folders.passwordFile, (node, text) =>
      textFor(this.partOf(node).system, this.#planSetupOf(node, network.ports), text),
    );
  }

  /** Rejects when there are no ports or no folder. The next start then tries again. */
  open(): Promise<Opened> {
    return (this.#opening ??= this.#open().catch((error: unknown) => {
      this.#opening = null;
      throw error;
    }));
  }

  partOf(node: string): Part {
    return this.#parts.find(({ nodes }) => nodes.includes(node))!;
  }

  planOf(node: string, ports: PortTable = this.opened!.network.ports): NodePlan {
    return planOf(this.partOf(node).system, this.#planSetupOf(node, ports));
  }

  #planSetupOf(node: string, ports: PortTable): PlanSetup {
    const { path, nodes, settings } = this.partOf(node);
    const { folders } = this.opened!;
    const place = {
      folder: folders.pathOf(node),
      home: dirname(path),
      runtime: nodeProgram(process.platform),
    };
    return { node, nodes, ports, settings, password: this.password, ...place };
  }

  /** Every node has numbers for all ports of its file. These are the ones that its processes may open. */
  portsOf(node: string): PortTable[string] {
    const all = Object.entries(this.opened!.network.ports[node] ?? {});
    return Object.fromEntries(all.filter(([port]) => this.#openedPorts.get(node)?.includes(port) ?? true));
  }

  notePlan(node: string, { processes }: NodePlan): void {
    const { system } = this.partOf(node);
    this.#openedPorts.set(
      node,
      processes.flatMap(({ name, listens }) => [...listens, ...portsToldTo(system, name)]),
    );
  }

  /** Empties the node's folder, and gives this port another number. False when another node is told the old one. */
  async choosePortAgain(node: string, port: string): Promise<boolean> {
    const { network, folders } = this.opened!;
    const others = this.setup.nodes.filter((other) => other !== node);
    const isSafe = (ports: PortTable) =>
      others.every((other) => isDeepStrictEqual(this.planOf(other, ports), this.planOf(other)));
    if (!(await network.chooseAgain(node, port, isSafe))) return false;
    this.renewAddresses();
    folders.wipe(node);
    return true;
  }

  /** Makes the drivers ask anew for each address. */
  renewAddresses(): void {
    for (const driver of new Set(this.opened?.drivers.values())) driver.setPorts(this.opened!.network.ports);
    this.#workload?.driver.setPorts(this.opened!.network.ports);
  }

  /** Passes on all events so far. */
  flush(): void {
    this.trace.catchUp();
    this.trace.flush();
  }

  close(): void {
    this.isClosed = true;
    for (const driver of new Set(this.opened?.drivers.values())) driver.close();
    this.#workload?.driver.close();
    this.opened?.launcher.close();
    this.opened?.network.close();
    this.flush();
    this.workplace.close();
  }

  async #open(): Promise<Opened> {
    const { nodes } = this.setup;
    const unprivileged = nodes.filter((node) => !this.partOf(node).system.root);
    const folders = new NodeFolders(this.workplace, unprivileged);
    if (this.#parts.some(({ system }) => system.login !== undefined)) folders.writePassword(this.password);
    const launcher = new Launcher((node) => this.partOf(node), this.workplace, folders);
    const processes = () => {
      const table = processTable("new");
      return new Map(Array.from(this.lives, ([node, life]) => [node, life.processesIn(table)]));
    };
    const portsOf = (node: string) => this.partOf(node).ports;
    const network = await openNetwork({
      nodes,
      portsOf,
      hasOwnDoors: this.#parts.length > 1,
      warnsOfOutside: this.#parts.length > 1,
      processes,
      listener: this.#listener(),
    });
    if (this.isClosed) {
      network.close();
      throw new Error("the cluster has ended");
    }
    this.trace.catchUp = () => network.flush();
    const tools = { network, folders, launcher };
    const drivers = new Map<string, DriverHost>();
    for (const part of this.#parts) {
      const path = driverOf(part);
      const driver = path === null ? null : startDriver(this.#driverSetup(path, part, tools));
      if (driver !== null) for (const node of part.nodes) drivers.set(node, driver);
    }
    this.#workload = this.#startWorkload(tools);
    const clients = new Clients(
      this.trace,
      drivers,
      (node) => this.partOf(node).system.timeout,
      this.#workload,
    );
    return (this.opened = { ...tools, drivers, clients });
  }

  #driverSetup(
    path: string,
    { system, nodes, settings }: Part,
    { network, folders, launcher }: Tools,
  ): DriverSetup {
    const { password } = this;
    const env = loginVariablesOf(system, password);
    return {
      path,
      nodes,
      ports: network.ports,
      settings,
      login: { password, env },
      timeoutMs: system.timeout,
      folderOf: (node) => folders.pathOf(node),
      portFrom: (from, to, port) => network.portFrom(from, to, port),
      run: (node, command, signal) =>
        launcher.run(node, { run: command, env, cwd: folders.pathOf(node) }, signal),
      onFault: (kind, sentence) => {
        // At the first start, the nodes fail with that sentence.
        if (kind !== "driver-load" || nodes.some((node) => this.served.has(node)))
          this.#warn(nodes[0] as NodeId, kind, sentence);
      },
    };
  }

  /** A mistake in a call ends the run. Only a call that never answers may also be the fault of a server. */
  #startWorkload(tools: Tools): WorkloadCalls | null {
    const { workload, nodes } = this.setup;
    if (workload === undefined) return null;
    const onFault: DriverSetup["onFault"] = (kind, sentence) =>
      kind === "driver-silent"
        ? this.#warn(nodes[0]!, kind, sentence)
        : this.misbehaviours.fail(nodes[0]!, kind, sentence);
    const setup = this.#driverSetup(workload.path, this.partOf(nodes[0]!), tools);
    const driver = startDriver({ ...setup, isWorkload: true, onFault });
    return { driver, access: workload.access };
  }

  #listener(): TrafficListener {
    const { trace } = this;
    return {
      sent: (at, from, to, name, detail) => trace.sent(at, from as NodeId, to as NodeId, name, detail),
      delivered: (at, transfer) => trace.delivered(at, transfer),
      lost: (at, transfer, reason) => trace.lost(at, transfer, reason),
      sentByUnknown: (at, to, name, detail) => trace.sentByUnknown(at, to as NodeId, name, detail),
      answerLost: (node, detail) => trace.local(node as NodeId, "answer-lost", detail),
      merging: (at, isMerging) => trace.merging(at, this.setup.nodes[0]!, isMerging),
      warn: (node, kind, sentence) => this.#warn(node as NodeId, kind, sentence),
    };
  }

  #warn(node: NodeId, kind: string, sentence: string): void {
    if (!this.isClosed) this.misbehaviours.warn(node, kind, () => sentence);
  }
}
