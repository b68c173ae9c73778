/**
 * Prepares a cluster: a new one, or one that is resumed from the data of an earlier lab.
 *
 * The cluster gets its folder, its record and its session here, but no process is started. If that fails, because the
 * disk is full or the data is damaged, the running cluster goes on, and nothing of the attempt remains.
 */
import { LabError } from "../../shared/contract/errors.ts";
import type { ClockStoreKind, Pace } from "../../shared/contract/state.ts";
import type { StorageSettings } from "../../shared/contract/storage.ts";
import { withoutAbsent } from "../../shared/fields.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { Cluster, type ClusterOptions } from "./cluster.ts";
import type { ClusterRecord, Roster } from "./cluster-record.ts";
import type { Clusters } from "./clusters.ts";
import type { DataDir } from "./data-dir.ts";
import { newSessionId, type Sessions } from "../sessions/sessions.ts";
import { newSecret } from "./processes/supervisor.ts";
import type { CommandParams } from "../../shared/contract/contract.ts";
import { type KindSettings, kindSettingsFor } from "../../shared/lab/kinds.ts";
import type { NodeBackend } from "./backend.ts";
import { withMerges } from "./backends.ts";

/** A cluster that is ready to start, and the nodes that it is to have. */
export interface Prepared {
  readonly cluster: Cluster;
  readonly nodes: number | Roster;
}

export interface ClusterMakerOptions extends Pick<ClusterOptions, "opsPerSecond" | "onChange" | "onNotice"> {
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
  readonly onRecorded: (session: string, events: Parameters<ClusterOptions["onRecorded"]>[0]) => void;
}

export class ClusterMaker {
  readonly #options: ClusterMakerOptions;
  readonly #clusters: Clusters;

  constructor(options: ClusterMakerOptions) {
    this.#options = options;
    this.#clusters = options.dataDir.clusters;
  }

  /** Rejects with LabError. */
  async prepareNew(params: CommandParams<"cluster.new">): Promise<Prepared> {
    const { nodes, clockStore = this.#options.clockStore, storage = {} } = params;
    const name = `cluster-${newSessionId()}`;
    const begunAt = Date.now();
    const settings = {
      ...withMerges(kindSettingsFor(params), this.#options.merges),
      clockStore,
      storage: { ...this.#options.storage, ...withoutAbsent(storage) },
      secret: newSecret(),
    };
    const roster = { nodes: [], removed: [], lastNumber: 0 };
    this.#clusters.make(name);
    try {
      const record = { name, begunAt, startedAt: begunAt, sessions: [], settings, roster, isDeleted: false };
      return { cluster: await this.#prepare(record), nodes };
    } catch (error) {
      this.#clusters.delete(name);
      throw error;
    }
  }

  /** Resumes the named cluster, or the last one. Rejects with LabError when it cannot be resumed. */
  async prepareEarlier(name = this.#last()): Promise<Prepared> {
    const record = this.#clusters.read(name);
    await this.#clusters.untilFree(name);
    return { cluster: await this.#prepare({ ...record, startedAt: Date.now() }), nodes: record.roster };
  }

  #last(): string {
    const [last, ...others] = this.#clusters.list();
    if (last === undefined) {
      const { path } = this.#options.dataDir;
      throw new LabError("bad_input", `There is no cluster to resume in ${path}: start without --resume.`);
    }
    const other = others.find(({ problem }) => problem === null);
    if (last.problem === null || other === undefined) return last.name;
    throw new LabError(
      "wrong_state",
      `${last.name} cannot be resumed. ${last.problem} The one before can be: --resume ${other.name}.`,
    );
  }

  async #prepare(record: ClusterRecord): Promise<Cluster> {
    this.#clusters.begin(record.name);
    let cluster: Cluster | null = null;
    try {
      cluster = this.#make(record);
      this.#clusters.note({ ...record, sessions: [...record.sessions, cluster.recorder.file.meta.id] });
      return cluster;
    } catch (error) {
      await cluster?.close();
      this.#clusters.end(record.name);
      throw error;
    }
  }

  #make(record: ClusterRecord): Cluster {
    const { backendFor, merges, onRecorded, pace, ...options } = this.#options;
    const { clockStore, storage, secret } = record.settings;
    const cluster: Cluster = new Cluster({
      ...options,
      pace: pace(),
      settings: { name: record.name, clockStore, storage: withoutAbsent(storage), secret },
      backend: backendFor(withMerges(record.settings, merges)),
      title: titleOf(record),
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
        `A change of this cluster could not be noted, so it may not be possible to resume it later: ${messageOf(error)}`,
      );
    }
  }
}

function titleOf({ begunAt, startedAt }: ClusterRecord): string {
  const title = `Cluster of ${new Date(begunAt).toLocaleString("en-GB", { timeZoneName: "short" })}`;
  return startedAt === begunAt ? title : `${title}, resumed`;
}
