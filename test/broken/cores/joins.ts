/** Broken cores for the rules by which a join is given up. */
import type { BrokenCore } from "./types.ts";

export const joinCores: readonly BrokenCore[] = [
  {
    name: "join-given-up-without-a-vote",
    rule: "a join is given up by a vote",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/abandoned-joins.ts",
        find: "config.r + config.w <= config.n",
        put: "true",
      },
    ],
    scenario: "returns-before-a-partition",
    breaks: "fresh-reads",
    within: 3,
  },
  {
    name: "silent-voter-is-skipped",
    rule: "a join is given up only when every voter agrees",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/abandoned-joins.ts",
        find: "!broadcast.agrees(voter)",
        put: "!broadcast.agrees(voter) && isReachable(this.#options.view, node, voter)",
      },
    ],
    scenario: "returns-before-a-partition",
    breaks: "fresh-reads",
    within: 3,
  },
  {
    name: "voter-has-no-veto",
    rule: "a voter that has seen a node enter does not go back",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/rebalancer.ts",
        find: "this.#abandoned.veto(fx, received);",
        put: "",
      },
    ],
    scenario: "owner-saw-it-enter",
    breaks: "fresh-reads",
    within: 3,
  },
  {
    name: "voter-acknowledges-both",
    rule: "a voter that has given a join up does not acknowledge that the node enters",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/rebalancer.ts",
        find: "this.#abandoned.objectsTo(message.records)",
        put: "false",
      },
    ],
    scenario: "enters-unheard",
    breaks: "fresh-reads",
    within: 3,
  },
  {
    name: "entering-node-reads-alone",
    rule: "with R = 1, an entering node is not asked",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/placements.ts",
        find: "quorum?.r === 1 && quorum.w === quorum.n",
        put: "false",
      },
    ],
    scenario: "enters-unheard",
    breaks: "fresh-reads",
    within: 3,
  },
  {
    name: "entering-node-leaves",
    rule: "a join ends before a leave begins",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/rebalancer.ts",
        find: 'if (own.phase === "entering") return;',
        put: "",
      },
      {
        file: "shared/kinds/store/replication/rebalance/transitions.ts",
        find: "leave: { ...toLeaving,",
        put: 'leave: { ...toLeaving, entering: "leaving",',
      },
    ],
    scenario: "stopped-while-it-enters",
    breaks: "fresh-reads",
    within: 3,
  },
  {
    name: "higher-epoch-is-believed",
    rule: "a read that skips an owner is refused, whatever its epoch",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/rebalancer.ts",
        find: "this.#abandoned.contradicts(owners, asked)",
        put: "false",
      },
    ],
    scenario: "higher-epoch-misses-a-join",
    breaks: "fresh-reads",
    within: 3,
  },
  {
    name: "second-join-ties-with-the-first",
    rule: "a new join outranks the end of the one that is being given up",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/rebalancer.ts",
        find: 'phase === "joining" ? 2 : 1',
        put: 'phase === "joining" ? 1 : 1',
      },
    ],
    scenario: "joins-again-before-the-result",
    breaks: "fresh-reads",
    within: 3,
  },
  {
    name: "seeds-of-seeds-ignored",
    rule: "an empty node waits for the seeds of its seeds",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/seed-reports.ts",
        find: "reached.set(seed, report);",
        put: "",
      },
    ],
    scenario: "seed-of-a-seed-is-silent",
    breaks: "outcome: ok",
    within: 3,
  },
  {
    name: "join-among-empty-nodes",
    rule: "no join ends among empty nodes while a seed is silent",
    edits: [
      { file: "shared/kinds/store/replication/rebalance/driver.ts", find: " && !isAmongEmpty", put: "" },
    ],
    scenario: "joins-a-waiting-node",
    breaks: "as: among themselves",
    within: 3,
  },
  {
    name: "empty-seeds-keep-their-names",
    rule: "nodes that form a cluster with their empty seeds take new actor names",
    edits: [
      {
        file: "shared/kinds/store/replication/rebalance/bootstrap.ts",
        find: "this.#renameAmongEmptyNodes(fx);",
        put: "",
      },
    ],
    scenario: "all-seeds-are-empty",
    breaks: "as: together",
    within: 3,
  },
];
