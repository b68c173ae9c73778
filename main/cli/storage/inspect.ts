/** `lightcone inspect`: shows what is in a node's transaction log, as counts or record by record. Changes nothing. */
import { Command } from "commander";
import { setImmediate } from "node:timers/promises";
import type { RecordView } from "../../../shared/contract/storage.ts";
import { refusing } from "../refuse.ts";
import { isInRange, isWanted, LogCounter, type LogFilter } from "./log-summary.ts";
import { openLog, type ReadableLog } from "./open-log.ts";
import { Output } from "../../terminal/output.ts";
import { tell } from "../../terminal/print.ts";
import { type Inspected, summaryLines } from "./summary-lines.ts";
import { targetAt } from "./target.ts";
import { wholeNumber } from "../typed-values.ts";

interface InspectFlags extends LogFilter {
  readonly limit?: number;
  readonly json?: boolean;
  readonly records?: boolean;
}

export function inspectCommand(): Command {
  return new Command("inspect")
    .argument("<log>", "a data directory, its log, one segment, or node.db")
    .option("--module <name>", "only this module")
    .option("--table <name>", "only this table")
    .option("--key <key>", "only this key")
    .option("--from <position>", "only from this transaction on", wholeNumber(1))
    .option("--to <position>", "only up to this transaction", wholeNumber(1))
    .option("--limit <count>", "stop after so many records", wholeNumber(1))
    .option("--records", "print the records themselves, in the order of the log")
    .option("--json", "print JSON: one object, or with --records one a line")
    .addHelpText("after", helpText)
    .action(
      refusing(async (path: string, flags: InspectFlags) => {
        const log = await openLog(targetAt(path));
        try {
          await (flags.records ? printRecords(log, flags) : printSummary(log, flags));
        } finally {
          log.close();
        }
      }),
    );
}

const helpText = `
A record is one change of one row. Transactions are numbered from 1; all records of one have its number.
Damage is shown where it lies; lightcone validate says what it means and ends with 1 when there is any.`;

/** Number of transactions read between two turns of the event loop. */
const stride = 10_000;

async function printSummary({ path, owner, scan }: ReadableLog, flags: InspectFlags): Promise<void> {
  const counter = new LogCounter();
  const output = new Output();
  let read = 0;
  for (const committed of scan.sound()) {
    counter.add(committed, flags);
    if (++read % stride === 0) await setImmediate();
  }
  const { segments, damage } = scan;
  const { node = null, cluster = null } = owner ?? {};
  const inspected: Inspected = { path, node, cluster, ...counter.summary, segments, damage };
  if (flags.json) await output.json(inspected);
  else for (const line of summaryLines(inspected)) await output.line(line);
}

async function printRecords(log: ReadableLog, flags: InspectFlags): Promise<void> {
  const { limit = Number.POSITIVE_INFINITY } = flags;
  const output = new Output();
  let read = 0;
  let printed = 0;
  for (const record of log.records()) {
    if (++read % stride === 0) await setImmediate();
    if (!isInRange(record, flags) || !isWanted(record, flags)) continue;
    if (printed >= limit || !output.isOpen) return;
    if (flags.json) await output.json(record);
    else await output.line(recordLine(record));
    printed += 1;
  }
  if (printed === 0) tell("There is no such record.");
}

function recordLine(record: RecordView): string {
  const { file, offset, position, type, module, table, key, row, origin, problem } = record;
  const place = `${String(position).padStart(8)}  ${file}:${offset}`;
  if (problem !== null) return `${place}  ${type}, ${record.bytes} bytes: ${problem}`;
  if (module === "") return `${place}  ${type}${row === "" ? "" : ` ${row}`}`;
  const from = origin === null ? "" : `  (by ${origin}, entry ${record.index}, term ${record.term})`;
  return `${place}  ${type} ${module}.${table} ${JSON.stringify(key)}${row === "" ? "" : ` = ${row}`}${from}`;
}
