/** Settings for the storage of a node: used in scenarios, by the lab, and as flags of `lightcone node`. */
import { z } from "zod";
import { parseBytes } from "../../text/size.ts";

export const logKinds = ["sqlite", "file", "memory"] as const;
export type LogKind = (typeof logKinds)[number];
export const snapshotKinds = ["sqlite", "file", "memory"] as const;
export type SnapshotKind = (typeof snapshotKinds)[number];

/**
 * What a start does when the log is damaged in the middle. A torn tail is not damage: it is cut in every mode, and a
 * copy is kept.
 * - `rebuild`: holds the intact rows back while it resyncs from the other replicas. If the node does not know another
 *   one, the same as `strict`.
 * - `strict`: refuses to start and says where the damage is.
 * - `truncate`: continues with everything before the first damage.
 * - `salvage`: continues with everything that is not damaged, and reports each gap.
 */
export const recoveryModes = ["rebuild", "strict", "truncate", "salvage"] as const;
export type RecoveryMode = (typeof recoveryModes)[number];

/**
 * When a commit is flushed to the disk. `commit`: before any message about it leaves the node. `group`: the same, but
 * the node waits a few milliseconds so that several commits share a flush. `off`: when the operating system decides; a
 * power cut then loses acknowledged writes.
 */
export const syncPolicies = ["commit", "group", "off"] as const;
export type SyncPolicy = (typeof syncPolicies)[number];

/** What can be put around a clock store. Metrics are always on. */
export const clockWrappers = ["retries", "metrics", "logging", "batching"] as const;

export const segmentSizeWanted = "a size from 16KiB to 1GiB, like 8MiB";
export const logRetentionWanted = "needed, all, or a size like 500MB";

/** In bytes; null when the text is wrong. */
export function parseSegmentSize(text: string): number | null {
  const bytes = parseBytes(text, 1000) ?? 0;
  // Whole sectors, which is what the search for a torn write looks at.
  return bytes >= 16_000 && bytes <= 2 ** 30 ? Math.ceil(bytes / 4_096) * 4_096 : null;
}

/** How many bytes of a log are kept although no start needs them; null when the text is wrong. */
export function parseLogRetention(text: string): number | null {
  const word = text.toLowerCase();
  return word === "all" ? Infinity : word === "needed" ? 0 : parseBytes(text, 1000);
}

const textFor = (parse: (text: string) => number | null, wanted: string) =>
  z.preprocess(
    // A number lacks a unit, not quotation marks.
    (value) => (typeof value === "number" ? String(value) : value),
    z.string(`must be ${wanted}`).refine((text) => parse(text) !== null, `must be ${wanted}`),
  );

/** The help texts of the flags that `lightcone node` and `lightcone lab` share. */
export const storageFlagAbout = {
  clockStore: "where the vector clock is kept: sqlite, file, memory, or a .js or .ts file that makes a store",
  clockWrappers: `clock store wrappers, separated by commas: ${clockWrappers.join(", ")} (metrics are always on)`,
  segmentSize: "with --log file: the size of each file of the log (default: 8MiB)",
  logRetention: `how much of the log is kept: ${logRetentionWanted} (default: needed)`,
};

/** The storage settings. The flags of `lightcone node` have the same names, and the window has a form for the first four. */
export const storageSettingsSchema = z.object({
  log: z.enum(logKinds),
  snapshots: z.enum(snapshotKinds),
  sync: z.enum(syncPolicies),
  recovery: z.enum(recoveryModes),
  logDir: z.string().min(1).max(4_096).optional(),
  segmentSize: textFor(parseSegmentSize, segmentSizeWanted).optional(),
  logRetention: textFor(parseLogRetention, logRetentionWanted).optional(),
  clockWrappers: z.array(z.enum(clockWrappers)).optional(),
});
export type StorageSettings = z.infer<typeof storageSettingsSchema>;
export const storageDefaults: StorageSettings = {
  log: "sqlite",
  snapshots: "sqlite",
  sync: "commit",
  recovery: "rebuild",
};

const forFiles = ["logDir", "segmentSize"] as const;

type SomeSettings = { readonly [Name in keyof StorageSettings]?: unknown };

/** The first setting that would have no effect, because the log is not in files. */
export const settingWithoutFiles = (storage: SomeSettings): (typeof forFiles)[number] | undefined =>
  storage.log === "file" ? undefined : forFiles.find((name) => storage[name] !== undefined);

/** The flag of a setting: `--log-dir`. */
const storageFlag = (name: string): string =>
  `--${name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

/** A sentence about flags that do not fit together; null when they do. */
export function problemOfStorageFlags(storage: SomeSettings): string | null {
  const name = settingWithoutFiles(storage);
  return name === undefined ? null : `${storageFlag(name)} is for a log in files: add --log file.`;
}

/** The flags for all settings that differ from the defaults and have an effect. */
export const storageFlags = (storage: StorageSettings): string[] =>
  Object.entries(storage)
    .filter(
      ([name, value]) =>
        value !== (storageDefaults as Record<string, unknown>)[name] && String(value ?? "") !== "",
    )
    .filter(([name]) => storage.log === "file" || !(forFiles as readonly string[]).includes(name))
    .map(([name, value]) => `${storageFlag(name)}=${String(value)}`);
