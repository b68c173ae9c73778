/** The settings of a cluster of the store that differ from the defaults, in words. */
import { duration } from "../../../text/time.ts";
import type { TraceReader } from "../../../trace/reader.ts";
import { describeUnusual } from "../../../trace/unusual-settings.ts";
import { replicationDefaults } from "../replication/settings.ts";
import { isPaperRaft, type RaftOptions } from "../replication/strong-settings.ts";

const timeOf = (ms: unknown): unknown => (typeof ms !== "number" ? ms : ms === 0 ? "off" : duration(ms));

/** Automatic cleanup is left out: it has one default for a person's lab, and another for a program's. */
function shown(replication: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const { autoCleanup: _, antiEntropyInterval, hintLifetime, tombstoneLifetime, ...others } = replication;
  return {
    ...others,
    "anti-entropy": timeOf(antiEntropyInterval),
    hintLifetime: timeOf(hintLifetime),
    tombstoneLifetime: timeOf(tombstoneLifetime),
  };
}

const defaults = { ...shown({ ...replicationDefaults }), failureDetection: "lab", virtualNodes: 150 };

export const unusualSettings: TraceReader["unusualSettings"] = (setup) => {
  const { n = 3, r = 2, w = 2, preset: failureDetection, virtualNodes } = setup;
  const { consistency, ...replication } = shown(setup.replication ?? {});
  const isStrong = consistency === "strong";
  const quorum = n === 3 && r === 2 && w === 2 ? [] : [`N ${n}, R ${r}, W ${w}`];
  const raft = (replication["raft"] ?? {}) as RaftOptions;
  const isPaper = isStrong && isPaperRaft(raft);
  const { elections: _elections, preVote: _preVote, batch: _batch, ...beyondPaper } = raft;
  const given = {
    ...(!isStrong && { consistency }),
    ...replication,
    ...(isPaper && { raft: beyondPaper }),
    failureDetection,
    virtualNodes,
  };
  const others = describeUnusual(given, defaults);
  if (isPaper) return { headline: [], others: ["Raft as in the paper", ...others] };
  return { headline: isStrong ? ["Raft"] : quorum, others };
};
