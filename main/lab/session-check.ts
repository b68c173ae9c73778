/**
 * The check of a whole session file. It takes seconds for each million events. So it is done in another
 * process, and the lab relies on the result for as long as the file stays the same.
 */
import { statSync } from "node:fs";
import { IndexFile } from "./index-file.ts";
import { SessionFile } from "./session-file.ts";
import type { CheckProgress } from "./session-proof.ts";

export interface CheckedSession {
  readonly path: string;
  readonly stamp: string;
  readonly isSealSound: boolean;
}

/** Resolves to null for a file that is so short that the lab checks it itself. */
export type CheckAside = (path: string) => Promise<CheckedSession | null>;

/** Changes when the file is written or replaced. */
export function stampOf(path: string): string {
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
  return { path, stamp: stampOf(path), isSealSound: file.isSealSound };
}
