/**
 * Checks a node's database: SQLite's own check of pages and indexes, and the owner. The log and the snapshots inside
 * have their own checksums and are checked by other modules.
 */
import { statSync } from "node:fs";
import { asNodeId } from "../../../shared/ids.ts";
import { asSentence, plural } from "../../../shared/text/phrases.ts";
import { CopyError } from "../../storage/copy-error.ts";
import type { LogOwner } from "../../storage/log/transaction-log.ts";
import { checkFormat } from "../../storage/node-database.ts";
import { NodeMeta } from "../../storage/node-meta.ts";
import { NodeStoreError } from "../../storage/node-store-error.ts";
import { headerDamage } from "../../storage/pages/database-pages.ts";
import { openQuietly, type QuietDatabase } from "../../storage/quiet-database.ts";
import { fileReport, type FileReport, type Finding, unreadable, wholeFile } from "./report.ts";

export interface CheckedDatabase {
  readonly report: FileReport;
  readonly owner: LogOwner | null;
  /** For further checks; null when the database cannot be read at all. The caller closes it. */
  readonly opened: QuietDatabase | null;
}

/** Number of problems that are printed in full. */
const problemsMax = 20;

const meaning = "The data in the damaged pages cannot be trusted; other parts may be intact.";
const advice =
  "If other nodes have the data, start the node with one of them as --seed-node: it sets the file aside and resyncs. Otherwise, start it with --recovery=salvage to keep what can still be read, or restore a snapshot with lightcone restore.";

const failed = (report: FileReport): CheckedDatabase => ({ report, owner: null, opened: null });

export function checkDatabase(path: string, file: string, inUse: boolean): CheckedDatabase {
  const about = { file, what: "database", bytes: statSync(path).size } as const;
  const finding = (message: string): Finding => ({
    kind: "database",
    file,
    ...wholeFile,
    message,
    meaning,
    advice,
  });
  let opened: QuietDatabase | null = null;
  const header = inUse ? null : headerDamage(path);
  if (header !== null) return failed(fileReport(about, "", [finding(asSentence(header))]));
  try {
    opened = openQuietly(path, inUse);
    checkFormat(opened.database);
    const owner = ownerIn(opened);
    const damage = problemsIn(opened).map(finding);
    return { report: fileReport(about, contentsOf(opened), damage), owner, opened };
  } catch (error) {
    const { code = "", message } = error as NodeJS.ErrnoException;
    opened?.close();
    if (code.startsWith("SQLITE_CORRUPT") || code === "SQLITE_NOTADB")
      return failed(fileReport(about, "", [finding(`SQLite cannot read it: ${message}.`)]));
    const isSentence = error instanceof NodeStoreError || error instanceof CopyError;
    const why = isSentence ? message : `it cannot be read (${code || String(error)})`;
    return failed(unreadable(about, why));
  }
}

/** Throws what SQLite throws. */
export function ownerIn({ database }: QuietDatabase): LogOwner | null {
  const meta = new NodeMeta(database);
  const [node, cluster] = [meta.get("node"), meta.get("cluster")];
  return node === undefined || cluster === undefined ? null : { node: asNodeId(node), cluster };
}

function problemsIn({ database }: QuietDatabase): string[] {
  const rows = database.pragma(`integrity_check(${problemsMax})`) as { integrity_check: string }[];
  const problems = rows.flatMap(({ integrity_check: text }) => text.split("\n"));
  return problems.filter((text) => text !== "ok").map((text) => `SQLite: ${text}.`);
}

function contentsOf({ database }: QuietDatabase): string {
  const commits = database.prepare<[], number>("SELECT count(*) FROM trace").pluck().get()!;
  return `trace of ${plural(commits, "commit")}`;
}
