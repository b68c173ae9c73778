/**
 * The file `cluster.json` beside the data of a cluster's nodes, from which a later lab can resume the cluster.
 *
 * It is replaced as a whole whenever a node is added, removed or started with other settings, before that takes effect.
 * So it is right even after the lab was killed.
 */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { clockStoreSchema } from "../../shared/contract/state.ts";
import { storageSettingsSchema } from "../../shared/contract/storage.ts";
import { kindSettingsSchema } from "../../shared/kinds/labs.ts";
import { flawOf } from "../../shared/text/json-flaw.ts";
import { decodeText } from "../../shared/text/decode.ts";
import { RealDisk } from "../storage/disk/real-disk.ts";
import { readWhole, replaceWhole } from "../storage/disk/whole-file.ts";
import { rosterSchema } from "./roster.ts";
import { isCodeFile } from "../../shared/text/code-file.ts";
import { hostOf } from "../kinds/hosts.ts";

const recordName = "cluster.json";
/**
 * Format 2 names a kind of node, format 3 has code files, a program or settings of the log, format 4 a system,
 * format 5 the setting `autoCleanup`, format 6 `raft.elections`, and format 7 zones. Each can describe all earlier ones.
 */
export const clusterFormatMax = 7;

const recordSchema = z.object({
  /** Same as the name of the folder. A copy under another name belongs to the user. */
  name: z.string(),
  begunAt: z.number(),
  /** When a lab last started or resumed the cluster. */
  startedAt: z.number(),
  /** Ids of its recordings, oldest first. */
  sessions: z.array(z.string()),
  settings: z
    .object({
      clockStore: clockStoreSchema,
      storage: storageSettingsSchema.partial(),
      /** The secret with which its nodes authenticate each other, and which seals the contexts of clients. */
      secret: z.string(),
    })
    .and(kindSettingsSchema),
  roster: rosterSchema,
  /** Say which code files may run again (./cluster-code). */
  seals: z.array(z.string()).optional(),
  /** Its deletion has begun, so it must not be started any more. */
  isDeleted: z.boolean().default(false),
});
export type ClusterRecord = z.infer<typeof recordSchema>;

/** Every field of the record that names code must be listed here, except for outer code. */
export function codeFilesOfRecord({
  settings,
  roster,
}: Pick<ClusterRecord, "settings" | "roster">): string[] {
  const named = [settings, ...roster.nodes].map(({ clockStore }) => clockStore);
  return [...new Set([...named.filter(isCodeFile), ...(hostOf(settings).codeFiles?.(settings) ?? [])])];
}

/** Durable on return. */
export function writeRecord(folder: string, record: ClusterRecord): void {
  const text = `${JSON.stringify({ format: clusterFormatMax, ...record }, null, 2)}\n`;
  replaceWhole(new RealDisk(), join(folder, recordName), Buffer.from(text));
}

/** Returns null when there is no record, and a sentence when it cannot be used. */
export function readRecord(folder: string): ClusterRecord | string | null {
  const disk = new RealDisk();
  const path = join(folder, recordName);
  if (!disk.exists(path)) return null;
  try {
    const found = JSON.parse(decodeText(Buffer.from(readWhole(disk, path)), recordName)) as {
      format?: unknown;
    };
    if (typeof found.format === "number" && found.format > clusterFormatMax)
      return "A newer version of Lightcone created this cluster: resume it with that version.";
    const record = recordSchema.parse(found);
    // It throws when the settings that name code are not valid.
    codeFilesOfRecord(record);
    return record;
  } catch (error) {
    return `Its ${recordName} is damaged: ${flawOf(error)}. Repair that file, or start a new cluster.`;
  }
}

export function deleteRecord(folder: string): void {
  for (const name of [recordName, `${recordName}.tmp`]) rmSync(join(folder, name), { force: true });
}
