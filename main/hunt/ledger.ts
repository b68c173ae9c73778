/**
 * The ledger of a hunt: what it has done and found, as lines of JSON that are only ever appended. So the hunt may be
 * killed at any moment and continue later.
 *
 * The first line identifies the hunt. Then come finished seeds and failures, each flushed to the disk before the hunt
 * goes on. A kill in the middle of a write leaves a torn last line, which is cut off. A lock keeps a second hunt out of
 * the folder.
 */
import { appendFileSync, closeSync, fsyncSync, openSync, readFileSync, truncateSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { LabError } from "../../shared/contract/errors.ts";
import type { Sizes } from "../../shared/simulation/minimise.ts";
import { parseJson } from "../../shared/text/json.ts";
import type { Lock } from "../lab/lock.ts";
import { ledgerName, lockHunt, makeHuntFolder } from "./hunt-folder.ts";

export interface HuntIdentity {
  /** SHA-256 of the scenario's text, in hexadecimal. */
  readonly scenario: string;
  readonly name: string;
  readonly version: string;
  readonly from: number;
  readonly to: number;
  readonly shard: { readonly index: number; readonly of: number };
}

/**
 * A run that failed. `expectation` is its index in the scenario's list; null when the run crashed or was broken off.
 */
export interface FoundFailure {
  readonly seed: number;
  readonly verdict: "violated" | "unknown";
  readonly expectation: number | null;
  readonly words: string;
  readonly found: string;
}

export interface FinishedBatch {
  /** First and last finished seed; every seed of the shard between them is finished too. */
  readonly first: number;
  readonly last: number;
  readonly runs: number;
  readonly reached: Readonly<Record<string, number>>;
}

export interface MinimisedFailure {
  readonly seed: number;
  readonly folder: string;
  readonly before: Sizes;
  readonly after: Sizes;
  /** False when the budget was spent before it was certain that nothing more can be removed. */
  readonly isMinimal: boolean;
  /** The event in the minimised run's session that proves the failure; null when the expectation names none. */
  readonly proof: number | null;
}

type Line =
  | { readonly kind: "hunt"; readonly hunt: HuntIdentity }
  | { readonly kind: "done"; readonly batch: FinishedBatch }
  | { readonly kind: "failure"; readonly failure: FoundFailure }
  | { readonly kind: "minimised"; readonly minimised: MinimisedFailure };

export class Ledger {
  /** Results of earlier runs of this hunt. */
  readonly batches: FinishedBatch[] = [];
  readonly failures = new Map<number, FoundFailure>();
  readonly minimised = new Map<number, MinimisedFailure>();
  readonly #path: string;
  readonly #lock: Lock;
  readonly #file: number;

  /**
   * Begins a hunt in `folder`, or continues the one there with `resume`. Throws LabError when it is a different hunt.
   */
  constructor(folder: string, hunt: HuntIdentity, resume: boolean) {
    this.#path = join(folder, ledgerName);
    this.#writing(() => makeHuntFolder(folder));
    this.#lock = lockHunt(folder);
    try {
      const whole = this.#read(hunt);
      if (whole === null && resume) throw new LabError("bad_input", `${folder} holds no hunt to resume.`);
      if (whole !== null && !resume) {
        throw new LabError(
          "bad_input",
          `${folder} already holds a hunt: go on with it by --resume, or name another folder with --out.`,
        );
      }
      this.#file = this.#writing(() => openSync(this.#path, "a"));
      // Cut by its name, because Windows does not allow cutting a file that was opened for appending.
      this.#writing(() => truncateSync(this.#path, whole ?? 0));
      if (!whole) this.#add({ kind: "hunt", hunt });
    } catch (error) {
      this.#lock.close();
      throw error;
    }
  }

  done(batch: FinishedBatch): void {
    this.#add({ kind: "done", batch });
  }

  failure(failure: FoundFailure): void {
    if (this.failures.has(failure.seed)) return;
    this.failures.set(failure.seed, failure);
    this.#add({ kind: "failure", failure });
  }

  smaller(minimised: MinimisedFailure): void {
    this.minimised.set(minimised.seed, minimised);
    this.#add({ kind: "minimised", minimised });
  }

  close(): void {
    closeSync(this.#file);
    this.#lock.close();
  }

  #add(line: Line): void {
    this.#writing(() => {
      appendFileSync(this.#file, `${JSON.stringify(line)}\n`);
      fsyncSync(this.#file);
    });
  }

  #writing<Result>(act: () => Result): Result {
    try {
      return act();
    } catch (error) {
      throw new LabError(
        "bad_input",
        `${this.#path} cannot be written (${(error as Error).message}): make room for it, or name another folder with --out.`,
      );
    }
  }

  /** Returns the length of all complete lines in bytes; null when there is no ledger. */
  #read(hunt: HuntIdentity): number | null {
    const text = this.#text();
    if (text === null) return null;
    const whole = text.slice(0, text.lastIndexOf("\n") + 1);
    if (whole === "" && !begins(text)) throw this.#notOurs(1);
    for (const [index, json] of whole.split("\n").slice(0, -1).entries()) {
      const line = parseLine(json);
      if (line === null || (index === 0) !== (line.kind === "hunt")) {
        throw this.#notOurs(index + 1);
      }
      if (line.kind === "hunt") sameHunt(this.#path, line.hunt, hunt);
      else if (line.kind === "done") this.batches.push(line.batch);
      else if (line.kind === "failure") this.failures.set(line.failure.seed, line.failure);
      else this.#keep(line.minimised);
    }
    return Buffer.byteLength(whole);
  }

  #notOurs(line: number): LabError {
    const why = "this is not a line of a hunt; name another folder with --out.";
    return new LabError("bad_input", `${this.#path}:${line}: ${why}`);
  }

  /** Corrects the path: the folder may have been moved, or be used from another place. */
  #keep(minimised: MinimisedFailure): void {
    const folder = join(dirname(this.#path), basename(minimised.folder));
    this.minimised.set(minimised.seed, { ...minimised, folder });
  }

  #text(): string | null {
    try {
      return readFileSync(this.#path, "utf8");
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      if (code === "ENOENT") return null;
      throw new LabError(
        "bad_input",
        `${this.#path} cannot be read (${message}): name another folder with --out.`,
      );
    }
  }
}

const firstLine = '{"kind":"hunt","hunt":{';
/** Whether a text without a complete line is what a kill left of the first line. */
const begins = (text: string) => text.startsWith(firstLine) || firstLine.startsWith(text);

function parseLine(json: string): Line | null {
  const line = parseJson(json) as Line | null | undefined;
  return line && ["hunt", "done", "failure", "minimised"].includes(line.kind) ? line : null;
}

function sameHunt(path: string, there: HuntIdentity, wanted: HuntIdentity): void {
  const differs = (why: string) =>
    new LabError("bad_input", `${path} is of another hunt (${why}): name another folder with --out.`);
  if (there.version !== wanted.version) throw differs(`Lightcone ${there.version} began it`);
  if (there.scenario !== wanted.scenario) throw differs("the scenario has changed");
  if (there.shard.index !== wanted.shard.index || there.shard.of !== wanted.shard.of)
    throw differs(`shard ${there.shard.index}/${there.shard.of}`);
  if (there.from !== wanted.from || there.to !== wanted.to) throw differs(`seeds ${there.from}..${there.to}`);
}
