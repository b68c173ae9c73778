/** Quorums, hints and a ring that moves, and what durable means. */
import type { BrokenCore } from "./types.ts";

export const replicaCores: readonly BrokenCore[] = [
  {
    name: "acknowledged-unmerged",
    rule: "a replica acknowledges only what it has stored",
    edits: [
      {
        file: "shared/kinds/store/replication/copies.ts",
        find: 'if (state === known) fx.rare.reached("a copy known already");',
        put: 'if (state === known || known.versions.length > 0) fx.rare.reached("a copy known already");',
      },
    ],
    scenario: "storm-kv",
    breaks: "fresh-reads",
    within: 200,
  },
  {
    name: "quorum-of-one",
    rule: "R + W > N: an operation is done when its quorum has answered, not before",
    edits: [
      {
        file: "shared/kinds/store/replication/pending.ts",
        find: "if (answerCount(pending) < needed) return false;",
        put: "if (answerCount(pending) < 1) return false;",
      },
      {
        file: "shared/kinds/store/replication/read-path.ts",
        find: "if (answerCount(read) < read.needed ||",
        put: "if (answerCount(read) < 1 ||",
      },
    ],
    scenario: "storm-kv",
    breaks: "fresh-reads",
    within: 500,
  },
  {
    name: "copies-replace",
    rule: "a copy that arrives late does not undo a newer one",
    edits: [
      {
        file: "shared/kinds/store/replication/copies.ts",
        find: "const state = store.merge(key, known, message.state);",
        put: "const { state } = message;",
      },
    ],
    scenario: "storm-kv",
    breaks: "fresh-reads",
    within: 100,
  },
  {
    name: "acknowledged-before-fsync",
    rule: "the rule of every host: records are durable before messages and replies leave",
    edits: [
      {
        file: "shared/simulation/host.ts",
        find: "this.#inFlight = { outputs, clock };",
        put: "this.#inFlight = { outputs, clock };\n    this.#release(outputs);",
      },
      {
        file: "shared/simulation/host.ts",
        find: "this.#inFlight = null;\n    this.#release(outputs, this.#slowFlush.us / 1_000);",
        put: "this.#inFlight = null;",
      },
    ],
    scenario: "slow-disks",
    breaks: "fresh-reads",
    within: 100,
    seed: 14,
  },
  {
    name: "hints-counted",
    rule: "a hint is no acknowledgement, unless the request is sloppy",
    edits: [
      {
        file: "shared/kinds/store/replication/pending.ts",
        find: "if (!isSloppy || fallbacks.length === 0) return successful.length;",
        put: "if (fallbacks.length === 0) return successful.length;",
      },
      {
        file: "shared/kinds/store/replication/pending.ts",
        find: "if (!isSloppy) return counted;",
        put: "",
      },
      {
        file: "shared/kinds/store/replication/pending.ts",
        find: "if (!isSloppy || fallbacks.length === 0) return possible;",
        put: "if (fallbacks.length === 0) return possible;",
      },
      {
        file: "shared/kinds/store/replication/write-path.ts",
        find: "if (failed.length === 0 || !isSloppy || !config.hints)",
        put: "if (failed.length === 0 || !config.hints)",
      },
    ],
    scenario: "storm-kv",
    breaks: "fresh-reads",
    within: 100,
    seed: 4,
  },
  {
    name: "replies-early-to-any-write",
    rule: "a reply overtakes a flush only when the coordinator's own copy is durable",
    edits: [
      {
        file: "shared/kinds/store/replication/write-path.ts",
        find: "write.successful.length > 1 && write.fallbacks.length === 0",
        put: "true",
      },
    ],
    scenario: "early-replies",
    breaks: "no-lost-writes",
    within: 10,
  },
  {
    name: "hints-in-memory",
    rule: "a hint is as durable as data",
    edits: [
      {
        file: "shared/kinds/store/replication/hinted-handoff.ts",
        find: "restored.toSorted((a, b) => a.expires - b.expires)",
        put: "restored.slice(restored.length)",
      },
    ],
    scenario: "hints-alone",
    breaks: "converged",
    within: 5,
  },
  {
    name: "hints-sent-once",
    rule: "a hint is kept until its owner has acknowledged it",
    edits: [
      {
        file: "shared/kinds/store/replication/hinted-handoff.ts",
        find: "queue.batch = { number, to, hints, retryAt };",
        put: "for (const { key } of hints) this.#remove(fx, target, queue, key);",
      },
    ],
    scenario: "hints-alone",
    breaks: "converged",
    within: 5,
  },
  {
    name: "hints-passed-back",
    rule: "a node that leaves passes its hints only to a node that stays",
    edits: [
      {
        file: "shared/kinds/store/replication/hinted-handoff.ts",
        find: "others.find((node) => !this.#view.isLeaving?.(node))",
        put: "others[0]",
      },
      {
        file: "shared/kinds/store/replication/hinted-handoff.ts",
        find: "if (!isOwn && this.#isLeaving) return;",
        put: "",
      },
    ],
    scenario: "hints-passed-back",
    breaks: "afterwards",
    within: 5,
  },
  {
    name: "pending-owners-left-out",
    rule: "while the ring moves, its owners-to-be get every write",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/placements.ts",
        find: "this.#others = moving.map((record) => this.#toggled(record));",
        put: "this.#others = [];",
      },
    ],
    scenario: "moving-ring",
    breaks: "no-lost-writes",
    within: 10,
  },
  {
    name: "joiner-counts-early",
    rule: "who joins counts when the owners have brought all they hold",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/driver.ts",
        find: "const isReady = ",
        put: 'const isReady = phase === "joining" || ',
      },
    ],
    scenario: "moving-ring",
    breaks: "fresh-reads",
    within: 10,
  },
  {
    name: "leaver-goes-early",
    rule: "who leaves goes when others have all it holds",
    edits: [
      {
        file: "shared/kinds/store/replica/leave.ts",
        find: "if (this.#mustWait) {",
        put: "if (parts.coordinator.isIdle) return this.#finish();\n    if (this.#mustWait) {",
      },
    ],
    scenario: "moving-ring",
    breaks: "no-lost-writes",
    within: 200,
    seed: 45,
  },
  {
    name: "epochs-unfenced",
    rule: "who still goes by the ring before the move is told so, and not served",
    edits: [
      {
        file: "shared/kinds/store/replication/coordinator.ts",
        find: "!this.#isBehind(from, message)",
        put: "true",
      },
      {
        file: "shared/kinds/store/replication/copies.ts",
        find: "if (isSame && !isUnawareOfMove) return false;",
        put: "if (isSame || epoch <= mine.epoch) return false;",
      },
    ],
    scenario: "news-of-the-ring",
    breaks: "fresh-reads",
    within: 10,
  },
];
