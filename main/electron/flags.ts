/** The flags of the desktop application. They are those of `lightcone lab`, which passes them on. */
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { z } from "zod";
import { badInput } from "../../shared/contract/errors.ts";
import { clockStoreSchema, paces, presets } from "../../shared/contract/state.ts";
import { storageDefaults, storageSettingsSchema } from "../../shared/contract/storage.ts";
import { withoutAbsent } from "../../shared/fields.ts";
import {
  nodeNamesFlagSchema,
  settingsFlagSchema,
  startLoadSchema,
  zoneLatencyFlagSchema,
  zonesFlagSchema,
} from "../../shared/lab/flags.ts";
import { isCodeFile } from "../../shared/text/code-file.ts";
import { userPath } from "../files/path.ts";
import { clusterConsistencies, parseMergeFile } from "../kinds/hosts.ts";
import type { LabOptions } from "../lab/lab.ts";
import { joinParamsOf } from "../lab/joined/flags.ts";
import { clusterFlags, flagsAgainstJoin, terminalFlag } from "./flag-names.ts";

export interface DesktopFlags extends Omit<LabOptions, "workerEntry" | "version"> {
  /** Whether a flag asks for a cluster, which then starts beside any files that are opened. */
  readonly namesCluster: boolean;
  readonly hasOwnDataDir: boolean;
  readonly isFromTerminal: boolean;
}

const storage = storageSettingsSchema.shape;

const flagsSchema = storageSettingsSchema
  .pick({ log: true, snapshots: true, sync: true, recovery: true })
  .partial()
  .extend({
    nodes: nodeNamesFlagSchema.or(z.coerce.number().int().min(1).max(32)).optional(),
    "clients-at": z.string().optional(),
    kind: z.string().optional(),
    settings: settingsFlagSchema.optional(),
    preset: z.enum(presets).optional(),
    consistency: z.enum(clusterConsistencies).optional(),
    zones: zonesFlagSchema.optional(),
    "zone-latency": zoneLatencyFlagSchema.optional(),
    pace: z.enum(paces).default("slow"),
    load: startLoadSchema.default(0),
    "data-dir": z.string().min(1).optional(),
    "clock-store": clockStoreSchema.default("sqlite"),
    "clock-wrappers": z.preprocess(
      (names) => (typeof names === "string" ? names.split(",") : names),
      storage.clockWrappers,
    ),
    "log-dir": storage.logDir,
    "segment-size": storage.segmentSize,
    "log-retention": storage.logRetention,
    /** A file of a resumed cluster to which the user has agreed in the terminal. */
    "allow-file": z.array(z.string()).optional(),
    /** Without a value, or with an empty one, the last cluster is resumed. */
    resume: z
      .union([z.string(), z.literal(true)])
      .transform((value) => value || true)
      .optional(),
    join: z.array(z.string()).optional(),
    "token-file": z.string().transform(userPath).optional(),
    "tls-ca": z.string().transform(userPath).optional(),
    module: z.array(z.string().transform((path) => resolve(userPath(path)))).optional(),
    merge: z
      .array(
        z
          .string()
          .transform(parseMergeFile)
          .pipe(z.object({ name: z.string(), path: z.string() })),
      )
      .default([]),
  });

/** Flags that `lightcone lab` handles itself, or turns into others. */
const flagsOfCommand = [
  "system",
  "bin",
  "workload",
  "node-count",
  "topology",
  "latency",
  "latency-dist",
  "rate",
  "allow-code",
  "host",
  "port",
  "listen",
  "no-open",
];

export function readFlags(args: string[], defaultDataDir: string): DesktopFlags {
  const options = Object.fromEntries(
    Object.keys(flagsSchema.shape).map((name) => [
      name,
      { type: "string", multiple: ["merge", "module", "join", "allow-file"].includes(name) } as const,
    ]),
  );
  // Not strict, because Chromium's own switches are among the arguments.
  const { values } = parseArgs({ args, options, strict: false, allowPositionals: true });
  const lacking = flagsOfCommand.find((name) => name in values);
  if (lacking !== undefined)
    throw badInput(
      `The application has no --${lacking}: give it to the command "lightcone lab". Here, --kind and --settings choose the nodes, as in --kind etcd.`,
    );
  const parsed = flagsSchema.safeParse(values);
  if (!parsed.success) {
    const where = parsed.error.issues[0]?.path.join(".") ?? "flag";
    throw badInput(`--${where} has a value the lab does not know: see lightcone lab --help.`);
  }
  const { join, "token-file": tokenFile, "tls-ca": tlsCa, ...starting } = parsed.data;
  const senseless = join === undefined ? undefined : flagsAgainstJoin.find((name) => name in values);
  if (senseless !== undefined)
    throw badInput(`--${senseless} is for a cluster that the lab starts: leave it out with --join.`);
  const {
    load,
    "data-dir": dataDir,
    "clock-store": clockStore,
    merge,
    module: modules,
    ...others
  } = starting;
  const { "log-dir": logDir, "segment-size": segmentSize, "log-retention": logRetention, ...rest } = others;
  const {
    "clock-wrappers": clockWrappers,
    "allow-file": allowCode,
    "clients-at": clientsAt,
    "zone-latency": zoneLatencyMs,
    ...settings
  } = rest;
  const { log, snapshots, sync, recovery, pace, ...cluster } = settings;
  const stores = { log, snapshots, sync, recovery, logDir, segmentSize, logRetention, clockWrappers };
  return {
    ...withoutAbsent({
      ...cluster,
      allowCode,
      clientsAt,
      zoneLatencyMs,
      modules,
      join: joinParamsOf(join, { tokenFile, tlsCa }),
    }),
    pace,
    opsPerSecond: load,
    autoCleanup: true,
    dataDir: resolve(userPath(dataDir ?? defaultDataDir)),
    merges: Object.fromEntries(merge.map(({ name, path }) => [name, resolve(userPath(path))])),
    clockStore,
    storage: { ...storageDefaults, ...withoutAbsent(stores) },
    namesCluster: clusterFlags.some((name) => name in values),
    hasOwnDataDir: dataDir !== undefined,
    isFromTerminal: args.includes(terminalFlag),
  };
}

/** Whether the first cluster is a new store without the user's code or files, so that its failure is Lightcone's own. */
export function isDefaultCluster(flags: DesktopFlags): boolean {
  const { kind = "store", resume, join, merges = {}, modules = [], clockStore = "", storage } = flags;
  const hasCode = Object.keys(merges).length > 0 || modules.length > 0 || isCodeFile(clockStore);
  return kind === "store" && !hasCode && (resume ?? join ?? storage?.logDir) === undefined;
}
