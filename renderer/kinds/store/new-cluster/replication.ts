/** The replication part of the new-cluster form: its fields, their problems, and the settings that are sent. */
import { conflictStrategies } from "../../../../shared/clock/strategies.ts";
import {
  replicationDefaults,
  type ReplicationSettings,
} from "../../../../shared/kinds/store/replication/settings.ts";
import {
  type ClusterConsistency,
  isPaperRaft,
  paperRaft,
  strongSettingsOf,
} from "../../../../shared/kinds/store/replication/strong-settings.ts";
import { plural } from "../../../base/format.ts";
import { problemOf } from "../../../../shared/kinds/store/replication/quorum.ts";
import type { Quorum } from "../../../../shared/kinds/store/replication/types.ts";

export type Strategy = (typeof conflictStrategies)[number];

export interface ReplicationForm {
  /** "paper" is strong, with Raft as in the paper. */
  readonly consistency: ClusterConsistency | "paper";
  /** The most voters of a Raft group, as typed text. It counts only for strong consistency. */
  readonly voters: string;
  readonly sloppy: boolean;
  readonly hints: boolean;
  readonly autoCleanup: boolean;
  readonly readRepair: ReplicationSettings["readRepair"];
  /** Seconds as typed text. */
  readonly antiEntropy: string;
  readonly conflicts: readonly { readonly prefix: string; readonly strategy: Strategy }[];
}

const secondMs = 1_000;
const usualVoters = strongSettingsOf({}).voters;

/** The form that begins with these settings, as far as it has fields for them. */
export function formOf(chosen: Partial<ReplicationSettings>): ReplicationForm {
  const all = { ...replicationDefaults, autoCleanup: true, ...chosen };
  const { sloppy, hints, autoCleanup, readRepair } = all;
  return {
    consistency: all.consistency !== "strong" ? "eventual" : isPaperRaft(all.raft) ? "paper" : "strong",
    voters: String(strongSettingsOf(all.raft).voters),
    sloppy,
    hints,
    autoCleanup,
    readRepair,
    antiEntropy: String(all.antiEntropyInterval / secondMs),
    conflicts: Object.entries(all.conflicts).flatMap(([prefix, name]) =>
      conflictStrategies.flatMap((strategy) => (strategy === name ? { prefix, strategy } : [])),
    ),
  };
}

/** Why the settings cannot be sent, or null. */
export function replicationProblem({
  consistency,
  voters,
  antiEntropy,
  conflicts,
}: ReplicationForm): string | null {
  if (consistency !== "eventual" && !/^[1-9]$/.test(voters.trim()))
    return "Voters: a whole number from 1 to 9.";
  const seconds = Number(antiEntropy);
  if (antiEntropy.trim() === "" || !Number.isFinite(seconds) || seconds < 0)
    return "Anti-entropy interval: a number of seconds, 0 for only on command.";
  const prefixes = conflicts.map(({ prefix }) => prefix);
  const twice = prefixes.find((prefix, index) => prefixes.indexOf(prefix) !== index);
  return twice === undefined ? null : `The prefix “${twice}” has two strategies: keep one of them.`;
}

/** Only the settings that differ from the defaults. */
export function settingsFrom(form: ReplicationForm): Partial<ReplicationSettings> {
  const antiEntropyInterval = Number(form.antiEntropy) * secondMs;
  const { sloppy, hints, autoCleanup, readRepair, conflicts } = form;
  const voters = Number(form.voters);
  const raft = { ...(form.consistency === "paper" && paperRaft), ...(voters !== usualVoters && { voters }) };
  const wanted = { sloppy, hints, autoCleanup, readRepair, antiEntropyInterval };
  const differing = Object.entries(wanted).filter(
    ([name, value]) => value !== replicationDefaults[name as keyof typeof wanted],
  );
  return {
    ...Object.fromEntries(differing),
    ...(form.consistency !== "eventual" && { consistency: "strong" }),
    ...(form.consistency !== "eventual" && Object.keys(raft).length > 0 && { raft }),
    ...(conflicts.length > 0 && {
      conflicts: Object.fromEntries(conflicts.map(({ prefix, strategy }) => [prefix, strategy])),
    }),
  };
}

/** Says who votes in a strong cluster of so many nodes. */
export function votersHint(nodes: number, form: ReplicationForm): string {
  const voters = Math.min(nodes, Number(form.voters));
  const learners = voters < nodes ? ` ${plural(nodes - voters, "node")} will have no vote.` : "";
  const majority = `${Math.floor(voters / 2) + 1} of ${plural(voters, "voter")}`;
  return `Strong requests need a majority: ${majority}.${learners} N, R and W apply only to eventual requests.`;
}

/** Why the lab would refuse this quorum, or null. */
export const quorumProblem = (quorum: Quorum): string | null =>
  Number.isNaN(quorum.n + quorum.r + quorum.w)
    ? "N, R and W must be whole numbers."
    : problemOf(quorum, Number.POSITIVE_INFINITY);

/** The consequences of the quorum. N may be higher than the number of nodes, because nodes can be added. */
export function quorumHint(nodes: number, { n, r, w }: Quorum): string {
  const needed = Math.max(r, w);
  if (needed > nodes)
    return `${r > nodes ? "Reads" : "Writes"} wait for ${needed} replicas: with ${plural(nodes, "node")} they fail until you add more.`;
  if (n > nodes)
    return `With ${plural(nodes, "node")} there are ${nodes} of ${n} replicas until you add more.`;
  return r + w > n
    ? "R + W is larger than N: every read quorum overlaps the last acknowledged write."
    : "R + W is not larger than N: a read may miss an acknowledged write.";
}
