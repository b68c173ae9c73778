/**
 * The lab: a cluster of real processes, their recording, and the commands that break and heal them.
 *
 * It does not know about windows or hosts. A host subscribes to its events and passes commands to `dispatch`, which
 * validates their parameters. Every transport and every test uses this one entry.
 *
 * Guarantee: `close` leaves no process and no half-written session behind. If the lab is killed instead, its processes
 * end (guard.ts), and the session holds everything up to the last batch.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  type CommandName,
  type CommandParams,
  commandSchemas,
  type LabEventName,
  type LabEvents,
  type LabState,
  withoutCluster,
} from "../../shared/contract/contract.ts";
import { badInput, LabError } from "../../shared/contract/errors.ts";
import { type Handlers, paramsOf } from "../../shared/contract/handlers.ts";
import type { ClockStoreKind, Pace } from "../../shared/contract/state.ts";
import type { StorageSettings } from "../../shared/contract/storage.ts";
import { type KindSettings, kindSettingsFor } from "../../shared/kinds/labs.ts";
import { Continuation } from "../../shared/lab/hand/continue/continuation.ts";
import { checkByHand, checkCommand } from "../../shared/lab/needs.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import type { NodeBackend } from "./backend.ts";
import { backendFor, hostOf } from "../kinds/hosts.ts";
import type { Cluster } from "./cluster.ts";
import { ClusterMaker, type Prepared } from "./cluster-maker.ts";
import { createHandlers } from "./commands.ts";
import { continuingLab } from "./continuing.ts";
import { DataDir } from "./data-dir.ts";
import { diskShortage } from "./disk-shortage.ts";
import { Sessions } from "../sessions/sessions.ts";
import { noStudio, type Studio, type StudioMaker } from "./studio.ts";
import { SqlQueries } from "../sessions/sql/queries.ts";
import { createTransfers, type Transfers } from "./transfers.ts";
import { loadSqlite } from "../storage/sqlite-binary.ts";
import { isAlgorithmFile } from "../../shared/text/code-file.ts";

/** `nodes`, `kind`, `settings`, `preset`, `clientsAt` and the zones are those of the first cluster. */
export interface LabOptions extends Pick<
  CommandParams<"cluster.new">,
  "nodes" | "kind" | "settings" | "preset" | "clientsAt" | "zones" | "zoneLatencyMs"
> {
  /** Holds the clusters' data and the recorded sessions, for one lab at a time. It is made if it does not exist. */
  readonly dataDir: string;
  /** Of the first cluster; eventual when absent. */
  readonly consistency?: string | undefined;
  /** Whether the nodes of the first cluster clean up by themselves, if they are the store's. */
  readonly autoCleanup?: boolean | undefined;
  /** Operations per second of a light load. None when absent. */
  readonly opsPerSecond?: number | undefined;
  /** Pace until somebody changes it; real speed when absent. */
  readonly pace?: Pace;
  /** The node program: worker.js of a build, or main/worker/main.ts. */
  readonly workerEntry: string;
  /** Makes the backend of each cluster. When absent, its nodes are processes of the node program. */
  readonly backendFor?: (settings: KindSettings) => NodeBackend;
  /** Version of Lightcone, shown to people and written into sessions. */
  readonly version: string;
  readonly clockStore?: ClockStoreKind;
  /** Storage settings that differ from the usual ones, for every cluster that does not set them itself. */
  readonly storage?: Partial<StorageSettings>;
  /** Merge functions that conflict strategies may name as "custom:<name>", with their paths. */
  readonly merges?: Readonly<Record<string, string>>;
  /** Full paths of modules, for new clusters and for the one that is resumed at the start. */
  readonly modules?: readonly string[] | undefined;
  /**
   * Resumes the last cluster of this data directory, or the named one, instead of starting a new one. Its own nodes and
   * settings are used, and the ones given here are ignored.
   */
  readonly resume?: string | true;
  /** The files of code that the resumed cluster may run, besides those that were named in it. */
  readonly allowCode?: readonly string[] | undefined;
  /** Joins nodes that run already, instead of starting a cluster. */
  readonly join?: CommandParams<"cluster.join"> | undefined;
  /** Provides scenarios and hunts; without it the lab has none. */
  readonly studio?: StudioMaker;
}

export interface Lab {
  /**
   * Starts the first cluster. Resolves when every node serves or has reported why it does not. On a full disk it starts
   * none, and says so in a notice, so that recordings can be deleted. Rejects with LabError.
   */
  begin(): Promise<void>;
  /** Validates and carries out one command. Rejects with LabError. */
  dispatch(name: string, rawParams: unknown): Promise<unknown>;
  /** Returns the function that ends the subscription. */
  on<Name extends LabEventName>(name: Name, listener: (payload: LabEvents[Name]) => void): () => void;
  /** Ends every process and the recording. Later commands are refused. */
  close(): Promise<void>;
}

/** The state is pushed at most this often. */
const statePushMs = 100;

/** These commands do not need the cluster, so they do not wait for its start. */
const besideCluster =
  /^(lab|kind|system|session|events|annotations|sql|transfer|scenario|algorithm|hunt|speed)\.|^cluster\.cancelJoin$/;

/** Opens a lab without a cluster. It has its recordings, scenarios and hunts. Throws LabError. */
export function openLab(options: LabOptions): Lab {
  loadSqlite();
  // Wrong settings are refused before anything is written.
  const first = firstCluster(options);
  (hostOf(first).check ?? kindSettingsFor)(first);
  if (!existsSync(options.workerEntry)) {
    throw badInput(`The node program ${options.workerEntry} is missing: build Lightcone again.`);
  }
  return new RunningLab(options);
}

function firstCluster({
  nodes,
  kind,
  settings,
  preset,
  clientsAt,
  zones,
  zoneLatencyMs,
  consistency = "eventual",
  autoCleanup,
}: LabOptions): CommandParams<"cluster.new"> {
  const replication = {
    ...(consistency !== "eventual" && { consistency }),
    ...(autoCleanup === true && (kind ?? "store") === "store" && { autoCleanup }),
  };
  // The user has named the file.
  return {
    nodes,
    kind,
    settings,
    preset,
    clientsAt,
    zones,
    zoneLatencyMs,
    replication,
    allowCode: kind === undefined ? [] : [kind],
  };
}

class RunningLab implements Lab {
  readonly #options: LabOptions;
  readonly #dataDir: DataDir;
  readonly #sessions: Sessions;
  readonly #maker: ClusterMaker;
  readonly #queries = new SqlQueries();
  readonly #transfers: Transfers;
  readonly #studio: Studio;
  readonly #continuation: Continuation;
  readonly #handlers: Handlers;
  readonly #listeners = new Map<LabEventName, Set<(payload: never) => void>>();
  #cluster: Cluster | null = null;
  /** The change from one cluster to the next, while it is under way. */
  #changing: Promise<void> | null = null;
  /** The start of the first cluster, while it is under way. */
  #beginning: Promise<unknown> | null = null;
  /** How often joining was cancelled. A join that waits for `#beginning` must notice that. */
  #cancels = 0;
  #closing: Promise<void> | null = null;
  /** The last cluster whose pace could be chosen. The next one takes over its pace. */
  #started: Cluster | null = null;
  #pushTimer: NodeJS.Timeout | null = null;
  #pushedAt = 0;

  constructor(options: LabOptions) {
    this.#options = options;
    this.#dataDir = new DataDir(options.dataDir);
    this.#sessions = new Sessions(this.#dataDir.sessions, options.version);
    const onRecorded = (session: string, events: RecordedEvent[]) =>
      this.#emit("events", { session, events });
    this.#maker = new ClusterMaker({
      dataDir: this.#dataDir,
      sessions: this.#sessions,
      backendFor: options.backendFor ?? ((settings) => backendFor(settings, options.workerEntry)),
      opsPerSecond: options.opsPerSecond ?? 0,
      pace: () => this.#started?.tempo.pace ?? options.pace ?? "real",
      clockStore: options.clockStore ?? "sqlite",
      storage: options.storage ?? {},
      merges: options.merges ?? {},
      modules: options.modules ?? [],
      diskShortage: () => diskShortage(options.dataDir),
      onChange: (isUrgent?: boolean) => this.#stateChanged(isUrgent),
      onRecorded,
      onNotice: (level, text) => this.#emit("notice", { level, text }),
    });
    const { studio = noStudio, dataDir } = options;
    const onChange = () => this.#stateChanged();
    const transferEntry = join(options.workerEntry, "..", "transfer-worker.js");
    this.#transfers = createTransfers(this.#sessions, transferEntry, options.version);
    const check = this.#transfers.checkLong;
    this.#studio = studio({ dataDir, sessions: this.#sessions, check, onChange, onRecorded });
    this.#continuation = new Continuation(
      continuingLab({
        sessions: this.#sessions,
        maker: this.#maker,
        studio: this.#studio,
        check,
        onChange,
        live: () => this.#settled(),
        replace: (prepared) => this.#changeTo(async () => prepared),
      }),
    );
    this.#handlers = createHandlers({
      cluster: () => this.#settledCluster(),
      unseen: () => this.#maker.unseen,
      continuation: this.#continuation,
      sessions: this.#sessions,
      state: () => this.#state(),
      clusters: this.#dataDir.clusters,
      newCluster: (params) => this.#replaceCluster(() => this.#maker.prepareNew(params)),
      joinCluster: (params) => this.#joinCluster(params),
      cancelJoin: () => this.#maker.cancelJoin(),
      resumeCluster: (name, allowCode) => this.#resumeCluster(name, allowCode),
      studio: this.#studio,
      queries: this.#queries,
      snapshotsDir: this.#dataDir.snapshots,
      transfers: this.#transfers,
    });
  }

  begin(): Promise<void> {
    const { resume, join: joined, dataDir } = this.#options;
    const shortage = diskShortage(dataDir);
    if (shortage?.isSevere === true) {
      this.#emit("notice", { level: "error", text: `No cluster was started. ${shortage.text}` });
      return Promise.resolve();
    }
    const begun = this.#replaceCluster(async () => {
      const { kind: path, studio } = this.#options;
      if (isAlgorithmFile(path) && studio !== undefined) await this.dispatch("algorithm.watch", { path });
      if (joined !== undefined) return this.#maker.prepareJoined(joined, undefined);
      if (resume === undefined) return this.#maker.prepareNew(firstCluster(this.#options));
      return this.#maker.prepareEarlier(
        resume === true ? undefined : resume,
        this.#options.allowCode,
        this.#options.modules,
      );
    });
    this.#beginning = Promise.allSettled([begun]).then(() => (this.#beginning = null));
    return begun;
  }

  async dispatch(name: string, rawParams: unknown): Promise<unknown> {
    const cancels = name === "cluster.cancelJoin" ? ++this.#cancels : this.#cancels;
    if (this.#beginning !== null && !besideCluster.test(name)) await this.#beginning;
    if (name === "cluster.join" && cancels !== this.#cancels)
      throw new LabError("refused", "Joining was cancelled.");
    if (this.#closing !== null) throw new LabError("wrong_state", "The lab is closing.");
    if (!Object.hasOwn(commandSchemas, name)) {
      throw badInput(`There is no command "${name}".`);
    }
    const params = paramsOf(name as CommandName, rawParams);
    if (this.#cluster !== null) checkCommand(this.#cluster.backend, name as CommandName, params as object);
    if (this.#cluster?.hand?.isOn === true) checkByHand(name as CommandName);
    const handler = this.#handlers[name as CommandName] as (params: unknown) => unknown;
    try {
      return (await handler(params)) ?? {};
    } catch (error) {
      if (error instanceof LabError) throw error;
      throw new LabError("internal", `The lab failed at "${name}": ${messageOf(error)}`, false);
    } finally {
      this.#stateChanged();
    }
  }

  on<Name extends LabEventName>(name: Name, listener: (payload: LabEvents[Name]) => void): () => void {
    const set = this.#listeners.get(name) ?? new Set();
    this.#listeners.set(name, set.add(listener));
    return () => void set.delete(listener);
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#maker.cancelJoin();
    await this.#continuation.end(new LabError("wrong_state", "The lab is closing."));
    // Whether that change succeeds or fails, the cluster is closed below.
    await this.#changing?.catch(() => undefined);
    await Promise.all([this.#queries.cancel(), this.#transfers.close()]);
    // A push that is still due would read the state of a closed cluster.
    if (this.#pushTimer !== null) clearTimeout(this.#pushTimer);
    await Promise.all([this.#cluster?.close(), this.#studio.close()]);
    this.#listeners.clear();
    this.#sessions.close();
    this.#dataDir.close();
  }

  #joinCluster(params: CommandParams<"cluster.join">): Promise<void> {
    const own = this.#cluster?.isJoined === false ? this.#cluster.settings.name : undefined;
    return this.#replaceCluster(() => this.#maker.prepareJoined(params, own));
  }

  async #resumeCluster(name: string, allowCode?: readonly string[]): Promise<void> {
    if (this.#settled()?.settings.name === name)
      throw new LabError("wrong_state", `${name} is the cluster that runs now.`);
    await this.#replaceCluster(() => this.#maker.prepareEarlier(name, allowCode));
  }

  async #replaceCluster(prepare: () => Promise<Prepared>): Promise<void> {
    this.#continuation.checkIdle();
    await this.#changeTo(prepare);
  }

  /** If the next cluster cannot be prepared, the old one goes on. */
  async #changeTo(prepare: () => Promise<Prepared>): Promise<void> {
    const old = this.#settled();
    const change = async () => {
      const { cluster, start } = await prepare();
      if (old !== null) {
        await old.close();
        this.#dataDir.clusters.end(old.settings.name);
      }
      this.#cluster = cluster;
      if (!cluster.isJoined && cluster.workload === undefined) this.#started = cluster;
      await start();
    };
    this.#changing = change();
    try {
      await this.#changing;
    } finally {
      this.#changing = null;
    }
  }

  /** Null when there is no cluster. Throws LabError while one is being started. */
  #settled(): Cluster | null {
    if (this.#changing === null) return this.#cluster;
    throw new LabError("wrong_state", "A new cluster is being started: wait until it runs.");
  }

  #settledCluster(): Cluster {
    const cluster = this.#settled();
    if (cluster === null) throw new LabError("wrong_state", "No cluster is running: start a new one first.");
    return cluster;
  }

  #state(): LabState {
    const { version, pace = "real", opsPerSecond: startLoad = 0 } = this.#options;
    const { state: studio } = this.#studio;
    const own = { studio, ...this.#continuation.state, ...(startLoad > 0 && { startLoad }) };
    if (this.#cluster !== null) return { ...this.#cluster.state(version), ...own };
    // Windows find the data directory by the path of the session.
    const path = join(this.#dataDir.sessions, "none");
    const session = { id: "", name: "", path, createdAt: 0, events: 0, bytes: 0, recording: false };
    const shortage = diskShortage(this.#options.dataDir);
    const note = shortage?.isSevere === true && { note: shortage.text };
    return { ...withoutCluster, version, pace, session: { ...session, ...note }, ...own };
  }

  /** Pushes the newest state now, or as soon as the last push is long enough ago. An urgent change does not wait. */
  #stateChanged(isUrgent = false): void {
    if ((this.#pushTimer !== null && !isUrgent) || this.#closing !== null) return;
    clearTimeout(this.#pushTimer ?? undefined);
    const wait = isUrgent ? 0 : Math.max(0, this.#pushedAt + statePushMs - performance.now());
    this.#pushTimer = setTimeout(() => {
      this.#pushTimer = null;
      this.#pushedAt = performance.now();
      this.#emit("state", this.#state());
    }, wait);
  }

  #emit<Name extends LabEventName>(name: Name, payload: LabEvents[Name]): void {
    for (const listener of this.#listeners.get(name) ?? []) listener(payload as never);
  }
}
