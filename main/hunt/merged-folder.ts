/**
 * Finds the ledgers of shards on the disk, and writes a merged hunt: one ledger, the scenario, and the smallest or the
 * kept run of each group. The shards are only read, so they can be merged while they run.
 */
import { closeSync, cpSync, existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { badInput, LabError } from "../../shared/contract/errors.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { namesIn } from "../files/size.ts";
import { runFiles } from "../scenario/run-file-names.ts";
import { isDirectory } from "../storage/directory-contents.ts";
import { setAsideFolder } from "../storage/set-aside.ts";
import { FolderWriter } from "./folder-writer.ts";
import { failuresIn, removeRun, setAside } from "./hunt-folder.ts";
import {
  copiesOf,
  isRunFolderName,
  type LedgerContents,
  ledgerLines,
  ledgerName,
  LedgerProblem,
  mergedFormat,
  minimisedFolderName,
  readLedger,
  runFolderName,
} from "./ledger-file.ts";
import { type MergedHunt, mergeLedgers } from "./merge.ts";
import { fitPaths } from "./run-paths.ts";

/** Shards are looked for this far down: a download puts each into a folder of its own. */
const depthMax = 2;

/** The ledgers in these folders and below them. A merged hunt counts only if it is named. Throws LabError. */
export function findLedgers(folders: readonly string[]): LedgerContents[] {
  const found = folders.flatMap((folder) => {
    if (isFolder(folder)) return ledgersIn(folder, 0);
    const why = existsSync(folder) ? "is not a folder" : "does not exist";
    throw badInput(`${folder} ${why}: name the folder of a hunt, or the one with its shards.`);
  });
  if (found.length === 0) {
    throw badInput(
      `There is no hunt in ${folders.join(", ")}: name a folder that contains ${ledgerName}, or the parent folder of the shards.`,
    );
  }
  return [...new Map(found.map((ledger) => [resolve(ledger.folder), ledger])).values()];
}

/** A link to a folder counts. */
const isFolder = (path: string) => existsSync(path) && statSync(path).isDirectory();

function ledgersIn(folder: string, depth: number): LedgerContents[] {
  const own = read(folder);
  if (own?.head.kind === "merged" && depth > 0) return [];
  const below = (depth < depthMax ? namesIn(folder) : [])
    .filter(
      (name) =>
        !name.startsWith(".") && !isRunFolderName(name) && name !== setAsideFolder && name !== "lost+found",
    )
    .toSorted((a, b) => a.localeCompare(b, "en", { numeric: true }))
    .map((name) => join(folder, name))
    .filter(isFolder);
  return [...(own === null ? [] : [own]), ...below.flatMap((path) => ledgersIn(path, depth + 1))];
}

function read(folder: string): LedgerContents | null {
  try {
    return readLedger(folder);
  } catch (error) {
    if (!(error instanceof LedgerProblem)) throw error;
    throw error.advising(
      error.line > 1 ? "delete that line and all after it, and resume the shard" : "leave that folder out",
    );
  }
}

export interface Written {
  /** With the runs in the merged folder. */
  readonly merged: MergedHunt;
  /** Where an earlier merge was moved, because it had results that this one lacks. */
  readonly movedTo: string | null;
}

/** Replaces an earlier merge in `folder`. Throws LabError. */
export function writeMerged(folder: string, ledgers: readonly LedgerContents[]): Written {
  const merged = mergeLedgers(ledgers);
  earlierMerge(folder);
  const writer = new FolderWriter(folder);
  try {
    writer.takeOver();
    const names = draftFiles(writer, merged, folder);
    const movedTo = makeRoom(
      folder,
      ledgers,
      merged,
      (name) => names.includes(name) && isSame(writer, folder, name),
    );
    for (const name of names) if (!isSame(writer, folder, name)) writer.place(name);
    const groups = merged.groups.map(({ minimised, ...group }) => ({
      ...group,
      ...(group.kept !== undefined && { kept: join(folder, runFolderName(group.example.seed)) }),
      minimised: minimised && { ...minimised, folder: join(folder, minimisedFolderName(minimised)) },
    }));
    const lines = ledgerLines({
      head: { kind: "merged", format: mergedFormat, hunt: merged.hunt, origin: merged.origin },
      batches: merged.batches,
      failures: new Map(merged.failures.map((failure) => [failure.seed, failure])),
      minimised: new Map(groups.flatMap(({ minimised }) => (minimised ? [[minimised.seed, minimised]] : []))),
    });
    closeSync(writer.replaceLedger(lines));
    return { merged: { ...merged, groups }, movedTo };
  } catch (error) {
    if (error instanceof LabError) throw error;
    throw new LabError(
      "refused",
      `${folder} cannot be written (${messageOf(error)}): name another with --out.`,
    );
  } finally {
    writer.close();
  }
}

/** Throws LabError when the folder holds another ledger than a merged one. */
function earlierMerge(folder: string): LedgerContents | null {
  const elsewhere = "name another folder with --out";
  try {
    const there = readLedger(folder);
    if (there?.head.kind !== "hunt") return there;
  } catch (error) {
    throw error instanceof LedgerProblem ? error.advising(elsewhere) : error;
  }
  throw badInput(`${folder} holds a hunt that is not a merged one: ${elsewhere}.`);
}

/** The folders of the groups' runs, by their names in the merged folder. */
function runsOf({ groups }: MergedHunt): Map<string, string> {
  const runs = new Map<string, string>();
  for (const { minimised, kept, example } of groups) {
    if (minimised !== null) runs.set(minimisedFolderName(minimised), minimised.folder);
    if (kept !== undefined) runs.set(runFolderName(example.seed), kept);
  }
  return runs;
}

/** Returns the names of the drafts. */
function draftFiles(writer: FolderWriter, merged: MergedHunt, folder: string): string[] {
  const [runs, { origin }] = [runsOf(merged), merged];
  for (const [name, run] of runs) {
    cpSync(run, writer.draftOf(name), { recursive: true });
    fitPaths(writer.draftOf(name), join(folder, name));
  }
  for (const { file, text } of copiesOf(origin)) writeFileSync(writer.draftOf(file), text);
  return [...runs.keys(), ...copiesOf(origin).map(({ file }) => file)];
}

/** Whether the folder has this draft already. A run is known by its run.json. */
function isSame(writer: FolderWriter, folder: string, name: string): boolean {
  const file = isRunFolderName(name) ? join(name, runFiles.run) : name;
  const [there, draft] = [join(folder, file), writer.draftOf(file)];
  return existsSync(there) && existsSync(draft) && readFileSync(there).equals(readFileSync(draft));
}

/** Deletes the runs of an earlier merge that do not stay. If it has more than the new one, all of it is set aside. */
function makeRoom(
  folder: string,
  ledgers: readonly LedgerContents[],
  merged: MergedHunt,
  stays: (name: string) => boolean,
): string | null {
  const earlier = earlierMerge(folder);
  if (earlier === null) return null;
  if (addsTo(merged, ledgers, earlier)) {
    const copies = copiesOf(earlier.head.origin).map(({ file }) => file);
    return setAside(folder, [
      ledgerName,
      ...copies.filter((file) => existsSync(join(folder, file))),
      ...failuresIn(folder),
    ]);
  }
  const minimised = [...earlier.minimised.values()].map(minimisedFolderName);
  for (const name of [...minimised, ...namesOf(mergeLedgers([earlier]))])
    if (!stays(name) && isDirectory(join(folder, name))) removeRun(join(folder, name));
  return null;
}

const namesOf = (merged: MergedHunt) => [...runsOf(merged).keys()];

function addsTo(merged: MergedHunt, ledgers: readonly LedgerContents[], earlier: LedgerContents): boolean {
  try {
    const both = mergeLedgers([...ledgers, earlier]);
    return both.done > merged.done || namesOf(both).join() !== namesOf(merged).join();
  } catch (error) {
    // It is another hunt.
    if (error instanceof LabError) return true;
    throw error;
  }
}
