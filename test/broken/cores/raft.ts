/** Raft and the strong store. */
import type { BrokenCore } from "./types.ts";

export const raftCores: readonly BrokenCore[] = [
  {
    name: "raft-vote-not-durable",
    rule: "a vote is on the disk before it is answered",
    edits: [
      {
        file: "shared/kinds/store/strong/group.ts",
        find: "disk.saveVote(term, vote)",
        put: "disk.saveVote(term, null)",
      },
    ],
    scenario: "storm-raft",
    breaks: "raft-invariants",
    within: 50,
    seed: 3,
  },
  {
    name: "raft-older-term-counted",
    rule: "a leader commits only entries of its own term by counting",
    edits: [
      {
        file: "shared/kinds/store/raft/leader.ts",
        find: "if (log.termAt(index) !== this.term) return",
        put: "if (false) return",
      },
    ],
    scenario: "29-figure-8",
    breaks: "raft-invariants",
    within: 3,
  },
  {
    name: "raft-read-before-commit",
    rule: "a leader confirms reads only after a commit in its term",
    edits: [
      {
        file: "shared/kinds/store/raft/leader.ts",
        find: "if (reads.length === 0 || !this.#hasCommittedInTerm) return;",
        put: "if (reads.length === 0) return;",
      },
    ],
    scenario: "raft-elections",
    breaks: "model: kv",
    within: 200,
    seed: 4,
  },
  {
    name: "raft-acknowledged-before-flush",
    rule: "entries are flushed before they are acknowledged",
    edits: [
      {
        file: "shared/simulation/host.ts",
        find: "this.#inFlight = { outputs, clock };",
        put: "this.#release(outputs);\nthis.#inFlight = { outputs: outputs.map((one) => ({ ...one, events: [], messages: [] })), clock };",
      },
    ],
    scenario: "storm-raft",
    breaks: "raft-invariants",
    within: 200,
    seed: 18,
  },
  {
    name: "raft-snapshot-cuts-log",
    rule: "a snapshot does not replace a log that goes beyond it",
    edits: [
      {
        file: "shared/kinds/store/raft/follower.ts",
        find: "if (log.termAt(base.index) === base.term) log.commitTo(base.index);",
        put: "",
      },
    ],
    scenario: "raft-late-snapshot",
    breaks: "raft-invariants",
    within: 3,
  },
  {
    name: "raft-old-acknowledgement-counts",
    rule: "an acknowledgement from an earlier term does not count",
    edits: [
      {
        file: "shared/kinds/store/raft/raft.ts",
        find: "if (!isStale) this.#leading?.receive(from, message);",
        put: 'if (!isStale || message.kind === "APPEND_ACK") this.#leading?.receive(from, message);',
      },
    ],
    scenario: "raft-late-acknowledgement",
    breaks: "raft-invariants",
    within: 3,
  },
  {
    name: "raft-quorum-unsorted",
    rule: "the commit index is taken from a sorted list",
    edits: [
      {
        file: "shared/kinds/store/raft/leader.ts",
        find: "const index = this.#quorumOf(log.lastIndex, ({ match }) => match);",
        put: "const { voters } = log.configuration;\nconst index = this.followers.get(voters[voters.length >> 1])?.match ?? log.lastIndex;",
      },
    ],
    scenario: "storm-raft",
    breaks: "raft-invariants",
    within: 200,
    seed: 3,
  },
  {
    name: "raft-late-rejection-counts",
    rule: "a late rejection does not move a follower's progress backwards",
    edits: [
      {
        file: "shared/kinds/store/raft/progress.ts",
        find: "if (isLate || this.#snapshot !== null) return",
        put: "if (this.#snapshot !== null) return",
      },
      {
        file: "shared/kinds/store/raft/progress.ts",
        find: "this.#probeAfter(Math.max(this.match, ",
        put: "this.#probeAfter(Math.max(0, ",
      },
    ],
    scenario: "raft-late-messages",
    breaks: "caught-up",
    within: 200,
    seed: 5,
  },
  {
    name: "raft-older-acknowledgement-wins",
    rule: "of two acknowledgements, the higher one counts and not the later one",
    edits: [
      {
        file: "shared/kinds/store/raft/progress.ts",
        find: "if (match <= this.match) return;",
        put: "",
      },
    ],
    scenario: "raft-swapped-acknowledgements",
    breaks: "f: put",
    within: 3,
  },
  {
    name: "raft-lease-never-ends",
    rule: "a lease ends before another leader can be elected",
    edits: [
      {
        file: "shared/kinds/store/raft/leader.ts",
        find: "if (isLeased) return",
        put: "if (true) return",
      },
    ],
    scenario: "raft-lease-and-wall-clock",
    breaks: "model: kv",
    within: 3,
  },
  {
    name: "raft-retry-carried-out-again",
    rule: "a strong write with a known name is not carried out again",
    edits: [
      {
        file: "shared/kinds/store/strong/machine.ts",
        find: "if (token === undefined && !isForGood) return",
        put: "if (!isForGood) return",
      },
    ],
    scenario: "storm-raft",
    breaks: "model: kv",
    within: 200,
  },
  {
    name: "raft-comparison-skipped",
    rule: "a transaction checks all its comparisons",
    edits: [
      {
        file: "shared/kinds/store/strong/keys.ts",
        find: "transaction.compare.every(",
        put: "transaction.compare.slice(1).every(",
      },
    ],
    scenario: "storm-raft",
    breaks: "model: list-append",
    within: 200,
  },
  {
    name: "raft-only-voter-answers-early",
    rule: "a leader that is a quorum by itself flushes before anything leaves",
    edits: [
      {
        file: "shared/kinds/store/strong/group.ts",
        find: "return !isQuorum(log.configuration, (member) => member === self);",
        put: "return true;",
      },
    ],
    scenario: "raft-slow-leader",
    breaks: "f: put",
    within: 3,
  },
  {
    name: "raft-follower-answers-early",
    rule: "only a leader sends while it flushes",
    edits: [
      { file: "shared/kinds/store/strong/group.ts", find: 'role !== "leader" || entries', put: "entries" },
    ],
    scenario: "storm-raft",
    breaks: "raft-invariants",
    within: 200,
    seed: 42,
  },
  {
    name: "raft-recovery-asks-nobody",
    rule: "a recovery first asks the nodes in reach",
    edits: [{ file: "shared/kinds/store/strong/recovery.ts", find: "this.#round === rounds", put: "true" }],
    scenario: "storm-recover",
    breaks: "f: recover, outcome: ok",
    within: 20,
  },
  {
    name: "raft-log-dropped-after-snapshot",
    rule: "the log is kept until a follower has caught up from its snapshot",
    edits: [{ file: "shared/kinds/store/raft/progress.ts", find: "this.#isCatchingUp = true;", put: "" }],
    scenario: "raft-one-snapshot-is-enough",
    breaks: "reason: snapshot",
    within: 3,
  },
  {
    name: "raft-timer-never-grows",
    rule: "the election timer grows after failed elections",
    edits: [
      {
        file: "shared/kinds/store/raft/timers.ts",
        find: "const backoffMax = 8;",
        put: "const backoffMax = 1;",
      },
    ],
    scenario: "raft-slow-disks",
    breaks: "as: strong",
    within: 3,
  },
  {
    name: "raft-removed-leader-takes-writes",
    rule: "a leader takes no writes after the entry that removes it",
    edits: [{ file: "shared/kinds/store/raft/leader.ts", find: " || isOutgoing", put: "" }],
    scenario: "raft-all-voters-replaced",
    breaks: "next-write",
    within: 3,
  },
  {
    name: "raft-other-write-confirmed",
    rule: "another write under a known name is refused",
    edits: [
      {
        file: "shared/kinds/store/strong/machine.ts",
        find: "(earlier.digest ?? digest) !== digest",
        put: "false",
      },
    ],
    scenario: "raft-name-used-again",
    breaks: "as: other",
    within: 3,
  },
  {
    name: "raft-other-kind-carried-out",
    rule: "the leader refuses another kind of write under a known name",
    edits: [
      {
        file: "shared/kinds/store/strong/leader-requests.ts",
        find: "machine().isNameOfOtherKind(command)",
        put: "false",
      },
    ],
    scenario: "raft-name-used-again",
    breaks: "as: look",
    within: 3,
  },
];
