/** The flags of the desktop application. They are those of `lightcone lab`, which passes them on. */
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { z } from "zod";
import { LabError } from "../../shared/contract/errors.ts";
import { type ClockStoreKind, clockStoreKinds, type Pace, paces } from "../../shared/contract/state.ts";
import {
  storageDefaults,
  type StorageSettings,
  storageSettingsSchema,
} from "../../shared/contract/storage.ts";
import { withoutAbsent } from "../../shared/fields.ts";
import { startLoadSchema } from "../../shared/lab/load.ts";
import { type Preset, presets } from "../../shared/store/membership/types.ts";
import { parseMergeFile } from "../../shared/store/replication/settings.ts";
import {
  type ClusterConsistency,
  clusterConsistencies,
} from "../../shared/store/replication/strong-settings.ts";
import { userPath } from "../files/path.ts";
import { clusterFlags, terminalFlag } from "./flag-names.ts";

export interface DesktopFlags {
  readonly nodes: number;
  readonly preset: Preset;
  readonly pace: Pace;
  /** Of the load that starts with a cluster; 0 for none. */
  readonly opsPerSecond: number;
  readonly consistency?: ClusterConsistency;
  readonly dataDir: string;
  /** Paths of the merge functions, by name. */
  readonly merges: Readonly<Record<string, string>>;
  readonly clockStore: ClockStoreKind;
  readonly storage: StorageSettings;
  /** The cluster to resume; true for the last one. */
  readonly resume?: string | true;
  /** Whether a flag asks for a cluster, which then starts beside any files that are opened. */
  readonly namesCluster: boolean;
  readonly hasOwnDataDir: boolean;
  readonly isFromTerminal: boolean;
}

const flagsSchema = storageSettingsSchema.partial().extend({
  nodes: z.coerce.number().int().min(1).max(32).default(5),
  preset: z.enum(presets).default("lab"),
  consistency: z.enum(clusterConsistencies).optional(),
  pace: z.enum(paces).default("slow"),
  load: startLoadSchema.default(0),
  "data-dir": z.string().min(1).optional(),
  "clock-store": z.enum(clockStoreKinds).default("sqlite"),
  /** Without a value, or with an empty one, the last cluster is resumed. */
  resume: z
    .union([z.string(), z.literal(true)])
    .transform((value) => value || true)
    .optional(),
  merge: z
    .array(
      z
        .string()
        .transform(parseMergeFile)
        .pipe(z.object({ name: z.string(), path: z.string() })),
    )
    .default([]),
});

export function readFlags(args: string[], defaultDataDir: string): DesktopFlags {
  const options = {
    nodes: { type: "string" },
    preset: { type: "string" },
    consistency: { type: "string" },
    pace: { type: "string" },
    load: { type: "string" },
    "data-dir": { type: "string" },
    merge: { type: "string", multiple: true },
    "clock-store": { type: "string" },
    log: { type: "string" },
    snapshots: { type: "string" },
    sync: { type: "string" },
    recovery: { type: "string" },
    resume: { type: "string" },
  } as const;
  // Not strict, because Chromium's own switches are among the arguments.
  const { values } = parseArgs({ args, options, strict: false, allowPositionals: true });
  const parsed = flagsSchema.safeParse(values);
  if (!parsed.success) {
    const where = parsed.error.issues[0]?.path.join(".") ?? "flag";
    throw new LabError(
      "bad_input",
      `--${where} has a value the lab does not know: see lightcone lab --help.`,
    );
  }
  const {
    nodes,
    preset,
    pace,
    load,
    "data-dir": dataDir,
    "clock-store": clockStore,
    consistency,
    merge,
    resume,
    ...given
  } = parsed.data;
  const merges = Object.fromEntries(merge.map(({ name, path }) => [name, resolve(userPath(path))]));
  return {
    nodes,
    preset,
    pace,
    opsPerSecond: load,
    dataDir: resolve(userPath(dataDir ?? defaultDataDir)),
    ...(consistency !== undefined && { consistency }),
    merges,
    clockStore,
    storage: { ...storageDefaults, ...withoutAbsent(given) },
    ...(resume !== undefined && { resume }),
    namesCluster: clusterFlags.some((name) => name in values),
    hasOwnDataDir: dataDir !== undefined,
    isFromTerminal: args.includes(terminalFlag),
  };
}
