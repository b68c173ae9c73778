/** The settings that choose strong consistency for keys, and those of the Raft groups behind it. */
import { z } from "zod";
import { settingDuration } from "../../../text/duration.ts";

export const clusterConsistencies = ["eventual", "strong"] as const;
export type ClusterConsistency = (typeof clusterConsistencies)[number];
const level = z.enum(clusterConsistencies);

export const consistencyByPrefix = z.record(
  z.string().max(1_024),
  level,
  "must be a map from key prefixes to eventual or strong",
);

/** One level for all keys, or one for each key prefix. */
export const consistencySchema = z.union(
  [level, consistencyByPrefix],
  "must be eventual or strong, or a map from key prefixes to these",
);
export type ConsistencySetting = z.infer<typeof consistencySchema>;

const electionTimeouts = { fast: 80, default: 250, classroom: 2_000 } as const;

/** What a what-if gives a lesson with stopped timers. It suits the slow links of lessons, and is etcd's default. */
export const ordinaryElectionTimeout = 1_000;

/** True when the timeout is longer than any preset: the scenario then starts its elections by hand. */
export const hasStoppedTimers = (raft: RaftOptions = {}): boolean =>
  (raft.electionTimeout ?? 0) > electionTimeouts.classroom;

const allSettings = z.strictObject({
  voters: z
    .int()
    .min(1)
    .max(9)
    .describe("The maximum number of voters in a group (5). All other nodes are learners."),
  splits: z
    .array(z.string().min(1).max(1_024))
    .max(15)
    .describe("Keys at which another group begins. They are fixed when the groups are formed."),
  timers: z
    .enum(["fast", "default", "classroom"])
    .describe("An election timeout of 80 ms, 250 ms or 2 s. Heartbeats come four times as often."),
  electionTimeout: settingDuration
    .refine((ms) => ms >= 10, "must be at least 10ms")
    .describe("Replaces the election timeout of timers."),
  reads: z
    .enum(["index", "lease", "local"])
    .describe(
      '"index": a quorum confirms the leader for each read. "lease": the leader trusts its clock instead. "local": no other node is asked, so reads may be stale; for demonstrations only.',
    ),
  elections: z
    .enum(["timer", "manual"])
    .describe(
      '"manual": the first leader is elected as usual. After that, a node starts an election only when it is told to. Heartbeats keep their pace.',
    ),
  preVote: z.boolean().describe("False: a node that hears no leader raises its term at once."),
  checkQuorum: z
    .boolean()
    .describe(
      "False: a leader without a majority does not step down. That is the default with manual elections.",
    ),
  batch: z.int().min(1).max(10_000).describe("The maximum number of entries in one message (256)."),
  keptEntries: z
    .int()
    .min(1)
    .max(1_000_000)
    .describe("Applied entries that stay in the log (2000). A node that is further behind gets a snapshot."),
});
export const raftSchema = allSettings.partial();
export type RaftOptions = z.infer<typeof raftSchema>;

/** Raft as in the paper, for a lecturer: no pre-vote, one entry in a message, and no election timer. */
export const paperRaft = { elections: "manual", preVote: false, batch: 1 } as const satisfies RaftOptions;

export const isPaperRaft = ({ elections, preVote, batch }: RaftOptions = {}): boolean =>
  elections === paperRaft.elections && preVote === paperRaft.preVote && batch === paperRaft.batch;

/**
 * Its `splits` are sorted, each once. `elections` is absent for timers, because nodes compare a digest of these settings,
 * also with nodes of earlier versions.
 */
export type StrongSettings = Readonly<
  Omit<z.infer<typeof allSettings>, "timers" | "elections"> & { elections?: "manual" }
>;

export function strongSettingsOf(raft: RaftOptions = {}): StrongSettings {
  const isManual = raft.elections === "manual";
  return {
    voters: raft.voters ?? 5,
    splits: [...new Set(raft.splits)].sort(),
    electionTimeout: raft.electionTimeout ?? electionTimeouts[raft.timers ?? "default"],
    reads: raft.reads ?? "index",
    preVote: raft.preVote ?? true,
    checkQuorum: raft.checkQuorum ?? !isManual,
    batch: raft.batch ?? 256,
    keptEntries: raft.keptEntries ?? 2_000,
    ...(isManual && { elections: "manual" }),
  };
}

/** Whether a request for this key is strong when it does not say. The longest matching prefix decides. */
export function isStrongKey(setting: string | Readonly<Record<string, string>>, key: string): boolean {
  if (typeof setting === "string") return setting === "strong";
  let longest: string | undefined;
  for (const prefix of Object.keys(setting))
    if (key.startsWith(prefix) && prefix.length >= (longest?.length ?? 0)) longest = prefix;
  return longest !== undefined && setting[longest] === "strong";
}

/**
 * True when the settings say that Raft will be needed, so that the groups are bootstrapped before the first request.
 */
export function asksForRaft(setting: ConsistencySetting = "eventual", raft: RaftOptions = {}): boolean {
  const levels = typeof setting === "string" ? [setting] : Object.values(setting);
  return levels.includes("strong") || Object.keys(raft).length > 0;
}
