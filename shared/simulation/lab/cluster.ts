/**
 * One simulated cluster behind the lab's commands. It connects a simulated world with the parts that the real lab has
 * too: the link table, the pace, the load and undo.
 */
import type { LabEvents, LabState } from "../../contract/contract.ts";
import type { Pace } from "../../contract/state.ts";
import type { NodeId, TimeMs } from "../../ids.ts";
import type { Emitted } from "../../node/types.ts";
import type { LabCluster } from "../../lab/cluster.ts";
import type { Hand } from "../../lab/hand/hand.ts";
import { type Job, runJob } from "../../lab/hand/job.ts";
import type { Network } from "../../lab/network/network.ts";
import { Pacer } from "../../lab/pacer.ts";
import { SessionCheck } from "../../lab/check/session-check.ts";
import { ContextCheck } from "../../lab/contexts.ts";
import { Tempo } from "../../lab/tempo.ts";
import type { LabBackend, LabRecorder } from "../../lab/types.ts";
import { UndoStack } from "../../lab/undo.ts";
import type { Zones } from "../../lab/zones.ts";
import { StandingActs } from "../../trace/faults/standing.ts";
import { noRarePaths } from "../../buggify.ts";
import { recorded } from "../recorded.ts";
import { Streams } from "../streams.ts";
import { usOf } from "../virtual-time.ts";
import { World } from "../world.ts";
import { type Detail, labLane, type RecordedEvent } from "../../events/event.ts";
import { SimulatedFaults } from "./faults.ts";
import type { PropertyWatch } from "./kind.ts";
import type { SimulatedSettings } from "./settings.ts";
import { SimulatedSupervisor } from "./supervisor.ts";
import { Waits } from "./waits.ts";

export type ClusterState = Omit<LabState, "version" | "session" | "studio">;

export interface SimulatedClusterOptions {
  readonly settings: SimulatedSettings;
  readonly seed: number;
  /** The virtual time at which it begins. */
  readonly now: TimeMs;
  /** Takes effect when the cluster is ready. */
  readonly pace: Pace;
  /** Called when `state` may have changed. */
  readonly onChange: () => void;
  readonly onNotice: (notice: LabEvents["notice"]) => void;
  /** The next events of its session, which the host keeps. Throws LabError when some are gone. */
  readonly eventsAfter: (id: number, limit: number) => readonly RecordedEvent[];
}

const beatMs = 1_000;
const readyCheckMs = 5;
/** A cluster that is not ready after this time for each node is shown as it is. */
const readyMsMax = 6_000;

export class SimulatedCluster implements LabCluster {
  readonly settings: SimulatedSettings;
  readonly supervisor: SimulatedSupervisor;
  readonly faults: SimulatedFaults;
  readonly disks: SimulatedFaults;
  readonly network: Network;
  readonly tempo: Tempo;
  readonly zones: Zones;
  readonly hand: Hand | null;
  readonly backend: LabBackend;
  readonly check: SessionCheck;
  readonly undo = new UndoStack();
  readonly recorder: LabRecorder = { lab: (name, detail) => this.#world.lab(name, detail as Detail) };
  readonly #options: SimulatedClusterOptions;
  readonly #world: World;
  readonly #waits: Waits;
  readonly #pacer: Pacer;
  readonly #contexts = new ContextCheck();
  readonly #standing = new StandingActs();
  readonly #watch: PropertyWatch | undefined;
  #untaken: RecordedEvent[] = [];
  #count = 0;

  constructor(options: SimulatedClusterOptions) {
    const { settings, onChange } = options;
    const { recorder } = this;
    const streams = new Streams(options.seed);
    const world = new World({
      name: settings.name,
      cluster: settings.world,
      network: undefined,
      streams,
      rare: noRarePaths,
      recorded: (node, life, seq, events) => this.#record(node, life, seq, events),
      lab: {
        started: (node, life) => this.#started(node, life),
        ended: (node, why) => this.#ended(node, why),
        networkChanged: onChange,
      },
    });
    world.time.rest(usOf(options.now));
    const waits = new Waits(world.time);
    const supervisor = new SimulatedSupervisor(world, settings.world.storage?.sync);
    const parts = { world, supervisor, recorder, waits };
    this.#options = options;
    this.#world = world;
    this.#waits = waits;
    this.#watch = settings.kind.watch?.(settings.world);
    this.settings = settings;
    this.supervisor = supervisor;
    this.faults = this.disks = new SimulatedFaults(parts, settings.world.nodes);
    this.backend = settings.backend(parts);
    this.network = world.networkFaults;
    this.zones = world.machines.zones;
    this.hand = world.liveHand?.hand ?? null;
    this.#pacer = new Pacer({
      timers: this.backend.kind.timers,
      nodes: () => supervisor.all().map(({ id }) => id),
      send: (node, message) => supervisor.send(node, message),
      fence: () => supervisor.fence(),
      wait: waits.sleep,
      now: () => world.time.now,
    });
    this.tempo = new Tempo({
      pace: options.pace,
      opsPerSecond: settings.load,
      loadTo: settings.loadTo,
      pacer: this.#pacer,
      limit: (capacity) => Promise.resolve(world.machines.setCapacity(capacity)),
      hand: this.hand,
      recorder,
      supervisor,
      backend: this.backend,
      random: streams.open("load"),
      every: waits.every,
      onChange,
    });
    this.check = new SessionCheck(this, {
      isJoined: false,
      now: () => this.now,
      sleep: waits.sleep,
      isReady: () => this.backend.isReady?.(supervisor.all()) ?? world.isReady,
      eventsAfter: async (id, limit) => options.eventsAfter(id, limit),
      onChange,
    });
  }

  get now(): TimeMs {
    return this.#world.time.now;
  }

  get world(): World {
    return this.#world;
  }

  /** Resolves when the nodes have formed a cluster and follow the pace, so that no first write comes too early. */
  async start(): Promise<void> {
    const deadline = this.now + readyMsMax * this.settings.world.nodes.length;
    this.#world.start((why) => this.notify("warning", why));
    this.supervisor.nodesChanged();
    this.#waits.every(beatMs, () => this.#onBeat());
    const { isPacedFromStart = false } = this.settings.kind;
    if (isPacedFromStart) await this.tempo.begin();
    while (!this.#world.isReady && this.now < deadline) await this.#waits.sleep(readyCheckMs);
    if (!isPacedFromStart) await this.tempo.begin();
  }

  advance(ms: number): void {
    const { time } = this.#world;
    const limit = time.us + Math.round(ms * 1_000);
    while (time.next(limit));
    time.rest(limit);
  }

  /** What `takeEvents` would return. */
  get untakenEvents(): readonly RecordedEvent[] {
    return this.#untaken;
  }

  /** The events since the last call, in the order of their ids. */
  takeEvents(): RecordedEvent[] {
    return this.#untaken.splice(0);
  }

  state(): ClusterState {
    const { supervisor, tempo } = this;
    return {
      isSimulated: true,
      pace: tempo.pace,
      cluster: { ...this.backend.kind.state, ...this.zones.shown, name: this.settings.name },
      nodes: supervisor.all().map(({ state }) => ({ ...state, ...this.zones.fieldOf(state.id) })),
      nextNode: this.faults.nextNode,
      links: this.#world.links.list(),
      partition: this.network.partition,
      standingActs: this.#standing.acts,
      load: tempo.load,
      ...(tempo.capacity !== null && { capacity: tempo.capacity }),
      ...(this.hand !== null && { byHand: this.hand.state }),
      ...this.check.state,
      ...this.undo.describe(),
    };
  }

  readonly notify: LabCluster["notify"] = (level, text) => this.#options.onNotice({ level, text });

  async setZoneLatency(ms: number): Promise<void> {
    this.#world.act({ name: "zone-latency", value: ms }, () => undefined);
  }

  run<Result>(job: Job<Result>): Promise<Result> {
    return this.#waits.until((resolve, reject) => runJob(job, resolve, reject));
  }

  async expectKnown(context: Readonly<Record<string, number>>): Promise<void> {
    this.#contexts.expectReached(context);
  }

  /** Commands that are under way are rejected. */
  close(): void {
    this.check.close();
    this.tempo.close();
    this.#waits.end();
  }

  #record(node: NodeId, life: number, seq: number, emitted: readonly Emitted[]): void {
    const events = emitted.map((event, index) => recorded(++this.#count, node, life, seq + index, event));
    this.#contexts.observe(events);
    for (const event of events) this.#untaken.push(event);
    for (const broken of this.#watch === undefined ? [] : events.flatMap(this.#watch))
      this.#world.time.after(0, () => this.recorder.lab("property-broken", broken));
    if (node !== labLane) return;
    for (const { name, detail = {} } of events) this.#standing.take(name, detail);
    // Each change of a node's status is an event of the lab.
    this.#options.onChange();
  }

  #started(node: NodeId, life: number): void {
    this.supervisor.started(node, life);
    this.#pacer.sendToAll();
  }

  #ended(node: NodeId, diskProblem: string | null): void {
    const error =
      diskProblem && `Its disk could not store a commit (${diskProblem}), so it acknowledges nothing more.`;
    this.supervisor.ended(node, error ?? this.supervisor.get(node).machine.leaveFailure);
    if (error !== null) this.notify("info", `${node} has failed. ${error}`);
  }

  #onBeat(): void {
    this.supervisor.countLinks();
    this.network.recordEffect();
    this.#options.onChange();
  }
}
