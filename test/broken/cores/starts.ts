/** The decision at the start of a damaged or restored node, or with another ring. */
import type { BrokenCore } from "./types.ts";

export const startCores: readonly BrokenCore[] = [
  {
    name: "start-keeps-its-name",
    rule: "a node that has lost a transaction takes a new name",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/start-decision.ts",
        find: "hasLost || hasLostClock",
        put: "isEmptied || hasLostClock",
      },
    ],
    scenario: "truncated-node-writes-again",
    breaks: "operations",
    within: 5,
  },
  {
    name: "start-without-refill",
    rule: "a salvaged node is refilled",
    edits: [{ file: "shared/simulation/disk-recovery.ts", find: 'mode === "salvage" || ', put: "" }],
    scenario: "salvaged-node-is-refilled",
    breaks: "operations",
    within: 5,
  },
  {
    name: "start-ignores-the-ring",
    rule: "a node is refilled after a change of the ring's settings",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/start-decision.ts",
        find: "isChanged ?",
        put: "false ?",
      },
    ],
    scenario: "ring-changes-under-nodes-that-stay",
    breaks: "operations",
    within: 5,
  },
  {
    name: "start-forgets-former-owners",
    rule: "that refill waits for the nodes that could have a write under the former settings",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/start.ts",
        find: "formerW === undefined",
        put: "true",
      },
    ],
    scenario: "ring-changes-under-nodes-that-stay",
    breaks: "operations",
    within: 5,
  },
  {
    name: "start-misses-no-purge",
    rule: "a node that has missed a purge quarantines its old keys",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/witnesses.ts",
        find: "purges.last > since",
        put: "false",
      },
    ],
    scenario: "gone-back-before-a-purge",
    breaks: "operations",
    within: 5,
  },
  {
    name: "start-asks-nobody",
    rule: "a node that has gone back waits for a witness",
    edits: [
      { file: "shared/kinds/store/replication/rebalance/start.ts", find: "silent.has(node)", put: "false" },
    ],
    scenario: "gone-back-before-a-purge",
    breaks: "operations",
    within: 5,
  },
  {
    name: "start-answers-with-old-keys",
    rule: "a node sends no keys while it asks about purges",
    edits: [
      { file: "shared/kinds/store/replica/replica.ts", find: "this.#parts.start.isAsking", put: "false" },
    ],
    scenario: "gone-back-before-a-purge",
    breaks: "operations",
    within: 5,
  },
  {
    name: "start-needs-no-witness",
    rule: "a key is quarantined only if another owner can send it again",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/start.ts",
        find: "#hasWitness(nodes: readonly NodeId[]): boolean {",
        put: "#hasWitness(nodes: readonly NodeId[]): boolean { return true;",
      },
    ],
    scenario: "all-go-back",
    breaks: "old-data",
    within: 5,
  },
  {
    name: "start-hands-old-keys-over",
    rule: "a node refills nobody while it asks about purges",
    edits: [
      {
        file: "shared/kinds/store/replication/handover.ts",
        find: "this.#options.view.holdsKeysBack?.() === true",
        put: "false",
      },
    ],
    scenario: "gone-back-beside-an-empty-node",
    breaks: "operations",
    within: 5,
  },
  {
    name: "return-waits-for-nobody",
    rule: "a node that returns with keys hears from a living peer before it counts, also with R + W ≤ N",
    edits: [
      { file: "shared/kinds/store/replication/rebalance/driver.ts", find: " && !mayBringOldKeys", put: "" },
    ],
    scenario: "returns-before-any-response",
    breaks: "operations",
    within: 5,
  },
  {
    name: "start-drops-newer-writes",
    rule: "a write stays if it is newer than all purged ones",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/purge-history.ts",
        find: "lastUnlisted > since",
        put: "true",
      },
    ],
    scenario: "last-copies-and-a-missed-purge",
    breaks: "last",
    within: 5,
  },
  {
    name: "start-trusts-an-empty-owner",
    rule: "an owner is not a witness for a range that nobody has sent to it",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/driver.ts",
        find: "unsourced.length === 0",
        put: "true",
      },
    ],
    scenario: "empty-replacement-is-no-witness",
    breaks: "operations",
    within: 5,
  },
  {
    name: "leave-without-held-rows",
    rule: "a leaving node hands over the held rows that no purge can cover",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/rebalancer.ts",
        find: "this.#wantsToLeave = true;",
        put: "",
      },
    ],
    scenario: "leave-with-held-rows",
    breaks: "operations",
    within: 5,
  },
  {
    name: "leave-ends-while-sending",
    rule: "a leave ends only when the node has sent its own keys, also with R + W ≤ N",
    edits: [{ file: "shared/kinds/store/replication/rebalance/driver.ts", find: " && !isSending", put: "" }],
    scenario: "leave-with-weak-quorums",
    breaks: "event",
    within: 5,
  },
  {
    name: "purge-without-a-flush",
    rule: "a node flushes before it agrees to a purge",
    edits: [{ file: "shared/node/outbox.ts", find: "this.#needsFlush = true;", put: "" }],
    scenario: "power-cut-after-a-purge",
    breaks: "operations",
    within: 5,
  },
  {
    name: "old-copy-ignores-votes",
    rule: "a node whose disk lacks a vote has missed a purge",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/old-copy.ts",
        find: "purges.votesOf(node) > purges.votes",
        put: "false",
      },
    ],
    scenario: "old-copy-before-a-purge",
    breaks: "client: reader",
    within: 5,
  },
  {
    name: "old-copy-is-believed",
    rule: "a peer drops the messages of a node whose disk it knows to be old",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/old-copy.ts",
        find: "!isShort && claim.votes >= this.#options.purges.votesOf(from)",
        put: "true",
      },
    ],
    scenario: "old-copy-before-a-purge",
    breaks: "fresh-reads",
    within: 5,
  },
  {
    name: "old-copy-answers-alone",
    rule: "a read with R = 1 waits for a peer to check the directory",
    edits: [
      {
        file: "shared/kinds/store/replication/coordinator.ts",
        find: "this.#config.r) <= 1",
        put: "this.#config.r) < 1",
      },
    ],
    scenario: "old-copy-and-one-replica",
    breaks: "operations",
    within: 5,
  },
  {
    name: "old-copy-keeps-its-name",
    rule: "a write in a peer's keys shows that a disk is old",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/old-copy.ts",
        find: " || writes.some(isLost)",
        put: "",
      },
    ],
    scenario: "old-copy-writes-again",
    breaks: "operations",
    within: 5,
  },
  {
    name: "old-copy-without-resync",
    rule: "a peer that has seen a longer log shows that a disk is old",
    edits: [
      { file: "shared/kinds/store/replication/rebalance/old-copy.ts", find: "seen > index || ", put: "" },
    ],
    scenario: "old-copy-lacks-a-write",
    breaks: "operations",
    within: 5,
  },
  {
    name: "crash-counts-as-old-copy",
    rule: "a node that has voted for a purge has not missed it",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/old-copy.ts",
        find: "purges.votesOf(node) > purges.votes",
        put: "purges.last > this.#lastPurgeAtStart && this.#extent !== null",
      },
    ],
    scenario: "power-cut-during-a-purge",
    breaks: "operations",
    within: 5,
  },
];
