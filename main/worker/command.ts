/** `lightcone node`: runs a node by itself. A person and the lab use the same flags. */
import { Command, Option } from "commander";
import { storageDefaults, storageFlagAbout } from "../../shared/contract/storage.ts";
import { tellNotice } from "../terminal/notices.ts";
import { tell, tellMistake } from "../terminal/print.ts";
import { addFlagsOfKinds, defaultKind, setupOf } from "../kinds/workers.ts";
import { append, appendListed, OptionsError, readSecret, type TypedFlags } from "./options.ts";
import { describeCrash } from "./prepare-process.ts";
import { shutdownDelayOf } from "./stopping.ts";
import { Variables } from "./variables.ts";

export { prepareProcess } from "./prepare-process.ts";

interface Flags extends TypedFlags {
  readonly kind: string;
  readonly secretFile?: string;
}

const usualDelay = (onTerminate: "stay" | "leave"): string => `${shutdownDelayOf({ onTerminate }) / 1_000}s`;

export function nodeCommand(): Command {
  const command = new Command("node")
    .requiredOption("--node-id <id>", "id of this node, e.g. node-1")
    .requiredOption("--data-dir <dir>", "data directory; each node needs its own")
    .option(
      "--kind <kind>",
      "what the node runs: store, register, a shipped algorithm such as paxos, or an algorithm's file",
      defaultKind,
    )
    .option("--port <port>", "port for clients and peers", "8081")
    .option("--host <host>", "address to listen on", "127.0.0.1")
    .option("--advertise <host:port>", "address at which other nodes reach this one (default: host and port)")
    .option(
      "--request-timeout <duration>",
      "how long a request may wait for its replicas, in milliseconds or like 5s",
      "2000",
    )
    .option("--clock-store <kind>", storageFlagAbout.clockStore, "sqlite")
    .option("--clock-wrappers <name>", storageFlagAbout.clockWrappers, appendListed, [])
    .option("--log <kind>", "where the transaction log is kept: sqlite, file or memory", storageDefaults.log)
    .option(
      "--log-dir <dir>",
      "with --log file: where the log is kept (default: where it is, at first in the data directory)",
    )
    .option("--segment-size <size>", storageFlagAbout.segmentSize)
    .option("--log-retention <size>", storageFlagAbout.logRetention)
    .option(
      "--snapshots <kind>",
      "where snapshots are kept: sqlite, file or memory",
      storageDefaults.snapshots,
    )
    .option(
      "--sync <when>",
      "when a commit is flushed to the disk: commit (each), group (several share a flush) or off (a power cut loses writes)",
      storageDefaults.sync,
    )
    .option(
      "--recovery <mode>",
      "how to recover from a damaged log: rebuild (from the other nodes), strict (refuse), truncate or salvage",
      storageDefaults.recovery,
    )
    .option(
      "--disk-fault <json>",
      'for experiments: make the disk fail from the start, e.g. {"kind": "slow", "ms": 20}; repeat it for more',
      append,
      [],
    )
    .option("--cluster <name>", "name of the cluster; nodes of other clusters are refused", "lightcone")
    .option("--secret-file <path>", "file with the cluster's secret (else LIGHTCONE_SECRET)")
    .option("--tokens-file <path>", "file with the access tokens of clients, one per line: NAME RIGHTS TOKEN")
    .option("--tls-cert <file>", "certificate in PEM; the port then speaks only TLS, to clients and peers")
    .option("--tls-key <file>", "private key of that certificate, in PEM")
    .option("--tls-ca <file>", "CAs that sign the certificates of nodes (default: the public CAs)")
    .option("--http-public", "accept HTTP requests from other machines too", false)
    .option(
      "--on-terminate <mode>",
      "what SIGTERM and Ctrl+C do: leave (hand the keys over first) or stay (remain on the ring, for a restart)",
      "leave",
    )
    .option(
      "--shutdown-delay <duration>",
      `how long the node keeps serving while /readyz returns 503, before it stops or leaves (default: ${usualDelay("stay")} with stay, else ${usualDelay("leave")})`,
    )
    .option("--log-format <format>", "log format: text, or json with one object per line", "text")
    .option("--allow-faults", "let a lab that joins block links, pause the node and slow it down", false)
    .option("--no-trace", "keep and stream no events; no lab can join")
    .addOption(new Option("--lose-clock", "delete the clock in a plug-in, for the lab's faults").hideHelp())
    .addOption(new Option("--control-fd <fd>", "file descriptor of the connection to the lab").hideHelp());
  addFlagsOfKinds(command);
  const variables = new Variables(command, process.env);
  return command
    .configureOutput({ outputError: tellMistake })
    .addHelpText(
      "after",
      `
Each flag can be set by the environment variable in its brackets; the command line takes precedence. A switch takes
true or false, and a flag that may be repeated takes one value per line.

Without a secret, a well-known default is used: it protects nothing, and works on this machine only.
A node that listens on another address needs its own secret, and so does a cluster with access tokens.

Every write that the node acknowledges is in its transaction log, which is replayed at startup. A log in memory is not
durable: after a restart, the node resyncs from the other nodes. You can change the kind of log or snapshots between
two starts, and the data is migrated. The disk faults are: fail (the nth write, sync or rename, once or always from
then on), full, slow, and power-cut (unflushed data is lost, and the process ends).`,
    )
    .action(async () => {
      // The node has ended, so nothing that still holds the event loop may keep the process alive.
      process.exit(await run(command, variables));
    });
}

async function run(command: Command, variables: Variables): Promise<number> {
  try {
    for (const sentence of variables.unknown) tellNotice(sentence);
    variables.apply();
    const flags = command.opts<Flags>();
    const given = Object.fromEntries(
      Object.entries(flags).filter(([name]) => command.getOptionValueSource(name) !== "default"),
    );
    const secret = readSecret(flags.secretFile, process.env);
    const setup = await setupOf(flags.kind, { ...flags, diskFaults: flags["diskFault"], secret }, given);
    const { runNode } = await import("./run.ts");
    return await runNode(setup, (message) => variables.named(message));
  } catch (error) {
    const isMistake = error instanceof OptionsError;
    tell(isMistake ? variables.named(error.message) : describeCrash(error));
    return isMistake ? 2 : 1;
  }
}
