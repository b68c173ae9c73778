/** The flags of `lightcone node` that only the store has. ./options checks their values. */
import { Command, Option } from "commander";
import { append, appendListed } from "../../../worker/options.ts";

export const storeFlags = (): readonly Option[] =>
  new Command()
    .option(
      "--seed-node <host:port>",
      "a node to join through, for which an empty node waits; repeat it or separate by commas",
      appendListed,
      [],
    )
    .option("--existing-cluster", "on an empty disk, always take a new actor name, even without seeds")
    .addOption(new Option("--new-cluster", "the lab has just created all data directories").hideHelp())
    .option("--zone <name>", "this node's availability zone; the replicas of a key are spread over the zones")
    .option("--gossip [boolean]", "probe and gossip with other nodes; false runs alone", "true")
    .option("--preset <preset>", "timing of membership: lab, lan or classroom", "lan")
    .option(
      "--membership <json>",
      'override individual values of the preset, e.g. {"probeInterval": "100ms"}',
    )
    .option("--n <count>", "replicas of a key", "3")
    .option("--r <count>", "read quorum: responses that a read waits for", "2")
    .option("--w <count>", "write quorum: acknowledgements that a write waits for", "2")
    .option(
      "--replication <json>",
      'settings of replication, e.g. {"sloppy": true, "conflicts": {"cart:": "set"}}',
    )
    .option("--auto-cleanup", "drop the keys that this node no longer owns, once all their owners have them")
    .option(
      "--cluster-file <yaml>",
      "factor, consistency and conflict resolution in one file; flags take precedence",
    )
    .option(
      "--merge <name=file>",
      "a merge function for the strategy custom:<name> (see lightcone merge-check); repeat it for more",
      append,
      [],
    )
    .option(
      "--module <file>",
      "a module of your own, with tables and reducers; repeat it for more",
      append,
      [],
    )
    .option("--allow-stale-reads", "accept r + w of n or less: reads may then miss writes", false)
    .option("--virtual-nodes <count>", "number of virtual nodes per node", "150").options;
