/** What holds when nodes give room back: the guards of a cleanup, and the age of tombstones. */
import type { BrokenCore } from "./types.ts";

export const cleanupCores: readonly BrokenCore[] = [
  {
    name: "one-owner-confirms",
    rule: "a key is cleaned up when all its owners have confirmed it",
    edits: [
      {
        file: "shared/kinds/store/replication/cleanup.ts",
        find: "if (batch.awaited.size > 0) return;",
        put: "",
      },
    ],
    scenario: "cleanup-repairs-every-owner",
    breaks: "explained-reads",
    within: 3,
  },
  {
    name: "owners-confirm-what-they-lack",
    rule: "an owner asks for each offered state that it does not have",
    edits: [
      {
        file: "shared/kinds/store/replication/cleanup/confirm.ts",
        find: "!== question.digests?.[index]",
        put: '=== ""',
      },
    ],
    scenario: "cleanup-repairs-every-owner",
    breaks: "explained-reads",
    within: 3,
  },
  {
    name: "changed-keys-are-cleaned-up",
    rule: "a key that has changed since its offer stays",
    edits: [
      {
        file: "shared/kinds/store/replication/cleanup.ts",
        find: "store.get(key) === items.get(key)",
        put: "true",
      },
    ],
    scenario: "written-during-a-cleanup",
    breaks: "explained-reads",
    within: 3,
  },
  {
    name: "cleanup-keeps-the-name",
    rule: "a node does not write a key under a name whose writes it has dropped",
    edits: [
      {
        file: "shared/kinds/store/replication/cleanup/actor-names.ts",
        find: "if (this.#allows(each, key)) return",
        put: "return",
      },
    ],
    scenario: "writes-what-it-cleaned-up",
    breaks: "explained-reads",
    within: 3,
  },
  {
    name: "limits-of-names-are-forgotten",
    rule: "the limit of a name is durable",
    edits: [
      {
        file: "shared/kinds/store/replication/cleanup/actor-names.ts",
        find: 'fx.record({ kind: "actors", names });',
        put: "",
      },
    ],
    scenario: "writes-what-it-cleaned-up",
    breaks: "explained-reads",
    within: 3,
  },
  {
    name: "limits-of-names-widen",
    rule: "a later cleanup does not allow the keys of an earlier one",
    edits: [
      {
        file: "shared/kinds/store/replication/cleanup/actor-names.ts",
        find: "return isWithin(ownership, used.limit);",
        put: "return true;",
      },
    ],
    scenario: "cleanups-on-two-rings",
    breaks: "state",
    within: 3,
  },
  {
    name: "cleanup-during-a-move",
    rule: "nothing is cleaned up while the ring moves (CASSANDRA-16418)",
    edits: [
      {
        file: "shared/kinds/store/replication/cleanup.ts",
        find: " && records.unfinished.length === 0",
        put: "",
      },
    ],
    scenario: "cleanup-during-a-leave",
    breaks: "explained-reads",
    within: 3,
  },
  {
    name: "owners-confirm-on-any-ring",
    rule: "an owner confirms only to a node with the same records of the ring",
    edits: [
      {
        file: "shared/kinds/store/replication/cleanup/confirm.ts",
        find: "question.cleanup !== cleanup",
        put: "false",
      },
    ],
    scenario: "cleanup-before-the-news",
    breaks: "explained-reads",
    within: 3,
  },
  {
    name: "confirmations-outlive-a-handover",
    rule: "a handover voids the confirmations that are on their way",
    edits: [
      { file: "shared/kinds/store/replica/replica.ts", find: 'if (kind === "HANDOVER")', put: "if (false)" },
    ],
    scenario: "handover-overtakes-a-confirmation",
    breaks: "explained-reads",
    within: 3,
  },
  {
    name: "confirmations-outlive-the-ring",
    rule: "a change of the ring voids the confirmations that are on their way",
    edits: [
      {
        file: "shared/kinds/store/replication/cleanup.ts",
        find: "this.cancel(now, 1);",
        put: "if (this.#batch === null) this.cancel(now, 1);",
      },
    ],
    scenario: "confirmation-of-an-evicted-owner",
    breaks: "explained-reads",
    within: 3,
  },
  {
    name: "extra-copies-are-forgotten",
    rule: "a copy that a client has asked for stays, also after a restart",
    edits: [
      {
        file: "shared/kinds/store/replication/key-store.ts",
        find: "if (from !== undefined) this.#extra.restored(key, from.replicas);",
        put: "",
      },
    ],
    scenario: "extra-copies-stay",
    breaks: "key: k1",
    within: 3,
  },
  {
    name: "hints-end-extra-copies",
    rule: "only a client's write lowers the number of copies",
    edits: [
      {
        file: "shared/kinds/store/replication/cleanup/extra-copies.ts",
        find: 'op === "put" || op === "delete"',
        put: "true",
      },
    ],
    scenario: "extra-copies-stay",
    breaks: "key: k1",
    within: 3,
  },
  {
    name: "owners-hide-extra-copies",
    rule: "an owner says which copies a client has asked for",
    edits: [
      {
        file: "shared/kinds/store/replication/cleanup/confirm.ts",
        find: "replicas?.includes(from)",
        put: "false",
      },
    ],
    scenario: "extra-copies-stay",
    breaks: "key: k2",
    within: 3,
  },
  {
    name: "cleanup-hastens-a-purge",
    rule: "a tombstone outlives the messages of a node that has cleaned up",
    edits: [
      {
        file: "shared/kinds/store/replication/cleanup/confirm.ts",
        find: "if (!purge.isCandidate(key)) return;",
        put: "return;",
      },
    ],
    scenario: "late-copy-of-a-cleanup",
    breaks: "state",
    within: 3,
  },
  {
    name: "purges-ignore-a-cleanup",
    rule: "a tombstone must still be old enough when it is purged",
    edits: [
      {
        file: "shared/kinds/store/replication/purge.ts",
        find: "=> this.#isDue(fx, key, digest))",
        put: "=> !this.#isOther(key, digest))",
      },
    ],
    scenario: "cleanup-during-a-purge",
    breaks: "reaped",
    within: 3,
  },
  {
    name: "restarts-renew-tombstones",
    rule: "a tombstone keeps its age across restarts",
    edits: [{ file: "shared/kinds/store/replication/purge/candidates.ts", find: "now - age", put: "now" }],
    scenario: "restarts-within-a-lifetime",
    breaks: "reaped",
    within: 3,
  },
];
