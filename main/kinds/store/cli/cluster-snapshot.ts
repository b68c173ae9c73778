/** `lightcone cluster-snapshot`: takes, lists, verifies, collects, restores and deletes snapshots of a whole cluster. */
import { existsSync, readdirSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { Argument, Command } from "commander";
import {
  isRestoring,
  type RestoreProgress,
  snapshotIdPattern,
  type SnapshotSummary,
} from "../../../../shared/contract/snapshots.ts";
import { listed } from "../../../../shared/text/listed.ts";
import { bytesText } from "../../../../shared/text/size.ts";
import { addCredentialFlags, type CredentialFlags, readCredentials } from "../../../http/credentials.ts";
import { NodeClient } from "../../../http/node-client.ts";
import { SnapshotClient, type TableFlags } from "../lab/snapshots/client.ts";
import { SnapshotFolder } from "../storage/cluster-snapshots/folder.ts";
import { summaryOf } from "../storage/cluster-snapshots/manifest.ts";
import { isDirectory } from "../../../storage/directory-contents.ts";
import { print, printJson, StatusLine, tell } from "../../../terminal/print.ts";
import { refuse } from "../../../cli/refuse.ts";
import { abortOnInterrupt, onInterrupts } from "../../../worker/interrupts.ts";

const actions = ["take", "list", "verify", "collect", "restore", "delete"] as const;
type Action = (typeof actions)[number];

interface Flags extends CredentialFlags, TableFlags {
  readonly url: string;
  readonly note?: string;
  readonly out?: string;
  readonly json?: boolean;
}

/** The result as JSON, and as lines of text. */
type Report = readonly [result: unknown, ...lines: string[]];

const pollMs = 100;
/** How often a command that takes long says so. */
const reminderMs = 10_000;

const repeated = (value: string, earlier: readonly string[] = []): string[] => [...earlier, value];

export function clusterSnapshotCommand(): Command {
  const snapshots = new Command("cluster-snapshot")
    .addArgument(new Argument("<action>", "what to do").choices(actions))
    .argument("[snapshot]", "an id or an epoch; for verify and restore also a collected folder")
    .option("--url <address>", "any node of the cluster", "localhost:8081")
    .option("--note <text>", "for take: a note that the list shows")
    .option("--out <folder>", "for collect: a new or empty folder")
    .option(
      "--move-tables <from=to>",
      "for restore: put a node's local tables on another node; repeatable",
      repeated,
    )
    .option("--skip-tables <node>", "for restore: leave a node's local tables out; repeatable", repeated)
    .option("--json", "print the result as JSON");
  return addCredentialFlags(snapshots)
    .addHelpText("after", helpText)
    .action(async (action: Action, name: string | undefined, flags: Flags, command: Command) => {
      const mistake = mistakeIn(action, name, flags);
      if (mistake !== null) command.error(`error: ${mistake}`);
      // A collect that fails removes its files, so an interrupt makes it fail.
      const interrupt = action === "collect" ? abortOnInterrupt(130) : undefined;
      try {
        const [result, ...lines] = await carryOut(action, name ?? "", flags, interrupt);
        if (flags.json) printJson(result);
        else print(...lines);
      } catch (error) {
        const isInterrupted = interrupt?.aborted === true;
        refuse(isInterrupted ? new Error(interrupted) : error, flags.json);
        process.exitCode = isInterrupted ? 130 : 1;
      }
    });
}

const interrupted =
  "The command was interrupted, and has left no files: run it again to collect the snapshot.";

const helpText = `
A restore gives every key and table its values from the snapshot, and deletes keys that were created since.
It first takes another snapshot, with which you can go back. Ctrl+C cancels it, and it is safe to repeat.`;

function mistakeIn(action: Action, name: string | undefined, flags: Flags): string | null {
  const { note, out, moveTables, skipTables } = flags;
  const needsName = action !== "take" && action !== "list";
  if (needsName !== (name !== undefined))
    return needsName ? `${action} needs the id of a snapshot` : `${action} does not take a snapshot's name`;
  if (note !== undefined && action !== "take") return "--note is only for take";
  if ((moveTables ?? skipTables) !== undefined && action !== "restore")
    return "--move-tables and --skip-tables are only for restore";
  if (action !== "collect") return out === undefined ? null : "--out is only for collect";
  if (out === undefined) return "collect needs --out <folder>";
  const isFree = !existsSync(out) || (isDirectory(out) && readdirSync(out).length === 0);
  return isFree ? null : `${out} is not an empty folder: choose another name`;
}

async function carryOut(
  action: Action,
  name: string,
  flags: Flags,
  interrupt?: AbortSignal,
): Promise<Report> {
  const { url, note, out } = flags;
  const server = new NodeClient(url, readCredentials(flags));
  const client = new SnapshotClient(server, interrupt);
  const folder = /^\d+$/.test(name) || snapshotIdPattern.test(name) ? null : new SnapshotFolder(name);
  // A restore shows its own progress.
  if (folder === null && action !== "restore")
    setInterval(() => tell(`Still waiting for the node at ${server.url}.`), reminderMs).unref();
  switch (action) {
    case "take": {
      const taken = await client.take(note);
      return [taken, `Snapshot ${taken.id} is stored: ${partsText(taken)}.`];
    }
    case "list": {
      const list = await client.list();
      const lines = list.snapshots.flatMap(linesOf);
      if (lines.length === 0)
        lines.push('There are no cluster snapshots. "lightcone cluster-snapshot take" makes one.');
      return [list, ...lines, ...list.unreachable.map((node) => `${node} did not respond.`)];
    }
    case "verify": {
      const manifest = await folder?.verify();
      const sound = manifest === undefined ? await client.verify(name) : summaryOf(manifest.id, manifest);
      return [sound, `Snapshot ${sound.id} is intact: ${partsText(sound)}.`];
    }
    case "collect": {
      const { id } = await client.collect(name, new SnapshotFolder(out!));
      return [{ id, folder: out }, `Snapshot ${id} is collected in ${out}.`];
    }
    case "restore": {
      const ended = await restore(client, folder === null ? name : await client.upload(folder), flags);
      return [ended, ended.message];
    }
    case "delete": {
      const deleted = await client.delete(name);
      const rest = deleted.unreachable.map(
        (node) => `${node} did not respond: delete again when it is back.`,
      );
      return [deleted, `Snapshot ${name} is deleted.`, ...rest];
    }
  }
}

async function restore(client: SnapshotClient, id: string, flags: TableFlags): Promise<RestoreProgress> {
  const status = new StatusLine();
  let isCancelled = false;
  onInterrupts(
    ["SIGINT"],
    () => (isCancelled = true),
    () => process.exit(130),
  );
  let progress = await client.beginRestore(id, flags);
  while (isRestoring(progress)) {
    if (status.isTerminal) status.show(progress.message);
    await sleep(pollMs);
    progress = await client.follow(progress, isCancelled);
  }
  status.clear();
  if (progress.phase === "failed") throw new Error(progress.message);
  return progress;
}

function partsText({ nodes, absent, bytes }: SnapshotSummary): string {
  return `${bytesText(bytes)} from ${listed(nodes)}${absent.length === 0 ? "" : `, without ${listed(absent)}`}`;
}

function linesOf(snapshot: SnapshotSummary): string[] {
  const { id, at, note, problem } = snapshot;
  const line =
    at === null ? id : [id, new Date(at).toISOString(), partsText(snapshot), note].join("  ").trimEnd();
  return problem === null ? [line] : [line, `  ${problem}`];
}
