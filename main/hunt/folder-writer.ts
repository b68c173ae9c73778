/**
 * The one process that writes a hunt's folder.
 *
 * A lock keeps a second process out, but some network file systems do not show a lock to other machines. So the writer
 * is also fenced. It prepares every file in a folder of drafts of its own, and moves it into place by a rename. A new
 * writer deletes the drafts of all others. These can then rename nothing, and they end at their next line. Lines that
 * they still append go to a ledger that has been replaced.
 */
import { appendFileSync, closeSync, existsSync, fsyncSync, lstatSync, mkdtempSync, openSync } from "node:fs";
import { join } from "node:path";
import { LabError } from "../../shared/contract/errors.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { markFolder, markName } from "../files/mark.ts";
import { rename } from "../files/rename.ts";
import type { Lock } from "../lab/lock.ts";
import { isForbidden, isFull } from "../storage/refused-access.ts";
import { draftsPrefix, lockHunt, makeHuntFolder, removeDrafts, setAside } from "./hunt-folder.ts";
import { type LedgerLine, ledgerName, lineText, permissionAdvice } from "./ledger-file.ts";

export class FolderWriter {
  readonly #folder: string;
  readonly #lock: Lock;
  #drafts: string | null = null;

  /** Makes the folder and locks it. Throws LabError. */
  constructor(folder: string) {
    this.#folder = folder;
    try {
      makeHuntFolder(folder);
    } catch (error) {
      throw new LabError(isFull(error) ? "refused" : "bad_input", this.#cannotWrite(error));
    }
    this.#lock = lockHunt(folder);
  }

  /** Fences off every other writer. It comes before all writing. */
  takeOver(): void {
    this.#writing(() => {
      const drafts = mkdtempSync(join(this.#folder, draftsPrefix));
      markFolder(drafts, "hunt");
      this.#drafts = drafts;
      removeDrafts(this.#folder, (path) => path !== drafts);
    });
  }

  /** Where a file or folder is written before `place` moves it. */
  draftOf(name: string): string {
    return join(this.#drafts!, name);
  }

  /** Moves a draft into the hunt's folder. What has its name there is set aside. */
  place(name: string): void {
    const path = join(this.#folder, name);
    this.#writing(() => {
      if (lstatSync(path, { throwIfNoEntry: false }) !== undefined) setAside(this.#folder, [name]);
      rename(this.draftOf(name), path);
    });
  }

  /** Replaces the ledger at once. Returns the open file, which the caller closes. */
  replaceLedger(lines: Iterable<LedgerLine>): number {
    return this.#writing(() => {
      const file = openSync(this.draftOf(ledgerName), "ax");
      try {
        for (const line of lines) appendFileSync(file, lineText(line));
        fsyncSync(file);
        rename(this.draftOf(ledgerName), join(this.#folder, ledgerName));
        return file;
      } catch (error) {
        closeSync(file);
        throw error;
      }
    });
  }

  append(file: number, line: LedgerLine): void {
    this.#writing(() => {
      appendFileSync(file, lineText(line));
      fsyncSync(file);
    });
  }

  close(): void {
    removeDrafts(this.#folder, (path) => path === this.#drafts);
    this.#lock.close();
  }

  #writing<Result>(act: () => Result): Result {
    this.#assertNotFenced();
    try {
      return act();
    } catch (error) {
      this.#assertNotFenced();
      throw new LabError("refused", this.#cannotWrite(error));
    }
  }

  #assertNotFenced(): void {
    if (this.#drafts === null || existsSync(join(this.#drafts, markName))) return;
    throw new LabError(
      "refused",
      `Another process has taken over the hunt in ${this.#folder}, or has deleted it, so this process exits.`,
    );
  }

  #cannotWrite(error: unknown): string {
    const advice = isForbidden(error)
      ? permissionAdvice
      : "make room for it, or name another folder with --out";
    return `${join(this.#folder, ledgerName)} cannot be written (${messageOf(error)}): ${advice}.`;
  }
}
