/** What the files of a stopped node hold, read without the product's code, and what the outline says of its restart. */
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import Database from "better-sqlite3";
import { explainRow } from "../../../shared/explain/causes/rows.ts";
import { type Explanation, Inquiry } from "../../../shared/explain/explanation.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { Causality } from "../../../shared/trace/order/causality.ts";
import { outlineOf } from "../../../shared/trace/outline/outline.ts";
import type { RunningLab } from "./running-lab.ts";

interface NodeFiles {
  readonly log: { readonly transactions: number; readonly first: number; readonly last: number };
  readonly clock: Readonly<Record<string, number>>;
}

/** For a node whose log and clock are in node.db. It reads a copy, so the next start finds the files as they were. */
export function readNodeFiles(dataDir: string): NodeFiles {
  const copy = mkdtempSync(join(tmpdir(), "lightcone-files-"));
  cpSync(dataDir, copy, { recursive: true });
  const database = new Database(join(copy, "node.db"));
  try {
    const query =
      "SELECT count(*) AS transactions, min(position) AS first, max(position) AS last FROM transaction_log";
    const texts = database.prepare("SELECT counters FROM clock").pluck().all() as string[];
    const note = join(copy, "node.db-clock");
    if (existsSync(note)) texts.push(readFileSync(note, "utf8").split("\n")[0]!);
    const clock: Record<string, number> = {};
    for (const [node, counter] of texts.flatMap((text) =>
      Object.entries(JSON.parse(text) as Record<string, number>),
    ))
      if (node !== "$crc32") clock[node] = Math.max(counter, clock[node] ?? 0);
    return { log: database.prepare(query).get() as NodeFiles["log"], clock };
  } finally {
    database.close();
    rmSync(copy, { recursive: true });
  }
}

/** The explanation of the latest row with this title. */
export async function accountOf(lab: RunningLab, title: string): Promise<Explanation> {
  const eventLog = EventLog.of(await lab.recorded());
  const row = outlineOf(eventLog).rows.findLast((each) => each.title === title)!;
  return explainRow(new Inquiry(eventLog, new Causality(eventLog)), row)!;
}
