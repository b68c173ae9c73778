/**
 * `lightcone tidy`: deletes the data of earlier clusters and recordings, to free disk space.
 *
 * It lists what would be deleted, and asks first. While a lab runs on the data directory, that lab does the deleting,
 * because only it knows what is in use. Otherwise the command locks the directory as a lab does.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { Command } from "commander";
import { badInput } from "../../../shared/contract/errors.ts";
import type { ClusterInfo, SessionInfo } from "../../../shared/contract/state.ts";
import { bytesOf, planTidying, type TidyPlan } from "../../../shared/contract/tidy.ts";
import { parseDuration } from "../../../shared/text/parse-duration.ts";
import { plural } from "../../../shared/text/phrases.ts";
import { bytesText, parseBytes } from "../../../shared/text/size.ts";
import { connect } from "../../client/main.ts";
import { DataDir, defaultDataDir } from "../../lab/data-dir.ts";
import { Sessions } from "../../sessions/sessions.ts";
import { askYesOrNo } from "../../terminal/ask.ts";
import { print, printJson, tell } from "../../terminal/print.ts";
import { announcedLab } from "../../web/running.ts";
import { parsed } from "../typed-values.ts";

interface TidyFlags {
  dataDir: string;
  olderThan: number;
  downTo?: number;
  recordings?: boolean;
  newest?: boolean;
  dryRun?: boolean;
  force?: boolean;
  json?: boolean;
}

/** Shorter units are refused: a user who types 1m for a month would lose nearly everything. */
const longEnough = /^(\s*[\d.]+\s*(h|hrs?|hours?|d|days?|w|weeks?))+\s*$/i;
const age = parsed(
  (text) => (longEnough.test(text) ? parseDuration(text) : null),
  "hours, days or weeks, such as 12h, 30d or 2w",
);
const size = parsed((text) => parseBytes(text, 1000), "a size like 500M or 2G");

export function tidyCommand(): Command {
  return new Command("tidy")
    .option("--data-dir <dir>", "the lab's data directory", defaultDataDir())
    .option("--older-than <age>", "only data that is older than this, such as 12h, 30d or 2w", age, 0)
    .option(
      "--down-to <size>",
      "delete the oldest first, until the rest takes no more than this, such as 500M",
      size,
    )
    .option("--recordings", "delete recordings too")
    .option("--newest", "delete the newest cluster too, unless it runs")
    .option("--dry-run", "only show what would be deleted")
    .option("--force", "do not ask for confirmation")
    .option("--json", "print one JSON object; nothing is asked, and nothing deleted without --force")
    .addHelpText(
      "after",
      `
By default the newest cluster is kept, so that "lightcone lab --resume" can resume it.`,
    )
    .action(tidy);
}

/** What there is, and how it is deleted. */
interface Inventory {
  readonly clusters: readonly ClusterInfo[];
  readonly sessions: readonly SessionInfo[];
  deleteCluster(cluster: string): unknown;
  deleteSession(session: string): unknown;
  close(): void;
}

async function tidy(flags: TidyFlags): Promise<void> {
  const {
    dataDir,
    olderThan: olderThanMs,
    downTo: bytesMax = null,
    recordings = false,
    newest = false,
  } = flags;
  if (!existsSync(join(dataDir, "nodes")))
    throw badInput(`There is nothing to tidy up in ${dataDir}: no lab has run there yet.`);
  const inventory = await openInventory(dataDir);
  try {
    const plan = planTidying(
      inventory.clusters,
      inventory.sessions,
      { olderThanMs, bytesMax, recordings, newest },
      Date.now(),
    );
    const isEmpty = plan.clusters.length + plan.sessions.length === 0;
    if (flags.json !== true) show(dataDir, inventory, plan);
    if (flags.json !== true && isEmpty && !newest && inventory.clusters[0]?.isRunning === false)
      print("The newest cluster and its recordings are kept, unless you add --newest.");
    const isWanted = !isEmpty && flags.dryRun !== true && (flags.force === true || (await isAgreed(flags)));
    if (isWanted) {
      for (const { name } of plan.clusters) await inventory.deleteCluster(name);
      for (const { id } of plan.sessions) await inventory.deleteSession(id);
    }
    if (flags.json === true) printJson({ ...plan, deleted: isWanted });
    else if (isWanted) print(`Deleted: ${bytesText(plan.bytes)}.`);
    else if (!isEmpty) print("Nothing was deleted.");
  } finally {
    inventory.close();
  }
}

async function isAgreed({ json }: TidyFlags): Promise<boolean> {
  if (json === true) return false;
  if (!process.stdin.isTTY || !process.stdout.isTTY) {
    tell("There is no terminal to ask for confirmation: add --force to delete it.");
    return false;
  }
  return askYesOrNo("Delete this? It cannot be undone.", process.stdout);
}

const counted = (count: number, what: string, bytes: number): string =>
  `${plural(count, what)} (${bytesText(bytes)})`;

function show(dataDir: string, { clusters, sessions }: Inventory, plan: TidyPlan): void {
  print(
    `${dataDir} holds ${counted(clusters.length, "cluster", bytesOf(clusters))} and ${counted(sessions.length, "recording", bytesOf(sessions))}.`,
  );
  if (plan.clusters.length + plan.sessions.length === 0) {
    print("There is nothing to delete.");
    return;
  }
  print(
    "To be deleted:",
    ...plan.clusters.map(({ name, startedAt, bytes, nodes }) =>
      lineOf(startedAt, bytes, `data of ${name}, ${plural(nodes.length, "node")}`),
    ),
    ...plan.sessions.map(({ name, createdAt, bytes }) => lineOf(createdAt, bytes, `recording "${name}"`)),
    `Together ${bytesText(plan.bytes)}.`,
  );
}

const lineOf = (at: number, bytes: number, what: string) =>
  `  ${new Date(at).toISOString().slice(0, 16).replace("T", " ")}  ${bytesText(bytes).padStart(7)}  ${what}`;

async function openInventory(dataDir: string): Promise<Inventory> {
  const address = announcedLab(dataDir);
  return address === null ? inventoryOnDisk(dataDir) : inventoryOfLab(address);
}

async function inventoryOfLab(address: string): Promise<Inventory> {
  const lab = await connect({ address });
  try {
    const { clusters } = await lab.call("cluster.list", {});
    const { sessions } = await lab.call("session.list", {});
    return {
      clusters,
      sessions,
      deleteCluster: (cluster) => lab.call("cluster.delete", { cluster }),
      deleteSession: (session) => lab.call("session.delete", { session }),
      close: () => lab.close(),
    };
  } catch (error) {
    lab.close();
    throw error;
  }
}

function inventoryOnDisk(path: string): Inventory {
  const dataDir = new DataDir(path);
  const { clusters } = dataDir;
  const sessions = new Sessions(dataDir.sessions, "");
  return {
    clusters: clusters.list(),
    sessions: sessions.list(),
    deleteCluster: (name) => clusters.delete(name),
    deleteSession: (id) => clusters.deleteSession(id, sessions),
    close() {
      sessions.close();
      dataDir.close();
    },
  };
}
