/**
 * The ledger of a running hunt: what it has done and found. Each line is flushed to the disk before the hunt goes on,
 * so the hunt may be killed at any moment and continue later.
 *
 * A hunt that continues writes the whole lines into a new file, which replaces the old one. So it drops a torn last
 * line, and never appends to a file that another process may still have open.
 */
import { closeSync, existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { badInput } from "../../shared/contract/errors.ts";
import { kindOfFolder } from "../files/mark.ts";
import { holdsCopy } from "../scenario/run-files.ts";
import { FolderWriter } from "./folder-writer.ts";
import { failuresIn } from "./hunt-folder.ts";
import {
  copiesOf,
  type FinishedBatch,
  type HuntIdentity,
  type HuntOrigin,
  type LedgerContents,
  ledgerLines,
  ledgerName,
  LedgerProblem,
  type MinimisedFailure,
  minimisedFolderName,
  readLedger,
  runFolderName,
} from "./ledger-file.ts";
import type { FoundFailure } from "../scenario/failure/schema.ts";
import { fitPaths } from "./run-paths.ts";

/** True: the folder must hold this hunt. False: it must not hold one. */
export type Resume = boolean | "or begin";

const elsewhere = "name another folder with --out";

export class Ledger {
  /** Results of earlier runs of this hunt. */
  readonly batches: readonly FinishedBatch[];
  readonly failures: Map<number, FoundFailure>;
  readonly minimised: Map<number, MinimisedFailure>;
  readonly #folder: string;
  readonly #writer: FolderWriter;
  readonly #file: number;

  /** Begins a hunt in `folder`, or continues the one there. Throws LabError when it is a different hunt. */
  constructor(folder: string, hunt: HuntIdentity, resume: Resume, origin?: HuntOrigin) {
    this.#folder = folder;
    this.#writer = new FolderWriter(folder);
    try {
      const contents = earlier(folder, hunt, resume, origin) ?? {
        head: { kind: "hunt", hunt, origin } as const,
        batches: [],
        failures: new Map<number, FoundFailure>(),
        minimised: new Map<number, MinimisedFailure>(),
      };
      ({ batches: this.batches, failures: this.failures, minimised: this.minimised } = contents);
      this.#writer.takeOver();
      // A folder with other files may be the one that holds the user's original.
      if (origin?.source !== undefined && kindOfFolder(folder) === "hunt") this.#keepCopies(origin);
      // The hunt may have been moved.
      if (this.failures.size > 0) for (const name of failuresIn(folder)) fitPaths(join(folder, name));
      this.#file = this.#writer.replaceLedger(ledgerLines(contents));
    } catch (error) {
      this.#writer.close();
      throw error;
    }
  }

  #keepCopies(origin: HuntOrigin): void {
    for (const copy of copiesOf(origin).filter((each) => !holdsCopy(this.#folder, each))) {
      writeFileSync(this.#writer.draftOf(copy.file), copy.text);
      this.#writer.place(copy.file);
    }
  }

  done(batch: FinishedBatch): void {
    this.#writer.append(this.#file, { kind: "done", batch });
  }

  failure(failure: FoundFailure): void {
    if (this.failures.has(failure.seed)) return;
    this.failures.set(failure.seed, failure);
    this.#writer.append(this.#file, { kind: "failure", failure });
  }

  /** Where the run of a seed is written before it is kept. */
  draftOf(seed: number): string {
    return this.#writer.draftOf(runFolderName(seed));
  }

  /** Moves the run of a seed from its draft into the hunt's folder. */
  keep(seed: number): void {
    this.#placeRun(runFolderName(seed));
  }

  #placeRun(name: string): void {
    fitPaths(this.#writer.draftOf(name), join(this.#folder, name));
    this.#writer.place(name);
  }

  /** Where a minimised run is written before `smaller` keeps it. */
  draftOfSmaller(minimised: MinimisedFailure): string {
    return this.#writer.draftOf(minimisedFolderName(minimised));
  }

  /** Records a minimised failure, and keeps its run if it has a new one. */
  smaller(draft: MinimisedFailure, hasNewRun = true): void {
    const name = minimisedFolderName(draft);
    if (hasNewRun) this.#placeRun(name);
    const minimised = { ...draft, folder: join(this.#folder, name) };
    this.minimised.set(minimised.seed, minimised);
    this.#writer.append(this.#file, { kind: "minimised", minimised });
  }

  close(): void {
    try {
      closeSync(this.#file);
    } finally {
      this.#writer.close();
    }
  }
}

/** The results that this hunt continues from; null when it begins. */
function earlier(
  folder: string,
  hunt: HuntIdentity,
  resume: Resume,
  origin?: HuntOrigin,
): LedgerContents | null {
  let there: LedgerContents | null;
  try {
    there = readLedger(folder);
  } catch (error) {
    throw error instanceof LedgerProblem ? error.advising(elsewhere) : error;
  }
  if (there === null) {
    if (resume === true && !existsSync(join(folder, ledgerName)))
      throw badInput(`${folder} holds no hunt to resume.`);
    return null;
  }
  if (there.head.kind === "merged")
    throw badInput(`${folder} holds a merged hunt: resume its shards instead, or ${elsewhere}.`);
  const [was, is] = [there.head.origin?.source, origin?.source];
  if (was !== undefined && was.file === is?.file && was.text !== is.text)
    throw badInput(
      `${is.file} has changed since the hunt in ${folder} began: start over with --force, or ${elsewhere}.`,
    );
  const { head } = there;
  if (
    head.hunt.version === hunt.version &&
    head.hunt.scenario === hunt.scenario &&
    head.hunt.code !== hunt.code
  )
    throw badInput(
      `The code that the scenario runs has changed since the hunt in ${folder} began: start over with --force, or ${elsewhere}.`,
    );
  const why = difference(there.head.hunt, hunt);
  if (why !== null)
    throw badInput(`${join(folder, ledgerName)} belongs to another hunt (${why}): ${elsewhere}.`);
  if (resume === false)
    throw badInput(`${folder} already holds a hunt: continue it with --resume, or ${elsewhere}.`);
  return there;
}

function difference(there: HuntIdentity, wanted: HuntIdentity): string | null {
  if (there.version !== wanted.version) return `Lightcone ${there.version} began it`;
  if (there.scenario !== wanted.scenario) return "the scenario has changed";
  if (there.shard.index !== wanted.shard.index || there.shard.of !== wanted.shard.of)
    return `shard ${there.shard.index}/${there.shard.of}`;
  if (there.from !== wanted.from || there.to !== wanted.to) return `seeds ${there.from}..${there.to}`;
  return null;
}
