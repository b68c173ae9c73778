/** `lightcone inspect`: shows what is in a node's transaction log, as counts or record by record. Changes nothing. */
import { Command } from "commander";
import { setImmediate } from "node:timers/promises";
import type { RecordView } from "../../../shared/contract/storage.ts";
import { messageOf, truncated } from "../../../shared/text/phrases.ts";
import { rowLettersMax } from "../../storage/log/inspect.ts";
import { refusing } from "../refuse.ts";
import { isInRange, isWanted, type LogFilter } from "./log-summary.ts";
import { openLog } from "./open-log.ts";
import { hasSetAside, isSetAsideFolder, setAsideSources } from "./set-aside.ts";
import { openWithSnapshots, type ReportUnreadable } from "./set-aside-source.ts";
import { type Source, sourceOfLog, stride, summaryOf } from "./source.ts";
import { Output } from "../../terminal/output.ts";
import { tell } from "../../terminal/print.ts";
import { type Inspected, summaryLines } from "./summary-lines.ts";
import { liesInSetAside, targetAt, TargetError } from "./target.ts";
import { wholeNumber } from "../typed-values.ts";

interface InspectFlags extends LogFilter {
  readonly limit?: number;
  readonly json?: boolean;
  readonly records?: boolean;
  readonly setAside?: boolean;
}

export function inspectCommand(): Command {
  return new Command("inspect")
    .argument("<log>", "a data directory, its log, one segment, or node.db")
    .option("--set-aside", "read all data that was set aside, oldest first")
    .option("--module <name>", "only this module")
    .option("--table <name>", "only this table")
    .option("--key <key>", "only this key")
    .option("--from <position>", "only from this transaction on", wholeNumber(1))
    .option("--to <position>", "only up to this transaction", wholeNumber(1))
    .option("--limit <count>", "the maximum number of records to print", wholeNumber(1))
    .option("--records", "print the records themselves, in the order of the log")
    .option("--json", "print JSON: one object, or with --records one per line")
    .addHelpText("after", helpText)
    .action(
      refusing((path: string, flags: InspectFlags) =>
        flags.setAside || isSetAsideFolder(path) ? inspectSetAside(path, flags) : inspectOne(path, flags),
      ),
    );
}

const helpText = `
A record is one change of one row. Transactions are numbered from 1; each record has the number of its transaction.
Long rows are truncated, except with --json. Set-aside data includes the rows that only its snapshots hold.
Damage is shown at its position; lightcone validate explains it, and exits with 1 if there is any.`;

async function inspectOne(path: string, flags: InspectFlags): Promise<void> {
  const target = targetAt(path);
  const source = liesInSetAside(path)
    ? await openWithSnapshots(target, reporter(new Set()))
    : sourceOfLog(await openLog(target));
  const output = new Output();
  try {
    if (flags.records) {
      if ((await printRecords(source, flags, output, 0)) === 0) tell(noRecord);
      return;
    }
    const summary = await summaryOf(source, flags);
    if (flags.json) return await output.json(summary);
    for (const line of summaryLines(summary)) await output.line(line);
    if (hasSetAside(target, source.log?.database))
      await output.line("Some data was set aside here. Add --set-aside to read it.");
  } finally {
    source.close();
  }
}

async function inspectSetAside(path: string, flags: InspectFlags): Promise<void> {
  const output = new Output();
  const items: Inspected[] = [];
  const unreadable = new Set<string>();
  let [read, printed] = [0, 0];
  for await (const source of setAsideSources(path, reporter(unreadable))) {
    read += 1;
    if (flags.records) printed = await printRecords(source, flags, output, printed);
    else items.push(await summaryOf(source, flags));
    if (printed === flags.limit || !output.isOpen) break;
  }
  if (read === 0 && unreadable.size > 0) throw new TargetError(`No set-aside data in ${path} can be read.`);
  if (read === 0)
    tell(
      `No log or snapshot is set aside in ${path}. To read the current log, name the data directory without --set-aside.`,
    );
  else if (flags.records && printed === 0) tell(noRecord);
  if (flags.records) return;
  if (flags.json) return output.json({ path, items });
  for (const line of items.flatMap((item) => ["", ...summaryLines(item)]).slice(1)) await output.line(line);
}

const noRecord = "There is no such record.";

/** Names each unreadable part once on stderr, and adds it to `told`. */
const reporter =
  (told: Set<string>): ReportUnreadable =>
  (name, error) => {
    if (!told.has(name)) tell(`Cannot read ${name}: ${messageOf(error)}`);
    told.add(name);
  };

/** Returns the number of records printed so far, including those `before` this source. */
async function printRecords(
  source: Source,
  flags: InspectFlags,
  output: Output,
  before: number,
): Promise<number> {
  let read = 0;
  let printed = before;
  for (const record of source.records()) {
    if (++read % stride === 0) await setImmediate();
    if (!isInRange(record, flags) || !isWanted(record, flags)) continue;
    if (flags.json) await output.json(record);
    else await output.line(recordLine({ ...record, row: truncated(record.row, rowLettersMax) }));
    if (++printed === flags.limit || !output.isOpen) break;
  }
  return printed;
}

function recordLine(record: RecordView): string {
  const { file, offset, position, type, module, table, key, row, origin, problem } = record;
  const place = `${String(position).padStart(8)}  ${file}:${offset}`;
  if (problem !== null) return `${place}  ${type}, ${record.bytes} bytes: ${problem}`;
  if (module === "") return `${place}  ${type}${row === "" ? "" : ` ${row}`}`;
  const from = origin === null ? "" : `  (by ${origin}, entry ${record.index}, term ${record.term})`;
  return `${place}  ${type} ${module}.${table} ${JSON.stringify(key)}${row === "" ? "" : ` = ${row}`}${from}`;
}
