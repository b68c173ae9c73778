/** Mutants of the lessons about Raft. */
import type { RaftOptions } from "../../../shared/kinds/store/replication/strong-settings.ts";
import type { ScenarioSource } from "../../../shared/scenario/schema.ts";
import { type Mutant, replace, stepsOf, tampered, without } from "./change.ts";

const withRaft =
  (options: RaftOptions) =>
  ({ cluster: { replication } }: ScenarioSource) => {
    replication!.raft = { ...replication!.raft, ...options };
  };

const losing = (message: string) => (source: ScenarioSource) => {
  stepsOf(source).splice(1, 0, { do: { rule: { do: "drop", message } } });
};

const withSecondLeader: Mutant["tamper"] = (record) =>
  tampered(record, ({ node, name, detail }) =>
    node === "C" && name === "raft-role" && detail?.["term"] === 2 ? { role: "leader" } : undefined,
  );

export const raft: readonly Mutant[] = [
  {
    file: "24-several-nodes-keep-the-data.yaml",
    because: "no copy arrives",
    change: losing("APPEND"),
    violates: [1, 2, 3, 4, 5],
  },
  {
    file: "25-recovery-after-failures.yaml",
    because: "no election succeeds",
    change: losing("PRE_VOTE"),
    violates: [1, 2, 3],
  },
  {
    file: "26-one-partition.yaml",
    because: "nobody writes",
    change: (source) => without(source, "put"),
    violates: [1, 2, 3, 4],
  },
  {
    file: "26-one-partition-causal.yaml",
    because: "nobody writes",
    change: (source) => without(source, "put"),
    violates: [1, 2, 3, 4],
  },
  {
    file: "26-one-partition-strong.yaml",
    because: "the network stays whole",
    change: (source) => without(source, "partition"),
    violates: [1, 2, 3, 4],
  },
  {
    file: "27-stale-leader.yaml",
    because: "nobody writes",
    change: (source) => without(source, "put"),
    violates: [1, 2, 3, 4],
  },
  {
    file: "27-stale-leader-cured.yaml",
    because: "no election succeeds",
    change: losing("PRE_VOTE"),
    violates: [1],
  },
  {
    file: "27-stale-leader-cured.yaml",
    because: "reads ask nobody",
    change: withRaft({ reads: "local" }),
    violates: [2],
  },
  {
    file: "28-vote-not-durable.yaml",
    because: "the power stays on",
    change: (source) => without(source, "disk"),
    violates: [2, 3, 4],
  },
  {
    file: "28-vote-not-durable.yaml",
    because: "no vote is asked for",
    change: losing("VOTE"),
    violates: [1, 5],
  },
  {
    file: "28-vote-not-durable-cured.yaml",
    because: "nothing is flushed",
    change: (source) => replace(source, '"commit"', '"off"'),
    violates: [2, 3],
  },
  {
    file: "28-vote-not-durable-cured.yaml",
    because: "no vote is asked for",
    change: losing("VOTE"),
    violates: [1],
  },
  {
    file: "29-figure-8.yaml",
    because: "the entry of the new term reaches S3 too",
    change: (source) => replace(source, '"nth":3', '"nth":9'),
    violates: [2, 3, 6],
  },
  {
    file: "29-figure-8.yaml",
    because: "no message is lost",
    change: (source) => without(source, "rule"),
    violates: [4],
  },
  {
    file: "29-figure-8.yaml",
    because: "x = new never reaches S3",
    change: (source) => replace(source, '"nth":3', '"nth":2'),
    violates: [1],
  },
  {
    file: "29-figure-8.yaml",
    because: "x = new is committed",
    tamper: (record) =>
      tampered(record, ({ node, name, detail }) =>
        node === "S1" && name === "raft-commit" && detail?.["index"] === 3 ? { index: 4 } : undefined,
      ),
    violates: [5],
  },
  {
    file: "30-bridge.yaml",
    because: "the old leader does not step down",
    change: withRaft({ checkQuorum: false }),
    violates: [1, 2, 3],
  },
  {
    file: "31-two-leaves.yaml",
    because: "there is no pre-vote",
    change: withRaft({ preVote: false }),
    violates: [1, 2],
  },
  {
    file: "31-two-leaves.yaml",
    because: "the leader is a leaf too",
    change: (source) => replace(source, '["A","B","C"]', '["B","C"]'),
    violates: [3],
  },
  {
    file: "31-two-leaves.yaml",
    because: "the writes do not reach the leader",
    change: losing("PROPOSE"),
    violates: [4],
  },
  {
    file: "31-two-leaves-without-pre-vote.yaml",
    because: "there is pre-vote",
    change: withRaft({ preVote: true }),
    violates: [1],
  },
  {
    file: "32-star.yaml",
    because: "the old leader does not step down",
    change: withRaft({ checkQuorum: false }),
    violates: [1, 2, 3],
  },
  {
    file: "32-star-without-check-quorum.yaml",
    because: "the old leader steps down",
    change: withRaft({ checkQuorum: true }),
    violates: [1, 2, 3],
  },
  {
    file: "storm-raft-operators.yaml",
    because: "reads ask nobody",
    change: withRaft({ reads: "local" }),
    violates: [2],
  },
  {
    file: "33-consistent-cut.yaml",
    because: "nobody takes a snapshot",
    change: (source) => without(source, "cluster-snapshot"),
    violates: [1, 2, 3],
  },
  {
    file: "33-consistent-cut.yaml",
    because: "C does not cut for this epoch",
    tamper: (record) =>
      tampered(record, ({ node, name }) =>
        node === "C" && name === "snapshot-cut" ? { epoch: 0 } : undefined,
      ),
    violates: [3],
  },
  {
    file: "48-raft-election.yaml",
    because: "every vote is lost",
    change: losing("VOTE_REPLY"),
    violates: [1, 2, 4],
  },
  {
    file: "48-raft-election.yaml",
    because: "C is a candidate too",
    change: (source) =>
      void (stepsOf(source)[3]!.do = [{ campaign: { node: "B" } }, { campaign: { node: "C" } }]),
    violates: [3],
  },
  { file: "48-raft-election.yaml", because: "C leads too", tamper: withSecondLeader, violates: [5] },
  { file: "49-raft-log.yaml", because: "no copy arrives", change: losing("APPEND"), violates: [1, 2, 3] },
  { file: "49-raft-log.yaml", because: "C leads too", tamper: withSecondLeader, violates: [4] },
];
