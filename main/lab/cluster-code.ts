/**
 * Which of the code files that a `cluster.json` mentions may run again. The whole command of a program counts as one file.
 *
 * The record has a seal for each file that the user has named or agreed to: a hash of the file's path and of the identity
 * of the cluster's folder on this disk. A folder that was copied, unpacked or downloaded has another identity, which
 * nobody can know beforehand. So its seals do not fit, and the user is asked.
 *
 * The seal of outer code, such as a system file, also covers its text and the cluster's settings. Only a resume reads it.
 */
import { createHash } from "node:crypto";
import { statSync } from "node:fs";
import { hostOf } from "../kinds/hosts.ts";
import { type ClusterRecord, codeFilesOfRecord } from "./cluster-record.ts";
import type { OuterCode } from "./kind-host.ts";

/** The files that the record names, and the copy of a user's code in the cluster's folder. */
export const codeFilesIn = (folder: string, record: ClusterRecord): string[] =>
  codeFilesOfRecord(record).concat(hostOf(record.settings).copyIn?.(folder, record.settings) ?? []);

/** Reads the outer code that the record names. Throws LabError. */
export const outerCodeOf = ({ settings: noted }: ClusterRecord): OuterCode | undefined =>
  noted.kind === undefined
    ? undefined
    : hostOf(noted).outerCode?.({ kind: noted.kind, settings: noted.settings });

function sealOf(folder: string, file: string): string {
  const { ino, birthtimeNs } = statSync(folder, { bigint: true });
  return createHash("sha256").update(`${ino} ${birthtimeNs} ${file}`).digest("hex");
}

export const isSealed = (folder: string, record: ClusterRecord, file: string): boolean =>
  record.seals?.includes(sealOf(folder, file)) === true;

/** The files that need the user's agreement. */
export const unsealedFiles = (folder: string, record: ClusterRecord): string[] =>
  codeFilesIn(folder, record).filter((file) => !isSealed(folder, record, file));

/** The record with seals for these files too. */
export function sealed(folder: string, record: ClusterRecord, files: readonly string[]): ClusterRecord {
  const seals = new Set([...(record.seals ?? []), ...files.map((file) => sealOf(folder, file))]);
  return seals.size === 0 ? record : { ...record, seals: [...seals] };
}
