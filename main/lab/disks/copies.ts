/**
 * Copies of data directories. Restoring one simulates a restored virtual machine or backup: a node that remembers less
 * than it has promised.
 *
 * A copy is taken while the process is paused, so it is what a kill at that moment would have left. Copying files while
 * they change would give a disk that never existed. Copies lie beside the data directories, under a name that no node
 * can have, and are kept as long as their cluster.
 */
import { cpSync, existsSync, mkdirSync, readdirSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { badInput, LabError } from "../../../shared/contract/errors.ts";
import type { DiskCopy } from "../../../shared/contract/storage.ts";
import { rename } from "../../files/rename.ts";
import { bytesAt } from "../../files/size.ts";
import { deleteIfEmpty, deleteNodeFiles, deletePart, isOfNode } from "../../storage/directory-contents.ts";
import { setAsideFolder } from "../../storage/set-aside.ts";
import { copyOuterLog, deleteOuterLog } from "./outer-log.ts";

/** Files that belong to the running process and are useless to any other. */
const transient: ReadonlySet<string> = new Set(["node.lock", "node.lock-journal", "node.db-shm"]);

/** Name of the folder within a cluster's folder. */
export const copiesFolder = "~copies";
const copiesOf = (dataDir: string) => join(dirname(dataDir), copiesFolder, basename(dataDir));

/** Newest first. */
export function listCopies(dataDir: string): DiskCopy[] {
  const folder = copiesOf(dataDir);
  if (!existsSync(folder)) return [];
  return readdirSync(folder)
    .map((label) => {
      const { mtimeMs } = statSync(join(folder, label));
      return { label, at: mtimeMs, bytes: bytesAt(join(folder, label)) };
    })
    .toSorted((a, b) => b.at - a.at);
}

/** The next label that is not in use: copy-1, copy-2 … */
export function freeLabel(dataDir: string): string {
  const taken = new Set(listCopies(dataDir).map(({ label }) => label));
  for (let number = 1; ; number += 1) if (!taken.has(`copy-${number}`)) return `copy-${number}`;
}

/** The process must be paused, or there must be none. An earlier copy with this label is replaced. */
export function copyDirectory(dataDir: string, label: string): void {
  const to = join(copiesOf(dataDir), label);
  try {
    deleteNodeFiles(to);
    mkdirSync(to, { recursive: true, mode: 0o700 });
    for (const name of existsSync(dataDir) ? partsOf(dataDir) : [])
      cpSync(join(dataDir, name), join(to, name), { recursive: true });
    copyOuterLog(dataDir, to);
  } catch (error) {
    deleteNodeFiles(to);
    throw new LabError("refused", `${dataDir} could not be copied (${(error as Error).message}).`);
  }
}

/** Throws LabError when there is no such copy. */
export function expectCopy(dataDir: string, label: string): void {
  if (existsSync(join(copiesOf(dataDir), label))) return;
  throw badInput(`There is no copy "${label}" of the disk of ${basename(dataDir)}: take one first.`);
}

/**
 * Replaces the node's data by the copy, and sets the data aside. No process may use it. Returns a function that undoes
 * this. Throws LabError.
 */
export function putBack(dataDir: string, label: string): () => void {
  expectCopy(dataDir, label);
  const from = join(copiesOf(dataDir), label);
  const quarantine = join(dataDir, setAsideFolder, `${stampOf(new Date())}-replaced-by-${label}`);
  try {
    mkdirSync(quarantine, { recursive: true, mode: 0o700 });
    copyOuterLog(dataDir, dataDir);
    for (const name of partsOf(dataDir)) rename(join(dataDir, name), join(quarantine, name));
    for (const name of partsOf(from)) cpSync(join(from, name), join(dataDir, name), { recursive: true });
  } catch (error) {
    throw new LabError("refused", `${dataDir} could not be changed (${(error as Error).message}).`, false);
  }
  return () => {
    deleteOuterLog(dataDir);
    for (const name of partsOf(dataDir)) deletePart(dataDir, name);
    for (const name of partsOf(quarantine)) moveInto(join(quarantine, name), join(dataDir, name));
    deleteIfEmpty(quarantine);
  };
}

/** The folder may still exist because it holds a file of somebody else. */
function moveInto(from: string, to: string): void {
  if (!existsSync(to)) return rename(from, to);
  for (const name of readdirSync(from)) rename(join(from, name), join(to, name));
  deleteIfEmpty(from);
}

/** The node's own files, without those that were set aside or belong to a running process. */
const partsOf = (dir: string) =>
  readdirSync(dir).filter((name) => isOfNode(name) && name !== setAsideFolder && !transient.has(name));

/** 2025-07-03T12-36-07.724Z: some systems allow no colons in file names. */
const stampOf = (date: Date) => date.toISOString().replaceAll(":", "-");
