/**
 * The settings of replication, except for the quorum. A node's flag, the `replication` of a scenario and the lab's
 * new-cluster form all use these names.
 */
import { z } from "zod";
import { conflictStrategies } from "../../../clock/strategies.ts";
import { settingDuration } from "../../../text/duration.ts";
import { consistencySchema, raftSchema } from "./strong-settings.ts";

const mergeName = "[a-z][a-z0-9-]{0,62}";

/** `custom:<name>` is a merge function of the user. The node keeps siblings, and its host merges them for readers. */
export const strategySchema = z.union(
  [
    z.enum(conflictStrategies),
    z.templateLiteral(["custom:", z.string().regex(new RegExp(`^${mergeName}$`))]),
  ],
  `must be one of ${conflictStrategies.join(", ")} or custom:<name>`,
);
export type ConflictStrategy = z.infer<typeof strategySchema>;

const mergeFilePattern = new RegExp(`^(${mergeName})=(.+)$`, "s");

/** Parses a flag such as `--merge=union=path/to/union.js`. Returns null when it does not have a name and a path. */
export function parseMergeFile(flag: string): { readonly name: string; readonly path: string } | null {
  const [, name, path] = mergeFilePattern.exec(flag) ?? [];
  return name === undefined || path === undefined ? null : { name, path };
}

const allSettings = z.strictObject({
  sloppy: z
    .boolean()
    .describe(
      "Sloppy quorum: fallback nodes count towards W, and serve reads. The store stays available, but reads may be stale.",
    ),
  hints: z
    .boolean()
    .describe(
      "Hinted handoff: a fallback node keeps the writes for an unreachable owner until that owner is back.",
    ),
  hintLifetime: settingDuration.describe(
    "A hint is dropped after this time, and anti-entropy repairs the replica.",
  ),
  hintsPerSecond: z
    .number()
    .min(0.1)
    .max(1e6)
    .describe("The maximum number of hints per second sent to each owner that is back."),
  readRepair: z
    .enum(["off", "background", "blocking"])
    .describe('"blocking": a read responds only when a write quorum has the values that it returns.'),
  antiEntropyInterval: settingDuration.describe(
    "Time between two comparisons with another node; 0: only on command.",
  ),
  conflicts: z
    .union([
      strategySchema.transform((strategy): Record<string, ConflictStrategy> => ({ "": strategy })),
      z.record(z.string().max(1_024), strategySchema, "must be a map from key prefixes to these"),
    ])
    .describe(
      "The strategy for all keys, or by key prefix. The longest matching prefix counts. Without a match, the strategy is siblings.",
    ),
  tombstones: z
    .boolean()
    .describe(
      "False: a deleted key is forgotten at once, so it may come back. Only to show why tombstones are needed.",
    ),
  readFirst: z
    .boolean()
    .describe(
      "False: a delete, or a put under a merging strategy, without a context replaces only what its coordinator has. Only to show why they read first.",
    ),
  tombstoneLifetime: settingDuration.describe(
    "A tombstone is not deleted before this age, and not within a day if the key has writes with a token.",
  ),
  autoCleanup: z
    .boolean()
    .describe("A node drops the keys that it no longer owns by itself, once all their owners have them."),
  consistency: consistencySchema.describe(
    "The default consistency of requests: for all keys, or by key prefix. The longest matching prefix counts.",
  ),
  raft: raftSchema.describe("The Raft groups behind strong consistency."),
});
export type ReplicationSettings = Readonly<z.infer<typeof allSettings>>;

/** All fields are optional; see {@link replicationDefaults}. */
export const settingsSchema = allSettings.partial();

export const replicationDefaults: ReplicationSettings = {
  sloppy: false,
  hints: true,
  hintLifetime: 3 * 3_600_000,
  hintsPerSecond: 500,
  readRepair: "background",
  antiEntropyInterval: 10_000,
  conflicts: {},
  tombstones: true,
  readFirst: true,
  tombstoneLifetime: 24 * 3_600_000,
  autoCleanup: false,
  consistency: "eventual",
  raft: {},
};

/** Returns null when the settings fit together, and otherwise a sentence that says what to change. */
export function problemOfSettings(
  { hints, hintLifetime, tombstoneLifetime, raft }: ReplicationSettings,
  requestTimeout: number,
): string | null {
  if (hints && hintLifetime >= tombstoneLifetime) {
    return `hintLifetime (${hintLifetime} ms) must be shorter than tombstoneLifetime (${tombstoneLifetime} ms): a hint that outlives the tombstone of its key would bring the deleted value back.`;
  }
  if (2 * requestTimeout >= tombstoneLifetime) {
    return `tombstoneLifetime (${tombstoneLifetime} ms) must be longer than twice the request timeout (${requestTimeout} ms): a request in flight may still carry the deleted value.`;
  }
  if (raft.reads === "lease" && raft.preVote === false) {
    return "raft.reads cannot be lease without raft.preVote: a lease relies on followers that refuse to vote while they hear their leader.";
  }
  return null;
}
