/**
 * Which of the code files that a `cluster.json` mentions may run again. The whole command of a program counts as one file.
 *
 * The record has a seal for each file that the user has named or agreed to: a hash of the file's path and of the identity
 * of the cluster's folder on this disk. A folder that was copied, unpacked or downloaded has another identity, which
 * nobody can know beforehand. So its seals do not fit, and the user is asked.
 *
 * The seal of a system file also covers its text, its driver and the cluster's settings. Only a resume reads the file.
 */
import { createHash } from "node:crypto";
import { statSync } from "node:fs";
import type { ClusterInfo } from "../../shared/contract/state.ts";
import { type KindSettings, programOf } from "../../shared/kinds/labs.ts";
import { commandText } from "../../shared/kinds/program/command-text.ts";
import { isSystemKind } from "../../shared/kinds/system/kind.ts";
import { isCodeFile } from "../../shared/text/code-file.ts";
import { copyPathOf } from "../kinds/algorithm/lab/code.ts";
import type { ClusterRecord } from "./cluster-record.ts";
import type { NamedSystem } from "../kinds/system/lab/named.ts";

/** Every field of the record that names code must be listed here, except for a system file. */
export function codeFilesOfRecord({
  settings,
  roster,
}: Pick<ClusterRecord, "settings" | "roster">): string[] {
  const named = [settings, ...roster.nodes].map(({ clockStore }) => clockStore);
  const modules = (settings.kind === undefined && settings.modules) || [];
  const program = programIn(settings);
  return [...new Set([...named.filter(isCodeFile), ...modules, ...(program === undefined ? [] : [program])])];
}

/** The command of a cluster of programs, as one line. */
export function programIn(settings: KindSettings): string | undefined {
  const program = programOf(settings);
  return program && commandText(program.command);
}

/** The kind and the settings of a cluster of real servers. */
export const systemIn = (given: KindSettings): ClusterInfo["system"] =>
  given.kind !== undefined && isSystemKind(given.kind)
    ? { kind: given.kind, settings: given.settings }
    : undefined;

/** The files that the record names, and the copy of an algorithm in the cluster's folder. */
export const codeFilesIn = (folder: string, record: ClusterRecord): string[] =>
  codeFilesOfRecord(record).concat(copyPathOf(folder, record.settings.kind) ?? []);

function sealOf(folder: string, file: string): string {
  const { ino, birthtimeNs } = statSync(folder, { bigint: true });
  return createHash("sha256").update(`${ino} ${birthtimeNs} ${file}`).digest("hex");
}

/** What the seal of a system file covers. */
export const sealedPartOf = ({ version, settings }: NamedSystem): string =>
  `${version} ${JSON.stringify(settings.settings)}`;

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
