/**
 * The clusters of a lab's data directory. Each has a folder with the data of its nodes, and is kept as long as one of
 * its recordings.
 *
 *   nodes/cluster-20251219-101112-a1b2c3/
 *     lightcone-folder.json   says that a lab made this folder
 *     cluster.json            how the cluster is resumed (cluster-record.ts)
 *     node-1/ node-2/ …       a data directory each
 *     ~algorithm/paxos.ts     the copy of a user's algorithm (../kinds/algorithm/lab/code.ts)
 *     ~copies/node-1/…        earlier states of disks (disks/copies.ts)
 *
 * The folder `nodes` may hold other things: the data of a stand-alone node, or a person's photos. So only a folder with
 * the mark, in the place where the lab put it, counts as a cluster. Up to version 0.1.0 there were no marks: such a
 * cluster is recognised by databases of nodes that name it. Everything else, beside a cluster or inside of it, is never
 * touched.
 */
import { mkdirSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { badInput, LabError } from "../../shared/contract/errors.ts";
import type { ClusterInfo } from "../../shared/contract/state.ts";
import { kindOfFolder, markFolder, markName } from "../files/mark.ts";
import { bytesAt } from "../files/size.ts";
import { deleteIfEmpty, deleteNodeFiles, isDirectory } from "../storage/directory-contents.ts";
import { isDirectoryInUse } from "../storage/directory-lock.ts";
import { isCausedByFullDisk } from "../storage/refused-access.ts";
import { isSealed, sealed, unsealedFiles } from "./cluster-code.ts";
import {
  type ClusterRecord,
  codeFilesOfRecord,
  deleteRecord,
  readRecord,
  writeRecord,
} from "./cluster-record.ts";
import { copiesFolder } from "./disks/copies.ts";
import { clusterOf } from "./disks/node-files.ts";
import { deleteOuterLog } from "./disks/outer-log.ts";
import type { Sessions } from "../sessions/sessions.ts";
import type { Roster } from "./roster.ts";
import { hostOf } from "../kinds/hosts.ts";
import type { OuterCode } from "./kind-host.ts";

const namePattern = /^cluster-(\d{4})(\d\d)(\d\d)-(\d\d)(\d\d)(\d\d)-[0-9a-f]{6}$/;
/** How long the processes of a lab that was killed may take to end. */
const endingMs = 10_000;
const pollMs = 50;

export class Clusters {
  readonly #folder: string;
  /** Names of the clusters that run or are about to start. */
  readonly #running = new Set<string>();

  constructor(folder: string) {
    this.#folder = folder;
  }

  pathOf(name: string): string {
    return join(this.#folder, name);
  }

  /** Makes a folder for a cluster that is about to begin. */
  make(name: string): void {
    const folder = this.pathOf(name);
    try {
      mkdirSync(folder, { mode: 0o700 });
      markFolder(folder, "cluster");
    } catch (error) {
      throw new LabError(
        "refused",
        `The folder ${folder} cannot be made (${(error as Error).message}): make room there, or choose another --data-dir.`,
      );
    }
  }

  note(record: ClusterRecord): void {
    writeRecord(this.pathOf(record.name), record);
  }

  /** Throws when the rest of the record cannot be read any more. */
  noteRoster(name: string, roster: Roster): void {
    const found = this.#recordOf(name);
    if (typeof found === "string") throw new LabError("refused", found);
    // The roster comes from the running cluster, so the user has named its files.
    const named = codeFilesOfRecord({ ...found, roster }).filter(
      (file) => !codeFilesOfRecord(found).includes(file),
    );
    this.note(this.allowing({ ...found, roster }, named));
  }

  /** The cluster that was started last is the one that `--resume` takes. */
  noteStart(name: string, startedAt: number): void {
    const found = this.#recordOf(name);
    if (typeof found !== "string") this.note({ ...found, startedAt });
  }

  /** The record, changed so that these files may run whenever the cluster is resumed. */
  allowing(record: ClusterRecord, files: readonly string[]): ClusterRecord {
    return sealed(this.pathOf(record.name), record, files);
  }

  /** The files of code that the record names, and that the user has neither named nor agreed to in this folder. */
  unagreedFiles(record: ClusterRecord): string[] {
    return unsealedFiles(this.pathOf(record.name), record);
  }

  /** Whether the code needs no agreement, or has run in this folder as it is now. */
  allows(record: ClusterRecord, code: OuterCode): boolean {
    return code.isAllowed([]) || isSealed(this.pathOf(record.name), record, code.sealed);
  }

  /** Marks the cluster as running until `end`, so that it is not deleted. */
  begin(name: string): void {
    this.#running.add(name);
  }

  end(name: string): void {
    this.#running.delete(name);
  }

  /** Newest first. */
  list(): ClusterInfo[] {
    return this.#names()
      .map((name) => this.#describe(name))
      .toSorted((a, b) => b.startedAt - a.startedAt || (a.name < b.name ? 1 : -1));
  }

  /** The record from which the cluster is resumed. Throws LabError when that is not possible. */
  read(name: string): ClusterRecord {
    this.#mustExist(name);
    const found = this.#recordOf(name);
    const problem = typeof found === "string" ? found : this.#problemOf(found);
    if (problem === null && typeof found !== "string") return found;
    throw new LabError("wrong_state", `${name} cannot be resumed. ${problem}`);
  }

  /**
   * Resolves when no process uses the cluster's data any more: the processes of a lab that was killed need a moment to
   * end.
   */
  async untilFree(name: string): Promise<void> {
    for (let waited = 0; ; waited += pollMs) {
      const locked = this.#nodesIn(name).find((node) => isDirectoryInUse(join(this.pathOf(name), node)));
      if (locked === undefined) return;
      if (waited >= endingMs) throw inUse(join(this.pathOf(name), locked));
      await new Promise((resolve) => setTimeout(resolve, pollMs));
    }
  }

  /**
   * Called when a recording continues in another one, or when a copy of it is kept: the cluster is kept as long as that
   * one, too.
   */
  sessionCopied(session: string, copy: string): void {
    for (const name of this.#names()) {
      const found = this.#recordOf(name);
      if (typeof found !== "string" && found.sessions.includes(session))
        this.note({ ...found, sessions: [...found.sessions, copy] });
    }
  }

  /** Deletes a recording, and all clusters that no other recording needs. */
  deleteSession(session: string, sessions: Sessions): void {
    sessions.delete(session);
    const kept = new Set(sessions.list().map(({ id }) => id));
    for (const name of this.#names()) {
      if (this.#running.has(name)) continue;
      const found = this.#recordOf(name);
      if (typeof found === "string" || !found.sessions.includes(session)) continue;
      if (!found.sessions.some((id) => kept.has(id))) this.delete(name);
    }
  }

  /** A cluster that is half deleted must not be resumed. Where no note fits on the disk, it loses its record instead. */
  #noteDeleted(record: ClusterRecord): void {
    try {
      this.note({ ...record, isDeleted: true });
    } catch (error) {
      if (!isCausedByFullDisk(error)) throw error;
      deleteRecord(this.pathOf(record.name));
    }
  }

  /** Deletes everything that the lab and its nodes have written there. Throws LabError. */
  delete(name: string): void {
    this.#mustExist(name);
    if (this.#running.has(name))
      throw new LabError("wrong_state", `${name} is running: start another cluster before deleting it.`);
    const folder = this.pathOf(name);
    const nodes = this.#nodesIn(name);
    const locked = nodes.find((node) => isDirectoryInUse(join(folder, node)));
    if (locked !== undefined) throw inUse(join(folder, locked));
    try {
      const record = this.#recordOf(name);
      if (typeof record !== "string") this.#noteDeleted(record);
      for (const node of nodes) deleteOuterLog(join(folder, node));
      for (const node of nodes) deleteNodeFiles(join(folder, node));
      deleteCopies(join(folder, copiesFolder), nodes);
      if (typeof record !== "string") hostOf(record.settings).deleteCopy?.(folder, record.settings);
      deleteRecord(folder);
      // The mark is removed last: until then it shows that the rest belongs to the lab. Files that remain without it
      // belong to somebody else.
      rmSync(join(folder, markName), { force: true });
      deleteIfEmpty(folder);
    } catch (error) {
      throw new LabError(
        "refused",
        `${folder} could not be deleted (${(error as Error).message}): check its permissions and try again.`,
        false,
      );
    }
  }

  /** Folders that a lab made. Links, and copies under another name, do not count. */
  #names(): string[] {
    return readdirSync(this.#folder, { withFileTypes: true })
      .filter((entry) => entry.isDirectory() && namePattern.test(entry.name))
      .map(({ name }) => name)
      .filter((name) =>
        this.#isMarked(name)
          ? this.#isItself(name)
          : this.#foldersIn(name).some((node) => this.#isNodeOf(name, node)),
      );
  }

  #isMarked(name: string): boolean {
    return kindOfFolder(this.pathOf(name)) === "cluster";
  }

  #isItself(name: string): boolean {
    const found = readRecord(this.pathOf(name));
    return found === null || typeof found === "string" || found.name === name;
  }

  #mustExist(name: string): void {
    if (this.#names().includes(name)) return;
    throw badInput(`There is no cluster "${name}" in ${this.#folder}.`);
  }

  /** Nodes that the record names, and those whose database says that they belong to this cluster. */
  #nodesIn(name: string): string[] {
    const found = this.#recordOf(name);
    const noted =
      typeof found === "string" ? [] : [...found.roster.nodes.map(({ id }) => id), ...found.roster.removed];
    return this.#foldersIn(name).filter((node) => noted.includes(node) || this.#isNodeOf(name, node));
  }

  #foldersIn(name: string): string[] {
    return readdirSync(this.pathOf(name), { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map((entry) => entry.name);
  }

  #isNodeOf(name: string, node: string): boolean {
    return clusterOf(join(this.pathOf(name), node)) === name;
  }

  /** Returns a sentence when there is no usable record. */
  #recordOf(name: string): ClusterRecord | string {
    const found = readRecord(this.pathOf(name));
    if (found !== null) return found;
    return this.#isMarked(name)
      ? "The lab ended before its nodes had started."
      : "An earlier version of Lightcone created this cluster, and did not record how its nodes are started.";
  }

  #problemOf({ name, roster, isDeleted, settings }: ClusterRecord): string | null {
    if (isDeleted) return "Its deletion was interrupted: delete it again.";
    if (roster.nodes.length === 0) return "The lab ended before its nodes had started.";
    if (hostOf(settings).isForeign) return null;
    if (roster.nodes.every(({ storage }) => storage.log === "memory"))
      return "Its nodes kept their data in memory, so it was lost when they stopped.";
    if (!roster.nodes.some(({ id }) => isDirectory(join(this.pathOf(name), id))))
      return "The data of its nodes is gone.";
    return null;
  }

  #describe(name: string): ClusterInfo {
    const found = this.#recordOf(name);
    const bytes = bytesAt(this.pathOf(name));
    const isRunning = this.#running.has(name);
    if (typeof found === "string") {
      const at = beginningOf(name);
      const nodes = this.#nodesIn(name);
      return { name, begunAt: at, startedAt: at, nodes, sessions: [], bytes, isRunning, problem: found };
    }
    const { begunAt, startedAt, sessions, roster } = found;
    const nodes = roster.nodes.map(({ id }) => id);
    const problem = isRunning ? null : this.#problemOf(found);
    const codeFiles = this.unagreedFiles(found);
    const hosted = hostOf(found.settings).listed?.(found.settings);
    const info = { name, begunAt, startedAt, nodes, sessions, bytes, isRunning, problem, ...hosted };
    return codeFiles.length === 0 ? info : { ...info, codeFiles };
  }
}

/** Only copies of the cluster's own nodes belong to the lab. */
function deleteCopies(folder: string, nodes: readonly string[]): void {
  if (!isDirectory(folder)) return;
  for (const node of readdirSync(folder).filter((name) => nodes.includes(name))) {
    for (const label of readdirSync(join(folder, node))) deleteNodeFiles(join(folder, node, label));
    deleteIfEmpty(join(folder, node));
  }
  deleteIfEmpty(folder);
}

const inUse = (dataDir: string) =>
  new LabError("wrong_state", `${dataDir} is in use by a running node: stop that node first.`);

/** The time when the cluster began, from its name, which holds it in UTC. */
function beginningOf(name: string): number {
  const [year, month, day, hour, minute, second] = (namePattern.exec(name) ?? []).slice(1).map(Number);
  return Date.UTC(year ?? 0, (month ?? 1) - 1, day, hour, minute, second);
}
