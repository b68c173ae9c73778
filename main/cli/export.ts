/** `lightcone export`: a recorded session as a web page, as a scenario, or in the format of another tool. */
import { basename, resolve } from "node:path";
import { Command, InvalidArgumentError, Option } from "commander";
import { LabError } from "../../shared/contract/errors.ts";
import {
  type ExportFormatName,
  exportFormatNames,
  type SessionPart,
} from "../../shared/contract/transfer.ts";
import { formats } from "../../shared/export/formats.ts";
import { parseDuration } from "../../shared/text/duration.ts";
import { SessionFile } from "../lab/session-file.ts";
import { Output } from "../terminal/output.ts";
import { tell } from "../terminal/print.ts";
import { exportTo, piecesOf } from "../transfer/export.ts";
import { builtRenderer } from "../transfer/viewer.ts";
import { sessionPath } from "./session-path.ts";
import { assertFree, Work } from "./work.ts";

interface ExportFlags extends SessionPart {
  readonly format?: ExportFormatName;
  readonly output?: string;
  readonly force?: boolean;
}

const about = exportFormatNames
  .map((name) => `  ${name.padEnd(9)} .${formats[name].extension.padEnd(11)} ${formats[name].about}`)
  .join("\n");
const examples = `
  lightcone export lesson.lightcone --output lesson.html
  lightcone export lesson.lightcone --format mermaid --key cart:ada --from 12s --to 14s
  lightcone export session.lightcone --output what-i-did.yaml`;

export function exportCommand(): Command {
  return new Command("export")
    .description("Write a recorded session as a web page, as a scenario, or in the format of another tool")
    .argument("<file>", "a session file (.lightcone), or the folder of a run")
    .addOption(
      new Option("--format <name>", "the format; by default the ending of --output tells it").choices(
        exportFormatNames,
      ),
    )
    .option("--output <file>", "write into this file instead of the terminal")
    .option("--force", "replace the file")
    .option("--node <id>", "only this node")
    .option("--key <key>", "only this key")
    .option("--request <id>", "only what was done for this request")
    .option("--from <time>", "begin so long after the first event, for example 12s", moment)
    .option("--to <time>", "end so long after the first event", moment)
    .option(
      "--filter <query>",
      "only what a query of the window's search finds, for example 'kind:put key:user:*'",
    )
    .option("--no-membership", "leave out probes and rumours")
    .addHelpText("after", `\nFormats:\n${about}\n\nExamples:${examples}`)
    .action((file: string, flags: ExportFlags) => Work.run((work) => run(file, flags, work)));
}

function moment(text: string): number {
  const ms = parseDuration(text);
  if (ms === null) throw new InvalidArgumentError("It takes a duration like 250ms, 12s or 2m.");
  return ms;
}

async function run(file: string, flags: ExportFlags, work: Work): Promise<void> {
  const { output, force = false, format = formatOf(output), ...part } = flags;
  if (
    output === undefined &&
    (format === "session" || format === "perfetto" || (format === "html" && process.stdout.isTTY))
  )
    throw new LabError(
      "bad_input",
      `The format ${format} needs a file: add --output NAME.${formats[format].extension}.`,
    );
  const session = SessionFile.open(resolve(sessionPath(file)), true);
  try {
    const notes = session.note === null ? [] : [`${basename(file)}: ${session.note}`];
    const warn = (note: string) => notes.push(note);
    const wish = { format, part, view: {}, rendererDir: builtRenderer, report: work.report, warn };
    if (output === undefined) await printAll(await piecesOf(session, wish), work);
    else {
      assertFree(output, force, [session.path]);
      await work.writeFile(output, (unfinished) => exportTo(unfinished, session, wish));
    }
    work.clear();
    notes.forEach(tell);
  } finally {
    session.close();
  }
}

function formatOf(output = ""): ExportFormatName {
  const format = exportFormatNames.find((name) =>
    output
      .toLowerCase()
      .replace(/\.yml$/, ".yaml")
      .endsWith(`.${formats[name].extension}`),
  );
  if (format === undefined)
    throw new LabError("bad_input", `Choose a format with --format: ${exportFormatNames.join(", ")}.`);
  return format;
}

async function printAll(pieces: Iterable<string | Uint8Array>, work: Work): Promise<void> {
  work.clear();
  const output = new Output();
  let rest = "";
  for (const piece of pieces) {
    if (!output.isOpen) return;
    const lines = (rest + String(piece)).split(/\r?\n/);
    rest = lines.pop()!;
    for (const line of lines) await output.line(line);
  }
}
