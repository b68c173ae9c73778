/**
 * The results of `lightcone validate`, as one object. `--json` prints it as it is.
 *
 * There are three verdicts, with three exit codes. "unknown" is never called sound, because a file that cannot be read
 * may hold anything.
 */
import type { Damage } from "../../storage/log/transaction-log.ts";

export type Soundness = "sound" | "damaged" | "unknown";

export const exitCodes = { sound: 0, damaged: 1, unknown: 2 } as const;

/** One damaged place. Offsets are in bytes; null means a whole file or row. */
export interface Finding {
  readonly kind: Damage["kind"] | "checksum" | "content" | "database" | "unreadable";
  readonly file: string;
  readonly offset: number | null;
  readonly length: number | null;
  /**
   * The last sound transaction before the place; `before` is the first one after it. Null when there is none, or no
   * log.
   */
  readonly after: number | null;
  readonly before: number | null;
  readonly message: string;
  readonly meaning: string;
  readonly advice: string;
}

export interface FileReport {
  /** Path of the file, relative to the directory that was given. */
  readonly file: string;
  readonly what: "log segment" | "log table" | "snapshot" | "clock" | "database" | "session";
  readonly verdict: Soundness;
  readonly bytes: number;
  /** A short description of the contents. */
  readonly contents: string;
  readonly damage: readonly Finding[];
  /** Things worth knowing that are not faults, such as a torn tail. */
  readonly remarks: readonly string[];
}

export interface Report {
  readonly path: string;
  readonly verdict: Soundness;
  /** The node to which the storage belongs, and its cluster; null when no file says so. */
  readonly node: string | null;
  readonly cluster: string | null;
  /** Another process is using the directory. */
  readonly inUse: boolean;
  readonly files: readonly FileReport[];
  /** Sentences about the storage as a whole. */
  readonly remarks: readonly string[];
}

/** The worst verdict: "damaged" outweighs "unknown", which outweighs "sound". */
export function worst(verdicts: readonly Soundness[]): Soundness {
  if (verdicts.includes("damaged")) return "damaged";
  return verdicts.includes("unknown") ? "unknown" : "sound";
}

/** The report on a file that could be read. */
export function fileReport(
  about: Pick<FileReport, "file" | "what" | "bytes">,
  contents: string,
  damage: readonly Finding[] = [],
): FileReport {
  return { ...about, verdict: damage.length > 0 ? "damaged" : "sound", contents, damage, remarks: [] };
}

export const unreadable = (about: Pick<FileReport, "file" | "what" | "bytes">, why: string): FileReport => ({
  ...fileReport(about, why),
  verdict: "unknown",
});

/** The fields of a finding that is about a whole file, and not about transactions. */
export const wholeFile = { offset: null, length: null, after: null, before: null } as const;
