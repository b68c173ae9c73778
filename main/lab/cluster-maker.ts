/**
 * Prepares a cluster: a new one, one that is resumed from the data of an earlier lab, or one that runs elsewhere.
 *
 * The cluster gets its folder, its record and its session here, but no process is started. If that fails, because the
 * disk is full or the data is damaged, the running cluster goes on, and nothing of the attempt remains.
 */
import { badInput, LabError } from "../../shared/contract/errors.ts";
import type { ClockStoreKind, Pace } from "../../shared/contract/state.ts";
import type { StorageSettings } from "../../shared/contract/storage.ts";
import { withoutAbsent } from "../../shared/fields.ts";
import type { RecordedEvent } from "../../shared/events/event.ts";
import { countOrNames } from "../../shared/lab/kind-lab.ts";
import type { Repetition } from "../../shared/lab/hand/continue/types.ts";
import { warnOfZoneNames } from "../../shared/lab/zones.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { Cluster, type ClusterOptions } from "./cluster.ts";
import { codeFilesIn, outerCodeOf } from "./cluster-code.ts";
import type { ClusterRecord } from "./cluster-record.ts";
import type { Clusters } from "./clusters.ts";
import type { DataDir } from "./data-dir.ts";
import { newSessionId, type Sessions } from "../sessions/sessions.ts";
import { newSecret } from "./processes/supervisor.ts";
import type { CommandParams } from "../../shared/contract/contract.ts";
import { type KindSettings, kindSettingsFor, nodesFor } from "../../shared/kinds/labs.ts";
import type { NodeBackend } from "./backend.ts";
import { backendFor, hostOf } from "../kinds/hosts.ts";
import { JoinedNodes } from "./joined/joined-nodes.ts";
import { meet, type Meeting } from "./joined/meeting.ts";
import { withFullPaths } from "./store-paths.ts";
import type { OuterCode } from "./kind-host.ts";

/** A cluster that is ready to start. */
export interface Prepared {
  readonly cluster: Cluster;
  readonly start: () => Promise<void>;
}

/** A cluster that runs beside the live one, without a word to windows and programs until `show`. */
interface Unseen extends Prepared {
  /** All that it has recorded until `show`. */
  readonly events: readonly RecordedEvent[];
  readonly show: () => void;
  /** Ends its processes, and deletes its data and its recording. */
  readonly discard: () => Promise<void>;
}

/** What differs from the lab's own options for one cluster. */
interface Start
  extends
    Pick<CommandParams<"cluster.new">, "load" | "loadTo">,
    Partial<Pick<ClusterMakerOptions, "pace" | "onNotice" | "onRecorded">> {
  /** Replace the numbers of its nodes. */
  readonly names?: string[];
}

export interface ClusterMakerOptions extends Required<
  Pick<ClusterOptions, "opsPerSecond" | "onChange" | "onNotice" | "diskShortage">
> {
  /** Pace of a cluster that starts now. */
  readonly pace: () => Pace;
  readonly dataDir: DataDir;
  readonly sessions: Sessions;
  readonly backendFor: (settings: KindSettings) => NodeBackend;
  /** For clusters that do not set it themselves. */
  readonly clockStore: ClockStoreKind;
  readonly storage: Partial<StorageSettings>;
  /** Merge functions for every cluster of the store. */
  readonly merges: Readonly<Record<string, string>>;
  /** Files of modules for every new cluster of the store. */
  readonly modules: readonly string[];
  readonly onRecorded: (session: string, events: Parameters<ClusterOptions["onRecorded"]>[0]) => void;
}

/** As many as the recorder sends at once. */
const batchEventsMax = 1_000;

export class ClusterMaker {
  /** The cluster of `prepareUnseen`, until it is shown or discarded. */
  unseen: Cluster | null = null;
  readonly #options: ClusterMakerOptions;
  readonly #clusters: Clusters;
  /** The outer code that this lab has run. It may start again without a question, as long as it is the same. */
  readonly #codeVersions = new Set<string>();
  #abandonMeeting: ((error: LabError) => void) | null = null;

  constructor(options: ClusterMakerOptions) {
    this.#options = options;
    this.#clusters = options.dataDir.clusters;
  }

  /** Rejects with LabError. */
  async prepareNew(params: CommandParams<"cluster.new"> & Start): Promise<Prepared> {
    const { clockStore = this.#options.clockStore, storage = {} } = params;
    const name = `cluster-${newSessionId()}`;
    const begunAt = Date.now();
    const outer = this.#allowedCode(params);
    const { settings: ofKind, copyCode } = (await hostOf(params).newSettings?.(params)) ?? {
      settings: outer?.settings ?? kindSettingsFor(params),
    };
    const settings = {
      ...withModules(withMerges(ofKind, this.#options.merges), this.#options.modules),
      ...withFullPaths({ clockStore, storage: { ...this.#options.storage, ...withoutAbsent(storage) } }),
      secret: newSecret(),
    };
    const nodes = params.names === undefined ? nodesFor(params, settings) : countOrNames(params.names);
    const roster = { nodes: [], removed: [], lastNumber: 0 };
    this.#clusters.make(name);
    try {
      const record = { name, begunAt, startedAt: begunAt, sessions: [], settings, roster, isDeleted: false };
      // The record comes first, because only a copy that it names is deleted with the cluster.
      if (copyCode !== undefined) this.#clusters.note(record);
      const ofCopy = copyCode?.(this.#clusters.pathOf(name)) ?? {};
      const files = codeFilesIn(this.#clusters.pathOf(name), record).concat(outer?.sealed ?? []);
      const cluster = await this.#prepare(this.#clusters.allowing(record, files), ofCopy, params);
      const start = async () => {
        await cluster.start(nodes);
        warnOfZoneNames(cluster);
        if (params.clientsAt !== undefined) cluster.locateClients(params.clientsAt);
      };
      return { cluster, start };
    } catch (error) {
      this.#clusters.delete(name);
      throw error;
    }
  }

  /** A new cluster at real speed. A lab that is killed before `show` resumes the live one. Rejects with LabError. */
  async prepareUnseen({ nodes: names, ...params }: Repetition["cluster"]): Promise<Unseen> {
    const { sessions, onNotice, onRecorded } = this.#options;
    const events: RecordedEvent[] = [];
    let isShown = false;
    const { cluster, start } = await this.prepareNew({
      ...params,
      nodes: names.length,
      names,
      pace: () => "real",
      onNotice: (level, text) => void (isShown && onNotice(level, text)),
      onRecorded: (session, batch) => (isShown ? onRecorded(session, batch) : void events.push(...batch)),
    });
    const { name } = cluster.settings;
    this.unseen = cluster;
    this.#noting(() => this.#clusters.noteStart(name, 0));
    const show = (): void => {
      [isShown, this.unseen] = [true, null];
      this.#noting(() => this.#clusters.noteStart(name, Date.now()));
      while (events.length > 0) onRecorded(cluster.recorder.file.meta.id, events.splice(0, batchEventsMax));
    };
    const discard = async (): Promise<void> => {
      await cluster.close();
      this.unseen = null;
      this.#clusters.end(name);
      sessions.delete(cluster.recorder.file.meta.id);
      this.#clusters.delete(name);
    };
    return { cluster, start, events, show, discard };
  }

  /**
   * Resumes the named cluster, or the last one. `allowCode` are the files that the user agrees to run, and `modules`
   * replace those of the cluster. Rejects with LabError when it cannot be resumed.
   */
  async prepareEarlier(
    name = this.#last(),
    allowCode: readonly string[] = [],
    modules: readonly string[] = [],
  ): Promise<Prepared> {
    const found = this.#withAllowedCode(this.#clusters.read(name), allowCode);
    const settings = withModules(found.settings, modules);
    const record = this.#clusters.allowing({ ...found, settings }, [...allowCode, ...modules]);
    const files = this.#clusters.unagreedFiles(record);
    if (files.length > 0)
      throw new LabError(
        "needs_agreement",
        `${name} names code, which would run with all your rights: ${files.join(", ")}. If you trust it, resume the cluster in the window, or with --allow-code.`,
      );
    await this.#clusters.untilFree(name);
    const ofCopy = await hostOf(settings).resume?.(this.#clusters.pathOf(name), settings);
    const cluster = await this.#prepare({ ...record, startedAt: Date.now() }, ofCopy ?? {});
    return { cluster, start: () => cluster.start(record.roster) };
  }

  /**
   * A joined cluster gets no folder and no record, so no later lab can try to resume it. `own` is the name of the cluster
   * whose nodes this lab runs now. Rejects with LabError.
   */
  async prepareJoined(params: CommandParams<"cluster.join">, own: string | undefined): Promise<Prepared> {
    const meeting = await new Promise<Meeting>((resolve, reject) => {
      this.#abandonMeeting = reject;
      meet(params).then(resolve, reject);
    });
    const { cluster: name, settings, clockStore, storage } = meeting;
    if (name === own)
      throw badInput(
        "These nodes are the lab's own, and joining would end them: give the address of another cluster.",
      );
    const finder = new JoinedNodes(meeting);
    const { dataDir, sessions, onChange, onNotice, onRecorded, diskShortage } = this.#options;
    const cluster: Cluster = new Cluster({
      dataDir,
      sessions,
      onChange,
      onNotice,
      diskShortage,
      opsPerSecond: 0,
      settings: { name, clockStore, storage },
      backend: backendFor(settings, finder),
      title: `Cluster at ${finder.addresses[0]}, joined ${timeOf(Date.now())}`,
      onRecorded: (events) => onRecorded(cluster.recorder.file.meta.id, events),
    });
    return { cluster, start: () => cluster.join(finder).then(() => warnOfZoneNames(cluster)) };
  }

  /** Makes `prepareJoined` reject if it still waits. Connections that open later are closed at once. */
  cancelJoin(): void {
    this.#abandonMeeting?.(new LabError("refused", "Joining was cancelled."));
  }

  /** Undefined for a kind without outer code. Throws LabError. */
  #allowedCode(params: CommandParams<"cluster.new">): OuterCode | undefined {
    const { kind = "store", allowCode = [] } = params;
    const code = hostOf(params).outerCode?.(params);
    if (code === undefined) return undefined;
    if (!allowCode.includes(kind) && !code.isAllowed([...allowCode, ...this.#codeVersions]))
      throw code.refusal("list its path in allowCode");
    this.#codeVersions.add(code.version);
    return code;
  }

  /** The record with its outer code as that is now. Throws LabError. */
  #withAllowedCode(record: ClusterRecord, allowCode: readonly string[]): ClusterRecord {
    const code = outerCodeOf(record);
    if (code === undefined) return record;
    if (!this.#clusters.allows(record, code) && !code.isAllowed(allowCode))
      throw code.refusal("resume the cluster in the window, or with --allow-code");
    this.#codeVersions.add(code.version);
    const settings = { ...record.settings, ...code.settings };
    return this.#clusters.allowing({ ...record, settings }, [code.sealed]);
  }

  #last(): string {
    const [last, ...others] = this.#clusters.list();
    if (last === undefined) {
      const { path } = this.#options.dataDir;
      throw badInput(`There is no cluster to resume in ${path}: start without --resume.`);
    }
    const other = others.find(({ problem }) => problem === null);
    if (last.problem === null || other === undefined) return last.name;
    throw new LabError(
      "wrong_state",
      `${last.name} cannot be resumed. ${last.problem} An earlier cluster can be resumed: --resume ${other.name}.`,
    );
  }

  /** `ofCode`: the settings that come from a copy of a user's code, and are not noted in the record. */
  async #prepare(record: ClusterRecord, ofCode: object, start: Start = {}): Promise<Cluster> {
    this.#clusters.begin(record.name);
    let cluster: Cluster | null = null;
    try {
      cluster = this.#make(record, { ...record.settings, ...ofCode }, start);
      this.#clusters.note({ ...record, sessions: [...record.sessions, cluster.recorder.file.meta.id] });
      return cluster;
    } catch (error) {
      await cluster?.close();
      this.#clusters.end(record.name);
      throw error;
    }
  }

  #make(record: ClusterRecord, ofKind: KindSettings, start: Start): Cluster {
    const { merges, modules: _, ...options } = this.#options;
    const { load = options.opsPerSecond, loadTo, pace = options.pace } = start;
    const { onNotice = options.onNotice, onRecorded = options.onRecorded } = start;
    const { clockStore, storage, secret } = record.settings;
    const host = hostOf(ofKind);
    const cluster: Cluster = new Cluster({
      ...options,
      pace: host.isForeign ? "real" : pace(),
      opsPerSecond: load,
      loadTo,
      onNotice,
      settings: { name: record.name, clockStore, storage: withoutAbsent(storage), secret },
      backend: options.backendFor(withMerges(ofKind, merges)),
      workloadOf: (hosted) => host.workload?.(hosted),
      watchOf: (hosted) => host.watch?.(ofKind, hosted),
      title: titleOf(record),
      isResumed: record.startedAt !== record.begunAt,
      onRoster: (roster) => this.#noting(() => this.#clusters.noteRoster(record.name, roster)),
      onRenewed: (before, after) => this.#noting(() => this.#clusters.sessionCopied(before, after)),
      onRecorded: (events) => onRecorded(cluster.recorder.file.meta.id, events),
    });
    return cluster;
  }

  /** The cluster works without this note, but a later lab would not know of the change. */
  #noting(note: () => void): void {
    try {
      note();
    } catch (error) {
      this.#options.onNotice(
        "warning",
        `A change of this cluster could not be saved, so it may not be possible to resume it later: ${messageOf(error)}`,
      );
    }
  }
}

/** Adds the lab's merge functions, which only the store takes. */
const withMerges = (settings: KindSettings, merges: Readonly<Record<string, string>>): KindSettings =>
  settings.kind === undefined ? { ...settings, merges: { ...settings.merges, ...merges } } : settings;

/** Sets the files of the users' modules, which only the store takes. Without any, the settings stay as they are. */
const withModules = <Settings extends KindSettings>(
  settings: Settings,
  modules: readonly string[] = [],
): Settings =>
  settings.kind === undefined && modules.length > 0 ? { ...settings, modules: [...modules] } : settings;

const timeOf = (at: number) => new Date(at).toLocaleString("en-GB", { timeZoneName: "short" });

function titleOf({ begunAt, startedAt }: ClusterRecord): string {
  const title = `Cluster of ${timeOf(begunAt)}`;
  return startedAt === begunAt ? title : `${title}, resumed`;
}
