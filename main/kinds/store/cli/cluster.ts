/** `lightcone cluster`: shows the members of a running cluster, takes them out, and cleans them up. */
import { Argument, Command } from "commander";
import { addCredentialFlags, type CredentialFlags, readCredentials } from "../../../http/credentials.ts";
import { NodeClient } from "../../../http/node-client.ts";
import { print, printJson } from "../../../terminal/print.ts";
import { formatAddress } from "../../../worker/peers/address.ts";
import { valueOfVariable } from "../../../worker/variables.ts";
import { refuse } from "../../../cli/refuse.ts";
import { timeLimit } from "../../../cli/typed-values.ts";
import { Failure, Progress, type Report } from "./cluster/asking.ts";
import { decommission, evict, rejoin } from "./cluster/changes.ts";
import { cleanup } from "./cluster/cleanup.ts";
import { status } from "./cluster/status.ts";

const actions = ["status", "decommission", "rejoin", "evict", "cleanup"] as const;
type Action = (typeof actions)[number];

interface Flags extends CredentialFlags {
  readonly url?: string;
  readonly wait?: number;
  readonly force?: boolean;
  readonly json?: boolean;
}

const usualHost = "localhost";
const usualPort = 8081;
const usualWaitMs = { status: 0, others: Infinity };

const waitText = (ms: number): string => (ms === Infinity ? "no limit" : `${ms / 1_000}s`);

export function clusterCommand(): Command {
  const command = new Command("cluster")
    .addArgument(new Argument("<action>", "what to do").choices(actions))
    .argument(
      "[id]",
      "for evict: the node that is gone; for cleanup: the only node to clean up; for decommission and rejoin: the node that --url must lead to",
    )
    .option(
      "--url <address>",
      `the node to ask (default: ${formatAddress(usualHost, usualPort)}, or the node of the LIGHTCONE_ variables)`,
    )
    .option(
      "--wait <duration>",
      `how long to wait for a healthy cluster (status), or for the action to finish (default: ${waitText(usualWaitMs.status)} for status, else ${waitText(usualWaitMs.others)})`,
      timeLimit(0),
    )
    .option("--force", "decommission although fewer than N nodes remain, or evict a node that is not dead")
    .option("--json", "print the result as JSON");
  return addCredentialFlags(command)
    .addHelpText("after", helpText)
    .action(async (action: Action, id: string | undefined, flags: Flags) => {
      const mistake = mistakeIn(action, id, flags);
      if (mistake !== null) command.error(`error: ${mistake}`);
      const progress = new Progress(flags.wait ?? usualWaitMs[action === "status" ? action : "others"]);
      try {
        const report = await carryOut(action, id, flags, progress).finally(() => progress.end());
        if (flags.json) printJson(report.result);
        else print(...report.lines);
        process.exitCode = report.isGood ? 0 : 1;
      } catch (error) {
        const code = refuse(error, flags.json);
        process.exitCode = error instanceof Failure ? 1 : code;
      }
    });
}

const helpText = `
status        lists the members, and reports any health problems.
decommission  lets the node at --url hand over its keys. It then stays out of the cluster, also after a restart.
rejoin        lets a decommissioned node join again.
evict         removes a node that will not come back. The other nodes re-replicate its keys.
cleanup       lets each member drop the keys that it no longer owns, once all their owners have them.

Each action waits until it has finished, and is safe to repeat. Ctrl+C stops only the waiting.
Exit codes: 0 healthy or done, 1 not healthy, not possible now, failed or not done in time,
2 the node cannot be reached, or refuses the token.`;

function mistakeIn(action: Action, id: string | undefined, { force }: Flags): string | null {
  if (action === "evict" && id === undefined) return "evict needs the id of a node";
  if (action === "status" && id !== undefined) return "status takes no id: name the node to ask with --url";
  return force && action !== "decommission" && action !== "evict"
    ? "--force is only for decommission and evict"
    : null;
}

async function carryOut(
  action: Action,
  id: string | undefined,
  flags: Flags,
  progress: Progress,
): Promise<Report> {
  const client = clientOf(flags);
  const isForced = flags.force === true;
  switch (action) {
    case "status":
      return status(client, progress);
    case "decommission":
      return decommission(client, id, isForced, progress);
    case "rejoin":
      return rejoin(client, id, progress);
    case "cleanup":
      return cleanup(client, id, progress);
    case "evict":
      return evict(client, id!, isForced, progress);
  }
}

const own = (flag: string) => valueOfVariable(flag, process.env);

/** Without --url, the variables that configure the node in the same container say how to call it. */
function clientOf(flags: Flags): NodeClient {
  if (flags.url !== undefined) return new NodeClient(flags.url, readCredentials(flags));
  const host = own("--host")?.replace(/^(0\.0\.0\.0|::)$/, "localhost") ?? usualHost;
  const address = formatAddress(host, Number(own("--port") ?? usualPort));
  if (own("--tls-cert") === undefined) return new NodeClient(address, readCredentials(flags));
  return new NodeClient(`https://${address}`, readCredentials({ tlsCa: own("--tls-ca"), ...flags }));
}
