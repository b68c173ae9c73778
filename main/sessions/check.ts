/**
 * The check of a whole session file. It takes seconds for each million events. So it is done in another
 * process, and the lab relies on the result for as long as the file stays the same.
 */
import { statSync } from "node:fs";
import { LabError } from "../../shared/contract/errors.ts";
import { longSessionBytes } from "../../shared/contract/transfer.ts";
import { IndexFile } from "./index-file.ts";
import { SessionFile } from "./file.ts";
import type { CheckProgress } from "./validate.ts";

export interface CheckedSession {
  readonly path: string;
  readonly fileVersion: string;
  readonly isChecksumValid: boolean;
}

/** Resolves to null for a file that is so short that the lab checks it itself. */
export type AsyncCheck = (path: string) => Promise<CheckedSession | null>;

export const isLong = (path: string): boolean => statSync(path).size > longSessionBytes;

/** Changes when the file is written or replaced. */
export function fileVersionOf(path: string): string {
  const found = statSync(path, { bigint: true, throwIfNoEntry: false });
  return `${found?.ino} ${found?.size} ${found?.ctimeNs}`;
}

/** Throws LabError. */
export function checkSession(
  path: string,
  { version, onProgress }: { version: string; onProgress: CheckProgress },
): CheckedSession {
  const file = SessionFile.open(path, true, (opened) => IndexFile.of(opened, version) !== null, onProgress);
  file.close();
  return { path, fileVersion: fileVersionOf(path), isChecksumValid: file.isChecksumValid };
}

/** The results of a lab's checks, and those that are under way. */
export class Checks {
  readonly #checked = new Map<string, CheckedSession>();
  readonly #running = new Map<string, Promise<void>>();

  remember(checked: CheckedSession | null): void {
    if (checked !== null) this.#checked.set(checked.path, checked);
  }

  /** Null when the file was not checked, or has changed since. */
  of(path: string): CheckedSession | null {
    const checked = this.#checked.get(path);
    return checked?.fileVersion === fileVersionOf(path) ? checked : null;
  }

  /** Waits for the check that is under way. Runs `check` if there is none, or if that one is cancelled. */
  async ensure(path: string, check: AsyncCheck): Promise<void> {
    while (this.#running.has(path)) {
      await this.#running.get(path)!.catch((error: unknown) => {
        if (isDamage(error)) throw error;
      });
    }
    if (this.of(path) !== null) return;
    const running = check(path)
      .then((checked) => this.remember(checked))
      .finally(() => this.#running.delete(path));
    this.#running.set(path, running);
    return running;
  }
}

export const isDamage = (error: unknown): boolean =>
  error instanceof LabError && error.code === "bad_session_file";
