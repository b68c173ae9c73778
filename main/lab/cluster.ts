/**
 * One cluster and its session, from the first process to the last event. `cluster.new` and `cluster.resume` end one and
 * begin another. The data of its nodes stays when it ends.
 *
 * This class connects the parts of a cluster. Once a second it polls for processes that were paused from outside,
 * records the effect of faults, refreshes the counts, and checks the free disk space. It also records when the lab itself
 * has stood still or run late.
 */
import { setTimeout as wait } from "node:timers/promises";
import type { LabState, NodeState } from "../../shared/contract/contract.ts";
import { LabError } from "../../shared/contract/errors.ts";
import { type LoadTargets, type Pace, restingLink } from "../../shared/contract/state.ts";
import { asNodeId } from "../../shared/ids.ts";
import { SessionCheck } from "../../shared/lab/check/session-check.ts";
import type { LabCluster } from "../../shared/lab/cluster.ts";
import type { Hand } from "../../shared/lab/hand/hand.ts";
import { type Job, runJob } from "../../shared/lab/hand/job.ts";
import { LinkTable } from "../../shared/lab/network/link-table.ts";
import { Network } from "../../shared/lab/network/network.ts";
import { refusalsOf } from "../../shared/lab/needs.ts";
import { Pacer } from "../../shared/lab/pacer.ts";
import { RuleTable } from "../../shared/lab/network/rule-table.ts";
import { ContextCheck } from "../../shared/lab/contexts.ts";
import { loadEvent } from "../../shared/lab/load.ts";
import { Tempo } from "../../shared/lab/tempo.ts";
import { UndoStack } from "../../shared/lab/undo.ts";
import type { Zones } from "../../shared/lab/zones.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { afterAwake, onStandstill } from "../standstill.ts";
import { now } from "../time.ts";
import type { DataDir } from "./data-dir.ts";
import type { DiskShortage } from "./disk-shortage.ts";
import { DiskFaults } from "./disks/faults.ts";
import { StorageReaders } from "./disks/storage-readers.ts";
import { NodeFaults } from "./faults.ts";
import { Lateness } from "./lateness.ts";
import { handOf } from "./live-hand.ts";
import type { ManagedNode } from "./processes/managed-node.ts";
import { Recorder } from "../sessions/recorder.ts";
import type { Sessions } from "../sessions/sessions.ts";
import { type ClusterSettings, Supervisor } from "./processes/supervisor.ts";
import { type NodeBackend, type NodeFinder, timedField } from "./backend.ts";
import { Follower } from "./joined/follower.ts";
import type { Roster } from "./roster.ts";
import type { HostedCluster, HostedWorkload, LiveWatch } from "./kind-host.ts";
import type { ScenarioConditions } from "../../shared/trace/conditions.ts";

const beatMs = 1_000;
/** A cluster that is not ready by then is shown as it is: somebody may want to see why. */
const usualReadyMs = 10_000;
export interface ClusterOptions {
  readonly settings: ClusterSettings;
  readonly backend: NodeBackend;
  readonly dataDir: DataDir;
  readonly sessions: Sessions;
  /** Operations per second of the load. When absent, the usual load of the pace; when 0, none. */
  readonly opsPerSecond: number;
  readonly loadTo?: LoadTargets | undefined;
  /** For a run: what its scenario sets beyond the cluster. */
  readonly scenario?: ScenarioConditions | undefined;
  /** Takes effect when the cluster is ready; real speed when absent. */
  readonly pace?: Pace;
  /** Title of the session; the usual one when absent. */
  readonly title?: string;
  /** These two are what its kind adds in a live lab. The watch is made when the nodes are known. */
  readonly workloadOf?: (cluster: HostedCluster) => HostedWorkload | undefined;
  readonly watchOf?: (cluster: HostedCluster) => LiveWatch | undefined;
  /** Absent for a run, whose load and recording must be whole. */
  readonly diskShortage?: () => DiskShortage | null;
  /** How long `start` waits for the cluster to be ready. */
  readonly readyMs?: number;
  /** `isUrgent`: the status of a process has changed. */
  readonly onChange: (isUrgent?: boolean) => void;
  /** Called with the roster after each change; the cluster can be resumed from it. */
  readonly onRoster?: (roster: Roster) => void;
  /** The session `before` ended early, and the recording continues in `after`. */
  readonly onRenewed?: (before: string, after: string) => void;
  readonly isResumed?: boolean;
  readonly onRecorded: (events: RecordedEvent[]) => void;
  readonly onNotice: (level: "info" | "warning" | "error", text: string) => void;
}

export class Cluster implements LabCluster {
  readonly settings: ClusterSettings;
  readonly backend: NodeBackend;
  readonly supervisor: Supervisor;
  readonly faults: NodeFaults;
  readonly disks: DiskFaults;
  readonly readers: StorageReaders;
  readonly network: Network;
  readonly recorder: Recorder;
  readonly tempo: Tempo;
  readonly zones: Zones;
  readonly hand: Hand | null;
  readonly workload: HostedWorkload | undefined;
  readonly check: SessionCheck;
  readonly undo = new UndoStack();
  readonly #pacer: Pacer;
  /** Shows a message to the people who watch the lab. */
  readonly notify: ClusterOptions["onNotice"];
  readonly #options: ClusterOptions;
  readonly #links: LinkTable;
  readonly #rules = new RuleTable();
  readonly #polling = new Set<ManagedNode>();
  readonly #lateness = new Lateness();
  readonly #contexts = new ContextCheck();
  /** Called when something changes while `start` waits for the cluster to be ready or closed. */
  #onProgress: (() => void) | null = null;
  #beat: NodeJS.Timeout | null = null;
  #ignoreStandstills: (() => void) | undefined;
  #watch: LiveWatch | undefined;
  #isClosed = false;
  #isDiskShort = false;

  constructor(options: ClusterOptions) {
    const { settings, backend, dataDir, sessions } = options;
    const onChange = (isUrgent?: boolean) => {
      this.#onProgress?.();
      options.onChange(isUrgent);
    };
    this.#options = options;
    this.notify = options.onNotice;
    this.settings = settings;
    this.backend = backend;
    this.#pacer = new Pacer({
      timers: backend.kind.timers,
      nodes: () => this.supervisor.all().map(({ id }) => id),
      distanceMs: (from, to) => this.zones.latencyBetween(from, to),
      send: (node, message) => this.supervisor.get(node).send(message),
      fence: () => this.supervisor.fence(),
      wait,
      now,
    });
    this.#links = new LinkTable({ ...restingLink, ...settings.link });
    const { title = `Cluster of ${new Date().toLocaleString("en-GB", { timeZoneName: "short" })}` } = options;
    this.recorder = new Recorder({
      file: sessions.begin(title),
      onRecorded: (events) => {
        backend.observe(events);
        this.#contexts.observe(events);
        this.#watch?.observe(events);
        options.onRecorded(events);
        this.#onProgress?.();
      },
      onNotice: (level, sentence) => {
        options.onNotice(level, sentence);
        options.onChange();
      },
      renew: async (file, ending) => {
        const next = await sessions.renew(file, ending);
        options.onRenewed?.(file.meta.id, next.file.meta.id);
        return next;
      },
      introduce: () => this.#introduce(true),
      readTrace: (node, life, after) => this.#readTrace(node, life, after),
    });
    backend.recorder = this.recorder;
    this.supervisor = new Supervisor({
      settings,
      backend,
      links: this.#links,
      rules: this.#rules,
      recorder: this.recorder,
      onSpawned: () => this.#pacer.sendToAll(),
      onMessage: (message) => {
        if (message.kind === "sent") this.hand?.take(message.message);
        else if (message.kind === "events") this.hand?.observe(message.events);
      },
      onExit: ({ id, address }) => {
        if (!this.#isClosed) this.hand?.ended(asNodeId(id), address);
      },
      dataDirOf: (node) => dataDir.node(settings.name, node),
      onChange,
      onRoster: options.onRoster ?? (() => undefined),
      onNotice: options.onNotice,
    });
    this.zones = this.supervisor.zones;
    this.hand = handOf(this, this.#links, options.onChange);
    this.faults = new NodeFaults(this);
    this.readers = new StorageReaders(this.supervisor, backend.kind.state.kind);
    this.disks = new DiskFaults(this.supervisor, this.recorder, backend.source);
    this.network = new Network({
      links: this.#links,
      zones: this.zones,
      rules: this.#rules,
      recorder: this.recorder,
      supervisor: this.supervisor,
      proxies: backend.proxies,
      onChange,
    });
    this.workload = options.workloadOf?.(this);
    this.tempo = new Tempo({
      pace: options.pace ?? "real",
      opsPerSecond: options.opsPerSecond,
      loadTo: options.loadTo,
      loadObstacle: () => options.diskShortage?.()?.text,
      pacer: this.#pacer,
      limit: (capacity) => this.supervisor.setCapacity(capacity),
      hand: this.hand,
      recorder: this.recorder,
      supervisor: this.supervisor,
      backend,
      workload: this.workload,
      random: Math.random,
      every(ms, beat) {
        const timer = setInterval(beat, ms);
        return () => clearInterval(timer);
      },
      onChange: () => {
        if (this.#hasClients) this.#lateness.watch(true);
        options.onChange();
      },
    });
    this.check = new SessionCheck(this, {
      isJoined: this.isJoined,
      now,
      sleep: (ms) => wait(ms),
      isReady: () => this.#isSteady(),
      eventsAfter: (id, limit) => this.#eventsAfter(id, limit),
      onChange: options.onChange,
    });
  }

  get isReady(): boolean {
    return this.backend.isReady(this.supervisor.all());
  }

  /**
   * Starts this many nodes, nodes with these names, or the nodes of a roster. Resolves when every node has either
   * failed with a reason or is ready, so that no first write is refused because it came too early.
   */
  async start(wanted: number | readonly string[] | Roster): Promise<void> {
    const { supervisor } = this;
    const nodes = await (isRoster(wanted) ? supervisor.restoreNodes(wanted) : supervisor.addNodes(wanted));
    if (this.#isClosed) return;
    this.#introduce();
    this.#beginWatching();
    const { algorithm } = this.backend.kind.state;
    this.#watch = this.#options.watchOf?.(this);
    // The first steps of an algorithm are worth watching, so they are in slow motion too.
    if (algorithm !== undefined) await this.tempo.begin();
    await supervisor.startAll(nodes);
    await this.#untilReady();
    if (algorithm === undefined) await this.tempo.begin();
  }

  /** Follows the nodes of the backend's finder. Resolves when each of them has been tried once. */
  async join(finder: NodeFinder): Promise<void> {
    for (const { id, address, zone } of finder.members) this.supervisor.addFound(id, address, zone);
    this.#introduce();
    this.#beginWatching();
    await finder.follow(new Follower(this, this.#links, this.#rules, this.#options.onChange));
  }

  /** Throws LabError. */
  locateClients(node: string | null): void {
    if (this.workload?.locateClients !== undefined) return this.workload.locateClients(node);
    throw new LabError("refused", "Only the clients of real servers have a location.");
  }

  /** A load is running, or the cluster serves a run of a scenario. */
  get #hasClients(): boolean {
    return !this.#isClosed && (this.tempo.load.running || this.settings.scratch !== undefined);
  }

  get isJoined(): boolean {
    return this.backend.source.role === "finder";
  }

  state(version: string): Omit<LabState, "studio"> {
    const { backend } = this;
    const { source } = backend;
    return {
      version,
      pace: this.tempo.pace,
      cluster: { ...this.backend.kind.state, ...this.zones.shown, name: this.settings.name },
      nodes: this.supervisor
        .all()
        .map(({ id, state }) => ({ ...state, ...this.zones.fieldOf(id) }))
        .map((state) => (this.isJoined ? { ...state, refusals: refusalsOf(backend, state.id) } : state)),
      ...(!this.isJoined && { nextNode: this.supervisor.nextNode }),
      links: this.#links.list(),
      partition: this.#links.partition,
      standingActs: this.recorder.standing.acts,
      load: this.tempo.load,
      ...(this.tempo.capacity !== null && { capacity: this.tempo.capacity }),
      ...(this.hand !== null && { byHand: this.hand.state }),
      session: this.recorder.file.info(),
      ...this.check.state,
      ...this.undo.describe(),
      ...this.workload?.state,
      ...(source.role === "finder" && {
        joined: { addresses: source.addresses, refusals: refusalsOf(backend) },
      }),
    };
  }

  /**
   * Records the state with which a session begins: the nodes of the cluster, and how they are when the session begins
   * in the middle.
   */
  #introduce(isResumed = this.#options.isResumed): void {
    const { name, clockStore, storage = {} } = this.settings;
    const nodes = this.supervisor.all();
    const { source } = this.backend;
    this.recorder.lab("cluster", {
      name,
      ...this.backend.kind.recorded,
      ...this.zones.shown,
      nodes: nodes.map((node) => node.id),
      clockStore,
      ...(isResumed && { resumed: true }),
      ...(Object.keys(storage).length > 0 && { storage }),
      ...(source.role === "finder" && { joined: source.addresses }),
    });
    const outcomes = this.settings.scratch === undefined ? "own" : "all";
    const { scenario } = this.#options;
    for (const [index, { id: node, address }] of nodes.entries())
      this.recorder.lab("node-added", {
        node,
        address,
        ...this.zones.fieldOf(node),
        outcomes,
        ...timedField(this.backend),
        ...(index === 0 && scenario && { scenario }),
      });
    for (const { state } of nodes) this.#introduceNode(state);
    this.network.recordLinks();
    const { partition } = this.network;
    if (partition !== null) this.recorder.lab("partition", partition);
    if (this.#beat !== null && this.tempo.pace === "slow")
      this.recorder.lab("pace", { pace: "slow", restored: true });
    if (this.hand?.isOn === true) this.recorder.lab("hand-mode", { on: true });
    if (this.tempo.load.running) this.recorder.lab("load", loadEvent(this.tempo.load));
    if (this.tempo.capacity !== null) this.recorder.lab("capacity", { ...this.tempo.capacity });
  }

  #introduceNode({ id: node, address, pid, life, clockStore, status, clockOffsetMs }: NodeState): void {
    if (life === null) return;
    if (pid !== null) this.recorder.lab("node-started", { node, pid, life, clockStore });
    if (clockOffsetMs !== undefined)
      this.recorder.lab("connected", { node, address, life, offsetMs: clockOffsetMs });
    if (status === "paused") this.recorder.lab("pause", { node, ...(pid !== null && { pid }) });
  }

  setZoneLatency(ms: number): Promise<void> {
    this.recorder.lab("zone-latency", { ms });
    this.supervisor.setZoneLatency(ms);
    this.#pacer.sendToAll();
    return this.supervisor.fence();
  }

  run<Result>(job: Job<Result>): Promise<Result> {
    return new Promise((resolve, reject) => runJob(job, resolve, reject));
  }

  /** Resolves when the events of the running nodes so far are in the recording. */
  async recordAll(): Promise<void> {
    await this.supervisor.fence();
    this.#recordClientTimes();
    this.recorder.flush();
  }

  /** Rejects with LabError when the context belongs to another cluster. */
  async expectKnown(context: Readonly<Record<string, number>>): Promise<void> {
    // The recording of a joined cluster lacks the counters of nodes that the lab has not heard.
    if (this.isJoined || this.#contexts.aheadIn(context) === null) return;
    // An answer of a moment ago may not have been recorded yet.
    await this.recordAll();
    if (this.recorder.file.trouble === null) this.#contexts.expectReached(context);
  }

  /** A real server may run and still not serve, as while it has no leader. */
  async #isSteady(): Promise<boolean> {
    const asked = this.supervisor.all().map(async ({ id }) => (await this.backend.readinessOf?.(id)) ?? true);
    return (await Promise.all(asked)).every((ready) => ready === true) && this.isReady;
  }

  async #eventsAfter(id: number, limit: number): Promise<readonly RecordedEvent[]> {
    if (this.recorder.file.last < id + limit) await this.recordAll();
    const { file } = this.recorder;
    if (file.trouble !== null) throw new LabError("refused", file.trouble);
    return file.page(id, limit);
  }

  async #untilReady(): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const cancel = afterAwake(this.#options.readyMs ?? usualReadyMs, resolve);
    this.#onProgress = () => {
      if (this.#isClosed || this.isReady) resolve();
    };
    this.#onProgress();
    await promise;
    this.#onProgress = null;
    cancel();
  }

  /** Ends every process that the lab has started, records its last events, and makes the session one file. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#onProgress?.();
    if (this.#beat !== null) clearInterval(this.#beat);
    this.#beat = null;
    this.#ignoreStandstills?.();
    this.check.close();
    this.tempo.close();
    this.hand?.cancel();
    if (this.hand?.isOn === true) this.recorder.lab("closing", {});
    this.#recordClientTimes();
    this.#lateness.watch(false);
    this.backend.close();
    await this.#watch?.close();
    await this.supervisor.close();
    await this.readers.close();
    await this.recorder.close();
    this.#options.sessions.end(this.recorder.file);
  }

  #beginWatching(): void {
    this.#beat = setInterval(() => this.#onBeat(), beatMs);
    this.#lateness.watch(this.#hasClients);
    this.#ignoreStandstills = onStandstill((standstill) => this.recorder.lab("stood-still", standstill));
  }

  #recordClientTimes(): void {
    this.backend.clientTimes?.recordIn(this.recorder);
    this.#lateness.recordIn(this.recorder);
  }

  #onBeat(): void {
    this.network.recordEffect();
    this.#recordClientTimes();
    this.#lateness.watch(this.#hasClients);
    this.supervisor.lookForHangs();
    for (const node of this.supervisor.all()) void this.#pollPauseState(node);
    this.#spareDisk(this.#options.diskShortage?.() ?? null);
    this.#options.onChange();
  }

  #spareDisk(shortage: DiskShortage | null): void {
    const wasShort = this.#isDiskShort;
    this.#isDiskShort = shortage !== null;
    if (shortage === null) return this.recorder.release();
    const { load } = this.tempo;
    if (load.running) {
      this.tempo.setLoad({ ...load, running: false }, { diskFree: shortage.freeBytes });
      this.notify("warning", `The lab has stopped the load. ${shortage.text}`);
    } else if (!wasShort)
      this.notify("warning", `The lab runs no load until there is room. ${shortage.text}`);
    if (shortage.isSevere) this.recorder.hold(shortage.text);
  }

  /**
   * Checks whether the process was stopped or continued from outside. If an act on the node is under way, this waits
   * for its end.
   */
  async #pollPauseState(node: ManagedNode): Promise<void> {
    if (this.#polling.has(node)) return;
    this.#polling.add(node);
    const seen = await node.inTurn(() => node.pollPauseState());
    this.#polling.delete(node);
    if (seen === null || node.pid === null || this.#beat === null) return;
    const name = seen === "paused" ? "pause" : "resume";
    this.recorder.lab(name, { node: node.id, pid: node.pid, expected: false });
  }

  #readTrace(node: string, life: number, after: number) {
    const { source } = this.backend;
    if (source.role === "finder") return [];
    try {
      return source.readTrace(this.#options.dataDir.node(this.settings.name, node), life, after);
    } catch (error) {
      this.#options.onNotice(
        "warning",
        `The trace of ${node} could not be read, its last events are missing: ${messageOf(error)}`,
      );
      return [];
    }
  }
}

const isRoster = (wanted: number | readonly string[] | Roster): wanted is Roster =>
  typeof wanted === "object" && "nodes" in wanted;
