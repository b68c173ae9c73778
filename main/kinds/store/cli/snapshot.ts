/** `lightcone snapshot`: takes a snapshot of a node's tables, in its data directory or as a separate file. */
import { existsSync } from "node:fs";
import { Command, Option } from "commander";
import { unappliedWritesOfSoleVoter } from "../../../../shared/kinds/store/strong/unapplied.ts";
import { withUserModules } from "../../../../shared/kinds/store/tables/modules.ts";
import { Schema } from "../../../../shared/node/tables/schema.ts";
import { plural } from "../../../../shared/text/phrases.ts";
import { addCredentialFlags, type CredentialFlags, readCredentials } from "../../../http/credentials.ts";
import { NodeClient } from "../../../http/node-client.ts";
import { loadModules } from "../modules.ts";
import { isDirectoryInUse } from "../../../storage/directory-lock.ts";
import { recover } from "../../../storage/recovery/recover.ts";
import type { SnapshotInfo } from "../../../storage/snapshots/snapshot-store.ts";
import { print } from "../../../terminal/print.ts";
import { typedPaths } from "../../../cli/arguments.ts";
import { snapshotFileWriter, writeRows } from "../../../cli/storage/snapshot-file.ts";
import { sizeText } from "../../../cli/storage/report-lines.ts";
import { openStopped, type StoppedNode } from "./stopped-node.ts";
import { targetAt, TargetError } from "../../../cli/storage/target.ts";
import { databasePath, removeDatabase } from "../../../storage/node-database.ts";

interface SnapshotFlags extends CredentialFlags {
  readonly out?: string;
  readonly force?: boolean;
  readonly url?: string;
  readonly module?: readonly string[];
}

export function snapshotCommand(): Command {
  const command = new Command("snapshot")
    .argument("<data-dir>", "the node's data directory")
    .option("--out <file>", "write it to this file as well, for lightcone restore")
    .option("--force", "write --out although it lacks the last strong writes of a node that was killed")
    .option("--module <file>", "a module that the node runs with; repeat it for more", typedPaths)
    .addOption(
      new Option("--url <address>", "the running node's address, e.g. localhost:8081").conflicts([
        "out",
        "module",
      ]),
    );
  return addCredentialFlags(command)
    .addHelpText("after", helpText)
    .action(async (dataDir: string, flags: SnapshotFlags) => {
      const target = targetAt(dataDir);
      if (target.kind !== "data directory")
        throw new TargetError(`${dataDir} is not a data directory of a node.`);
      if (flags.out !== undefined && existsSync(flags.out)) {
        throw new TargetError(`There is a file ${flags.out} already: choose another name.`);
      }
      const lines =
        flags.url === undefined
          ? snapshotStopped(dataDir, flags, new Schema(withUserModules(loadModules(flags.module))))
          : await ofRunning(new NodeClient(flags.url, readCredentials(flags)));
      print(...lines);
    });
}

const helpText = `
For a stopped node, this replays the log and saves the resulting state as a snapshot. The next start loads the snapshot
and replays only the later transactions. A running node takes snapshots automatically, or on request with --url, and
keeps them in its data directory.`;

/** Returns the lines to print. */
export function snapshotStopped(
  dataDir: string,
  { out, force = false }: SnapshotFlags,
  schema: Schema,
): string[] {
  if (isDirectoryInUse(dataDir)) {
    throw new TargetError(
      `A node is running on ${dataDir}: stop it first, or name its address to have it take the snapshot itself, e.g. --url localhost:8081.`,
    );
  }
  let isUnused = !existsSync(databasePath(dataDir));
  const node = openStopped(dataDir);
  try {
    const recovered = recover({
      source: node.source,
      snapshots: node.snapshots,
      mode: "strict",
      schema,
      now: Date.now,
    });
    isUnused = false;
    const lines = [...recovered.lines, ...taken(node, recovered)];
    recovered.log.close();
    if (out === undefined) return lines;
    const unapplied = unappliedWritesOfSoleVoter(recovered.tables);
    if (unapplied > 0 && !force)
      throw new TargetError(
        `${node.owner.node} was killed before it had applied ${plural(unapplied, "strong write")}, which a restore would lose. Start and stop it, and take the snapshot again. If it cannot start, add --force.`,
      );
    return [...lines, exported(node, recovered, out)];
  } finally {
    node.close();
    // A node.db that was made for a refused log would keep the node of that log out.
    if (isUnused) removeDatabase(databasePath(dataDir));
  }
}

function taken({ owner, snapshots }: StoppedNode, recovered: ReturnType<typeof recover>): string[] {
  const { position, clock, versions, tables } = recovered;
  const there = snapshots.list().find((info) => info.position === position);
  if (there !== undefined) return [`The newest snapshot already covers the whole log: ${describe(there)}.`];
  const head = { position, clock, at: Date.now(), versions, index: tables.index };
  const writer = snapshots.begin(head);
  return [`Snapshot of ${owner.node}: ${describe(writeRows(writer, tables.rowsBeside([])))}.`];
}

const describe = ({ name, rows, bytes, position }: SnapshotInfo) =>
  `${plural(rows, "row")} as of transaction ${position}, ${sizeText(bytes)}, ${name}`;

function exported(
  { owner, snapshots }: StoppedNode,
  { position }: ReturnType<typeof recover>,
  out: string,
): string {
  const snapshot = snapshots.open(position);
  const { clock, at, versions, index } = snapshot.info;
  const writer = snapshotFileWriter(out, owner, { position, clock, at, versions, index });
  const { bytes } = writeRows(writer, snapshot.rows());
  return `Written to ${out}, ${sizeText(bytes)}.`;
}

async function ofRunning(node: NodeClient): Promise<string[]> {
  const { status, body } = await node.request({
    method: "POST",
    path: "/api/v1/snapshot",
    timeoutMs: 60_000,
  });
  const text = body.toString().trim();
  if (status >= 300) throw new TargetError(`The node at ${node.url} refused: ${text}`);
  return [text];
}
