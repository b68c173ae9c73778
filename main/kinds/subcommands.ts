/** The subcommands that the kinds of node add to `lightcone`. */
import type { Subcommand } from "../cli/subcommands.ts";

/** Each list stands in the help behind the general command that names it. */
export const kindSubcommands: Readonly<Record<string, readonly Subcommand[]>> = {
  hunt: [
    {
      usage: "explore [options] <algorithm>",
      description:
        "Try every order of an algorithm's steps within bounds, and find a shortest counterexample",
      load: async () => (await import("./algorithm/cli/explore.ts")).exploreCommand,
    },
    {
      usage: "maelstrom",
      description: "Test a program in any language that speaks Maelstrom's protocol: maelstrom test",
      load: async () => (await import("./program/cli/command.ts")).maelstromCommand,
    },
    {
      usage: "speed [options]",
      description:
        "Measure the latency and throughput of writes: one node against several, eventual and strong",
      load: async () => (await import("./store/cli/speed.ts")).speedCommand,
    },
  ],
  "check-store": [
    {
      usage: "merge-check <file>",
      description:
        "Test a merge function for commutativity, associativity and idempotence: exit code 0 lawful, 1 broken, 2 cannot tell",
      load: async () => (await import("./store/cli/merge-check.ts")).mergeCheckCommand,
    },
  ],
  inspect: [
    {
      usage: "snapshot [options] <data-dir>",
      description: "Take a snapshot of a stopped node, or ask a running one to take it",
      load: async () => (await import("./store/cli/snapshot.ts")).snapshotCommand,
    },
    {
      usage: "restore [options] <snapshot> <data-dir>",
      description: "Make a data directory from a snapshot",
      load: async () => (await import("./store/cli/restore.ts")).restoreCommand,
    },
    {
      usage: "cluster [options] <action> [id]",
      description: "Show the members of a running cluster, and decommission or evict one",
      load: async () => (await import("./store/cli/cluster.ts")).clusterCommand,
    },
    {
      usage: "cluster-snapshot [options] <action> [snapshot]",
      description: "Take, verify and restore consistent snapshots of a running cluster",
      load: async () => (await import("./store/cli/cluster-snapshot.ts")).clusterSnapshotCommand,
    },
  ],
};
