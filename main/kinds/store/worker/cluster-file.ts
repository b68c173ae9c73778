/**
 * `--cluster-file`: one file for all nodes of a cluster, which says how it replicates and stores its data.
 *
 *     replication:                           # may be left out, as each of its names may
 *       factor: 3                          # n
 *       consistency: majority              # r and w: one, majority, all; or strong, for all keys or by prefix
 *       async_replication: false           # true: a write is answered when its coordinator has it (w of 1)
 *       conflict_resolution: vector_clock  # last_write_wins, set, counter …, custom:<name>; or one per key prefix
 *       sloppy: true                       # and any other setting of --replication, by its name there
 *     storage:                             # may be left out, as each of its names may
 *       log: file                          # sqlite, file, memory
 *       snapshots: file                    # sqlite, file, memory
 *       clock_store: file                  # sqlite, file, memory
 *       sync: commit                       # commit, group, off
 *       recovery: rebuild                  # rebuild, strict, truncate, salvage
 *     zones:                               # may be left out; the nodes of each zone
 *       eu-a: [node-1, node-4]
 *
 * Everything in the file can also be given as flags, and a given flag wins over the file.
 */
import { z } from "zod";
import { clockStoreKinds } from "../../../../shared/contract/state.ts";
import { logKinds, recoveryModes, snapshotKinds, syncPolicies } from "../../../../shared/contract/storage.ts";
import { withoutAbsent } from "../../../../shared/fields.ts";
import { ackLevels } from "../../../../shared/kinds/store/replication/quorum.ts";
import {
  problemOfSettings,
  replicationDefaults,
  settingsSchema,
  strategySchema,
} from "../../../../shared/kinds/store/replication/settings.ts";
import { consistencyByPrefix } from "../../../../shared/kinds/store/replication/strong-settings.ts";
import { parseText } from "../../../../shared/text/settings/document.ts";
import { ScenarioError } from "../../../../shared/text/settings/problem.ts";
import { parseBySchema } from "../../../../shared/text/settings/shape.ts";
import { nodeIds, zoneName } from "../../../../shared/text/settings/terms.ts";
import { listed } from "../../../../shared/text/listed.ts";
import { OptionsError, readOptionText, type TypedFlags } from "../../../worker/options.ts";
import { replicationTyped } from "./options.ts";

/** The file's words for the levels of acknowledgement. */
const levels = { one: ackLevels.one, majority: ackLevels.quorum, all: ackLevels.all } as const;

const copies = "must be a whole number from 1 to 999";

/** `clock_store`, `async_replication` and `conflict_resolution` may also be spelled as in flags and scenarios. */
export const clusterFileSchema = z.strictObject({
  replication: settingsSchema
    .omit({ conflicts: true })
    .extend({
      factor: z.int(copies).min(1, copies).max(999, copies).optional(),
      consistency: z
        .union([z.enum(["one", "majority", "all", "strong"]), consistencyByPrefix])
        .default("majority"),
      async_replication: z.boolean().default(false),
      conflict_resolution: z
        .union([
          strategySchema.transform((strategy) => ({ "": strategy })),
          z.record(z.string(), strategySchema, "must be a map from key prefixes to these"),
        ])
        .optional(),
    })
    .prefault({}),
  storage: z
    .strictObject({
      log: z.enum(logKinds),
      snapshots: z.enum(snapshotKinds),
      clock_store: z.enum(clockStoreKinds),
      sync: z.enum(syncPolicies),
      recovery: z.enum(recoveryModes),
    })
    .partial()
    .default({}),
  zones: z.record(zoneName, nodeIds, "must be like {eu-a: [node-1, node-4], eu-b: [node-2]}").optional(),
});

/**
 * The options of a node: those of the file at `path`, overridden by the `flags` that were given. Throws OptionsError
 * with a sentence for each mistake in the file.
 */
export function withClusterFile(
  path: string,
  flags: TypedFlags,
  node: unknown = flags["nodeId"],
): TypedFlags {
  const { replication, storage, zones } = read(path);
  const { factor, consistency, async_replication, conflict_resolution, ...settings } = replication;
  const { clock_store: clockStore, ...stores } = storage;
  const n = Number(flags["n"] ?? factor ?? 3);
  const isQuorum = typeof consistency === "string" && consistency !== "strong";
  const level = levels[isQuorum ? consistency : "majority"](n);
  const conflicts = conflict_resolution === undefined ? {} : { conflicts: conflict_resolution };
  const typed = flags["replication"];
  const problem = problemOfSettings({ ...replicationDefaults, ...withoutAbsent(settings) }, 0);
  if (typed === undefined && problem !== null) throw new OptionsError(`${path}: ${problem}`);
  return {
    ...withoutAbsent({ ...stores, clockStore }),
    ...(zones !== undefined && flags["zone"] === undefined && { zone: zoneOf(String(node), zones, path) }),
    n,
    r: level,
    w: async_replication ? 1 : level,
    // "one" and "async_replication" allow stale reads, and writing them down is enough to allow them.
    allowStaleReads: consistency === "one" || async_replication,
    ...flags,
    replication: {
      ...settings,
      ...conflicts,
      ...(!isQuorum && { consistency }),
      ...(typeof typed === "string" && withoutAbsent(replicationTyped(typed))),
    },
  };
}

function zoneOf(node: string, zones: Readonly<Record<string, readonly string[]>>, path: string): string {
  const found = Object.keys(zones).filter((zone) => zones[zone]!.includes(node));
  if (found.length === 1) return found[0]!;
  throw new OptionsError(
    found.length === 0
      ? `${path}: "zones" does not list ${node}. Add it to a zone, or give --zone.`
      : `${path}: "zones" lists ${node} in ${listed(found)}, but a node has only one zone.`,
  );
}

function read(path: string): z.infer<typeof clusterFileSchema> {
  const parsed = yamlOf(readOptionText(path), path);
  const { source } = parsed;
  if (typeof source !== "object" || source === null || Array.isArray(source)) {
    throw new OptionsError(`${path}: it must be like "replication: {factor: 3, consistency: majority}".`);
  }
  // A heading whose lines are all commented out counts as absent.
  const fields = Object.fromEntries(Object.entries(source).filter(([, value]) => value !== null));
  const shape = parseBySchema(clusterFileSchema, { ...parsed, source: fields }, "the cluster file");
  if ("value" in shape) return shape.value;
  const sentences = shape.problems
    .map((problem) => ({ line: parsed.lineOf(problem.path), message: problem.message }))
    .toSorted((one, other) => one.line - other.line)
    .map(({ line, message }) => new ScenarioError(path, line, message).message);
  throw new OptionsError([...new Set(sentences)].join("\n"));
}

function yamlOf(text: string, path: string) {
  try {
    return parseText(text, path);
  } catch (error) {
    if (error instanceof ScenarioError) throw new OptionsError(error.message);
    throw error;
  }
}
