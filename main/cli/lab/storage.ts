/** The flags of `lightcone lab` that say how its nodes store their data. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { type Command, InvalidArgumentError, Option } from "commander";
import { clockStoreKinds } from "../../../shared/contract/state.ts";
import {
  clockWrappers,
  logKinds,
  logRetentionWanted,
  parseLogRetention,
  parseSegmentSize,
  problemOfStorageFlags,
  recoveryModes,
  segmentSizeWanted,
  snapshotKinds,
  storageDefaults,
  storageFlagAbout,
  type StorageSettings,
  storageSettingsSchema,
  syncPolicies,
} from "../../../shared/contract/storage.ts";
import { withoutAbsent } from "../../../shared/fields.ts";
import { isCodeFile } from "../../../shared/text/code-file.ts";
import { matchName } from "../../../shared/text/names.ts";
import { choiceOf, typedPath } from "../arguments.ts";
import { parsed } from "../typed-values.ts";

export const storageNames = Object.keys(storageSettingsSchema.shape);

export const storageOf = (flags: StorageSettings): StorageSettings =>
  withoutAbsent(storageSettingsSchema.parse(flags));

export const kindOption = (flag: string, about: string, kinds: readonly string[], usual: string): Option =>
  new Option(`${flag} <kind>`, about).choices(kinds).default(usual);

function clockStore(text: string): string {
  if (!isCodeFile(text)) {
    const kind = matchName(text, clockStoreKinds);
    if (kind !== undefined) return kind;
    throw new InvalidArgumentError(
      `Allowed choices are ${clockStoreKinds.join(", ")}, or a .js or .ts file.`,
    );
  }
  return resolve(typedPath(text));
}

/** Null when the flags can be used. */
export function problemOfStorage(flags: StorageSettings & { readonly clockStore: string }): string | null {
  const { clockStore: file } = flags;
  if (isCodeFile(file) && !existsSync(file)) return `--clock-store names ${file}, which does not exist.`;
  return problemOfStorageFlags(flags);
}

const wrappers = (text: string, before: readonly string[] = []) => [
  ...before,
  ...text.split(",").map((name) => choiceOf(clockWrappers)(name.trim())),
];

/** Checks a value, and keeps its text. */
const checked = (parse: (text: string) => unknown, wanted: string) =>
  parsed((text) => (parse(text) === null ? null : text), wanted);

export function addStorageFlags(command: Command): Command {
  const about = storageFlagAbout;
  return command
    .option("--clock-store <kind>", about.clockStore, clockStore, "sqlite")
    .option("--clock-wrappers <name>", about.clockWrappers, wrappers)
    .addOption(kindOption("--log", "where nodes keep their logs", logKinds, storageDefaults.log))
    .option(
      "--log-dir <dir>",
      "with --log file: each node's log is kept in a folder below this one",
      (text) => resolve(typedPath(text)),
    )
    .option("--segment-size <size>", about.segmentSize, checked(parseSegmentSize, segmentSizeWanted))
    .option("--log-retention <size>", about.logRetention, checked(parseLogRetention, logRetentionWanted))
    .addOption(
      kindOption("--snapshots", "where nodes keep snapshots", snapshotKinds, storageDefaults.snapshots),
    )
    .addOption(
      kindOption("--sync", "when a commit is flushed to disk (fsync)", syncPolicies, storageDefaults.sync),
    )
    .addOption(
      kindOption("--recovery", "how to recover from a damaged log", recoveryModes, storageDefaults.recovery),
    );
}
