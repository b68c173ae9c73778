/** What holds when machines die for good, return, retry and forget. */
import type { BrokenCore } from "./types.ts";

export const lastingCores: readonly BrokenCore[] = [
  {
    name: "lives-share-a-name",
    rule: "a node that has forgotten writes under a new name",
    edits: [
      {
        file: "shared/kinds/store/replication/actor.ts",
        find: "if (this.#isNew) return;",
        put: "if (name !== node) return;",
      },
    ],
    scenario: "wiped-and-alone",
    breaks: "explained-reads",
    within: 5,
  },
  {
    name: "founders-keep-their-name",
    rule: "an empty node of an existing cluster takes a new name before it serves without that cluster",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/bootstrap.ts",
        find: "this.#options.writer.startNewActorEpoch(fx);",
        put: "",
      },
    ],
    scenario: "alone-and-killed-again",
    breaks: "explained-reads",
    within: 5,
  },
  {
    name: "long-ids-keep-their-name",
    rule: "a later name may be longer than a node id",
    edits: [
      {
        file: "shared/kinds/store/replication/actor.ts",
        find: "if (this.#isNew) return;",
        put: "if (this.#isNew || name.length > 63) return;",
      },
    ],
    scenario: "long-node-id",
    breaks: "explained-reads",
    within: 1,
  },
  {
    name: "copies-are-renamed",
    rule: "only the writes of this life are repeated under a new name",
    edits: [
      { file: "shared/kinds/store/replication/actor.ts", find: "this.#isNew || isOwnWrite", put: "true" },
    ],
    scenario: "meets-its-own-write",
    breaks: "explained-reads",
    within: 5,
  },
  {
    name: "empty-nodes-found-anew",
    rule: "empty nodes of an existing cluster wait for their seeds",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/bootstrap.ts",
        find: " || this.#awaitsSeeds",
        put: "",
      },
    ],
    scenario: "empty-nodes-among-themselves",
    breaks: "as: among themselves",
    within: 5,
  },
  {
    name: "groups-without-the-seeds",
    rule: "no Raft groups are founded while a seed is silent",
    edits: [
      {
        file: "shared/kinds/store/strong/bootstrap.ts",
        find: " || fx.seeds.silent.length > 0) return null;",
        put: ") return null;",
      },
      { file: "shared/kinds/store/strong/bootstrap.ts", find: "silentSeeds !== undefined", put: "false" },
    ],
    scenario: "raft-two-empty-nodes-of-five",
    breaks: "as: second",
    within: 3,
  },
  {
    name: "leaver-never-heard-of",
    rule: "a node that left is passed on while it has a place on the ring",
    edits: [
      {
        file: "shared/kinds/store/membership/beliefs.ts",
        find: "!this.table.hasPlace(claim.node)",
        put: "true",
      },
    ],
    scenario: "taken-out-unmet",
    breaks: "client: reader",
    within: 5,
  },
  {
    name: "leaver-forgotten-early",
    rule: "a node that left is remembered while it has a place on the ring",
    edits: [{ file: "shared/kinds/store/membership/members.ts", find: "this.hasPlace(node)", put: "false" }],
    scenario: "taken-out-long-ago",
    breaks: "client: reader",
    within: 5,
  },
  {
    name: "the-gone-are-waited-for",
    rule: "who was taken out owes nothing",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/required-owners.ts",
        find: "return other === undefined || !isEvicted(other);",
        put: "return true;",
      },
    ],
    scenario: "two-of-three-gone",
    breaks: "as: read",
    within: 5,
  },
  {
    name: "sixteen-marks",
    rule: "a request is known by its name for as long as that was promised, whatever came between",
    edits: [
      {
        file: "shared/clock/dotted.ts",
        find: "if (marks.length <= marksMin) return marks;",
        put: "if (marks.length >= 0) return marks.slice(-marksMin);",
      },
    ],
    scenario: "retry-after-sixteen",
    breaks: "as: after",
    within: 5,
  },
  {
    name: "names-go-with-the-tombstone",
    rule: "a deleted key is not forgotten before the names of its requests may be",
    edits: [
      {
        file: "shared/kinds/store/replication/purge/candidates.ts",
        find: "Math.max(this.#lifetime, idempotencyWindow)",
        put: "this.#lifetime",
      },
    ],
    scenario: "retry-after-the-tombstone",
    breaks: "as: after",
    within: 5,
  },
  {
    name: "writes-unread",
    rule: "a write that must know what is there asks before it is stamped",
    edits: [
      {
        file: "shared/kinds/store/replication/coordinator.ts",
        find: "else if (!mustRead && isKnownHere(this.#store, request)) this.#writes.begin(fx, start);",
        put: "else if (request.key !== undefined) this.#writes.begin(fx, start);",
      },
    ],
    scenario: "lww-retry",
    breaks: "as: after",
    within: 5,
  },
  {
    name: "retries-unasked",
    rule: "a node that does not know a write's name asks the others",
    edits: [
      {
        file: "shared/kinds/store/replication/writing.ts",
        find: "const isMarked = token === undefined ||",
        put: "const isMarked = token !== null ||",
      },
    ],
    scenario: "retries-alone",
    breaks: "explained-reads",
    within: 200,
    seed: 9,
  },
  {
    name: "retries-guessed",
    rule: "a write under a name is not carried out before a quorum has said that it does not know it",
    edits: [
      {
        file: "shared/kinds/store/replication/writing.ts",
        find: "return !isSloppy && r + w > n;",
        put: "return false;",
      },
    ],
    scenario: "retry-that-nobody-can-judge",
    breaks: "as: retry",
    within: 5,
  },
  {
    name: "retries-replace-the-present",
    rule: "a write under a name replaces what was there when it was asked for, and nothing newer",
    edits: [
      {
        file: "shared/kinds/store/replication/writing.ts",
        find: "return lacksContext(request) ?",
        put: "return request.token === null ?",
      },
    ],
    scenario: "retry-beside-its-first-try",
    breaks: "explained-reads",
    within: 5,
  },
  {
    name: "last-copy-dropped",
    rule: "what was set aside is dropped only after others have given back what counts",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/bootstrap.ts",
        find: 'quarantine.restore(fx);\n    fx.rare.reached("a cluster that comes back");',
        put: "quarantine.drop(fx);",
      },
      {
        file: "shared/kinds/store/replication/rebalance/rebalancer.ts",
        find: "if (quarantine.hasData) start.restoreLastCopies(fx);",
        put: "",
      },
    ],
    scenario: "last-copies-are-old-ones",
    breaks: "client: reader",
    within: 5,
  },
  {
    name: "early-reports-count",
    rule: "an owner that reported during its own rebuild reports again when it has all keys",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/driver.ts",
        find: "sender === undefined || hasData(sender)",
        put: "sender !== null",
      },
    ],
    scenario: "refilled-one-after-the-other",
    breaks: "as: meanwhile",
    within: 5,
  },
  {
    name: "refilled-keys-stay",
    rule: "an owner whose rebuild has ended goes through its keys again",
    edits: [
      { file: "shared/kinds/store/replication/handover.ts", find: " && known.isWhole === isWhole", put: "" },
    ],
    scenario: "late-answer-to-a-report",
    breaks: "as: all",
    within: 5,
  },
  {
    name: "late-answers-count",
    rule: "the answer to an early report does not stand for the second one",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/handover-reports.ts",
        find: " && epoch >= report.epoch",
        put: "",
      },
    ],
    scenario: "late-answer-to-a-report",
    breaks: "as: all",
    within: 5,
  },
  {
    name: "leaves-unheard",
    rule: "a node announces its leave only after it has exchanged records with another",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/rebalancer.ts",
        find: "if (isCounted(own) && !this.#hasExchanged) return;",
        put: "",
      },
    ],
    scenario: "restarts-while-nobody-hears",
    breaks: "as: later, value: v",
    within: 5,
  },
  {
    name: "equal-epochs-agree",
    rule: "a node whose record has lost a tie gets the one that counts",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/rebalancer.ts",
        find: "records.winsTie(message.records)",
        put: "false",
      },
    ],
    scenario: "taken-out-by-two",
    breaks: "phase: given up",
    within: 5,
  },
  {
    name: "old-keys-taken",
    rule: "nobody takes keys from a node that has left and missed a deletion",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/missed-purges.ts",
        find: "!kindsWithKeys.has(kind)",
        put: "true",
      },
    ],
    scenario: "returns-in-the-middle-of-a-move",
    breaks: "as: later, value: v",
    within: 5,
  },
  {
    name: "absence-unnoted",
    rule: "those who stay note of whom something was forgotten without a word",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/missed-purges.ts",
        find: '#records.all.filter(({ phase }) => phase === "left")',
        put: "#records.all.slice(this.#records.all.length)",
      },
    ],
    scenario: "returns-when-all-is-forgotten",
    breaks: "explained-reads",
    within: 5,
  },
  {
    name: "door-open",
    rule: "what must be the same on all nodes is asked before two of them speak",
    edits: [
      {
        file: "shared/node/agreement.ts",
        find: "if (theirs === undefined || theirs === value) continue;",
        put: "if (flag.length > 0) continue;",
      },
    ],
    scenario: "one-with-other-settings",
    breaks: "client: meanwhile",
    within: 5,
  },
  {
    name: "counted-again",
    rule: "a request that several nodes carried out under its name counts once",
    edits: [
      {
        file: "shared/kinds/store/replication/strategies/counter.ts",
        find: "for (const { added = 0 } of right) sum += added;",
        put: "",
      },
    ],
    scenario: "counter-retry-in-a-corner",
    breaks: "as: after",
    within: 5,
  },
  {
    name: "leaves-and-answers",
    rule: "a node that was not refilled answers no reads while it leaves",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/placements.ts",
        find: 'record.phase === "rebuilding" || isEvicted(record)',
        put: 'record.phase === "rebuilding"',
      },
    ],
    scenario: "refilled-and-leaving",
    breaks: "as: read",
    within: 5,
  },
  {
    name: "asks-itself",
    rule: "a node that has missed what its client had read asks all others in reach",
    edits: [
      {
        file: "shared/kinds/store/replication/read-path.ts",
        find: "(haveAllAnswered(read) || fx.now >= this.#halfTime(read))",
        put: "fx.now > 0",
      },
    ],
    scenario: "lww-context-read-one",
    breaks: "as: second",
    within: 5,
  },
  {
    name: "stamped-blindly",
    rule: "a last-write-wins write is not stamped before the version in its context is known",
    edits: [
      {
        file: "shared/kinds/store/replication/coordinator.ts",
        find: "isJudged && !isEarly",
        put: "isJudged",
      },
    ],
    scenario: "lww-context-out-of-reach",
    breaks: "as: cut off",
    within: 5,
  },
  {
    name: "only-owners-refill",
    rule: "every node that holds a key sends it to an owner that lost its disk",
    edits: [
      {
        file: "shared/kinds/store/replication/handover.ts",
        find: 'if (record.phase === "rebuilding") {',
        put: 'if (record.phase === "rebuilding" && owners.includes(node)) {',
      },
    ],
    scenario: "last-copy-beside-the-owners",
    breaks: "client: reader",
    within: 5,
  },
  {
    name: "successor-not-refilled",
    rule: "a rebuilt node also gets the keys that it is about to own",
    edits: [{ file: "shared/kinds/store/replication/handover.ts", find: " || isComing", put: "" }],
    scenario: "successor-loses-its-disk",
    breaks: "client: reader",
    within: 3,
  },
  {
    name: "rebuilt-nodes-not-asked",
    rule: "a rebuild waits for the writes that other rebuilt nodes have acknowledged",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/required-owners.ts",
        find: "all.filter(mayAnswer)",
        put: "all.filter(mayAnswer).filter(isWhole)",
      },
    ],
    scenario: "written-during-a-rebuild",
    breaks: "explained-reads",
    within: 3,
  },
  {
    name: "old-data-founds",
    rule: "old data is taken back only when no node has current data",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/bootstrap.ts",
        find: 'own.holds === "old" && records.all.some(canRefill)',
        put: "false",
      },
    ],
    scenario: "two-old-disks-meet-first",
    breaks: "as: read, value: old",
    within: 3,
  },
  {
    name: "return-ends-the-leave",
    rule: "the successors of a node that returns get every write until it is rebuilt",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/placements.ts",
        find: " || mayLeave(record)",
        put: "",
      },
    ],
    scenario: "back-while-taken-out",
    breaks: "client: reader",
    within: 3,
  },
  {
    name: "last-one-forgets",
    rule: "nothing is forgotten by so few nodes that the others may go on without them",
    edits: [
      {
        file: "shared/kinds/store/replication/purge.ts",
        find: " && missed.wouldReachDecommissioned(config)",
        put: "",
      },
    ],
    scenario: "last-one-runs-alone",
    breaks: "name: reaped",
    within: 3,
  },
];
