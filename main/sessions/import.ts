/** The import of one session file. It is copied under a name that no list shows, checked there, and then renamed. */
import { createHash } from "node:crypto";
import {
  chmodSync,
  constants,
  copyFileSync,
  existsSync,
  fstatSync,
  readSync,
  rmSync,
  statSync,
} from "node:fs";
import { copyFile } from "node:fs/promises";
import { basename, isAbsolute } from "node:path";
import { badInput, LabError } from "../../shared/contract/errors.ts";
import { rename } from "../files/rename.ts";
import { withFile } from "../files/with-file.ts";
import { indexSuffix } from "./index-file.ts";
import { type AsyncCheck, type CheckedSession, isLong, fileVersionOf } from "./check.ts";
import type { SessionEnd } from "./end.ts";
import { companions, SessionFile } from "./file.ts";
import { assertSqlite } from "./validate.ts";

export class SessionImport {
  readonly fingerprint: string;
  readonly #from: string;
  readonly #to: string;
  readonly #copy: string;
  /** Null when it cannot be read from the original. Then it is read from the copy. */
  readonly #end: SessionEnd | null;

  /** `pathOf` gives the path of the copy. `live`: the sessions that this lab records. Throws LabError, as the methods do. */
  constructor(from: string, pathOf: (fingerprint: string) => string, live: readonly SessionFile[]) {
    assertAbsolute(from);
    if (!existsSync(from) || !statSync(from).isFile())
      throw badInput(`There is no file ${from}: give the absolute path of a recording.`);
    this.#end = live.some(({ path }) => isSameFile(path, from)) ? "recording" : SessionFile.endAt(from);
    if (this.#end === "recording")
      throw new LabError(
        "wrong_state",
        `${basename(from)} is being recorded: export it from its lab, and import that file.`,
      );
    assertSqlite(from);
    this.#from = from;
    this.fingerprint = fingerprintOf(this.#parts().map((part) => from + part));
    this.#to = pathOf(this.fingerprint);
    this.#copy = this.#to.replace(/\.\w+$/, ".arriving");
  }

  runSync(): CheckedSession {
    try {
      for (const part of this.#parts()) copyFileSync(this.#from + part, this.#copy + part);
      chmodSync(this.#copy, 0o600);
      return this.#finish(null);
    } catch (error) {
      throw this.#abort(error);
    }
  }

  async runAsync(check: AsyncCheck): Promise<CheckedSession> {
    try {
      await this.#copyAsync();
      return this.#finish(await check(this.#copy));
    } catch (error) {
      throw this.#abort(error);
    }
  }

  /** False for a file that was not closed: the import must write to its copy, which needs a checked file. */
  get canBeCheckedLater(): boolean {
    return this.#end === "closed" && this.#parts().length === 1 && isLong(this.#from);
  }

  /** Returns the path of the copy. */
  async runUnchecked(): Promise<string> {
    try {
      await this.#copyAsync();
      rename(this.#copy, this.#to);
      return this.#to;
    } catch (error) {
      throw this.#abort(error);
    }
  }

  async #copyAsync(): Promise<void> {
    for (const part of this.#parts())
      await copyFile(this.#from + part, this.#copy + part, constants.COPYFILE_FICLONE);
    chmodSync(this.#copy, 0o600);
  }

  #parts(): readonly string[] {
    return existsSync(`${this.#from}-wal`) ? ["", "-wal"] : [""];
  }

  #finish(checked: CheckedSession | null): CheckedSession {
    const copy = SessionFile.open(this.#copy, checked === null);
    if (checked !== null) copy.isChecksumValid = checked.isChecksumValid;
    if (this.#end !== "closed") copy.keepEnd(this.#end ?? copy.end);
    copy.close();
    rename(this.#copy, this.#to);
    removeSession(this.#copy);
    return { path: this.#to, fileVersion: fileVersionOf(this.#to), isChecksumValid: copy.isChecksumValid };
  }

  /** The error names the file that the person gave, and not our copy. */
  #abort(error: unknown): unknown {
    removeSession(this.#copy);
    if (!(error instanceof LabError)) return error;
    return new LabError(
      error.code,
      error.message.replace(basename(this.#copy), () => basename(this.#from)),
      error.definite,
      error.reason,
    );
  }
}

export function assertAbsolute(path: string): void {
  if (!isAbsolute(path)) throw badInput(`${path} is not an absolute path: begin at the root.`);
}

export function isSameFile(one: string, other: string): boolean {
  const [a, b] = [one, other].map((path) => statSync(path, { bigint: true, throwIfNoEntry: false }));
  return a !== undefined && a.ino === b?.ino && a.dev === b.dev;
}

export function removeSession(path: string): void {
  for (const companion of ["", indexSuffix, ...companions]) rmSync(path + companion, { force: true });
}

const sampleBytes = 64 * 1024;
/** A file of up to 8 MiB is read whole. */
const samplesMax = 128;

/**
 * The fingerprint by which a session file is recognised when it is opened again. It is part of the id of the
 * imported copy, because the copy itself changes with its owner's notes.
 *
 * A long file must open at once, so only samples of it are read. Its header is among them, and that holds a
 * checksum of the whole file (./checksum.ts).
 *
 * `paths`: the file, and its write-ahead log if it has one. Closing them drops this process's locks on them.
 */
function fingerprintOf(paths: readonly string[]): string {
  const hash = createHash("sha256");
  const sample = Buffer.allocUnsafe(sampleBytes);
  for (const path of paths) {
    withFile(path, "r", (file) => {
      const { size } = fstatSync(file);
      hash.update(`${size}:`);
      const step = Math.max(sampleBytes, Math.ceil(size / samplesMax));
      for (let position = 0; position < size; position += step)
        hash.update(sample.subarray(0, readSync(file, sample, 0, sampleBytes, position)));
    });
  }
  return hash.digest("hex").slice(0, 16);
}
