/** `lightcone import`: makes sessions of sketches and exported pages, and of the logs and traces of other programs. */
import { join, resolve } from "node:path";
import { Command, Option } from "commander";
import type { SessionInfo } from "../../shared/contract/state.ts";
import type { LogSyntax } from "../../shared/contract/transfer.ts";
import { scratchDir } from "../files/scratch.ts";
import { defaultDataDir } from "../lab/data-dir.ts";
import { SessionFile } from "../lab/session-file.ts";
import { Sessions } from "../lab/sessions.ts";
import { makeDirectory } from "../storage/make-directory.ts";
import { print, printJson, tell } from "../terminal/print.ts";
import { asSessionFiles, readImport } from "../transfer/import.ts";
import { typedPath } from "./typed-words.ts";
import { assertFree, Work } from "./work.ts";

interface ImportFlags extends LogSyntax {
  readonly dataDir: string;
  readonly output?: string;
  readonly force?: boolean;
  readonly json?: boolean;
}

const help = String.raw`
A sketch ends with .sketch. The content of any other file tells its format.
Texts may be packed with gzip. Several logs are parts of one run, for example one for each process.

Examples:
  lightcone import crossing-messages.sketch
  lightcone import client-Log.txt server-Log.txt
  lightcone import app.log --pattern '^(?<host>\S+) (?<clock>{.*?}) (?<event>.*)'
  lightcone import spans.json --output checkout.lightcone`;

export function importCommand(version: string): Command {
  return new Command("import")
    .description(
      "Make sessions of sketches, exported pages, ShiViz and GoVector logs, JSON Lines or OpenTelemetry JSON",
    )
    .argument("<files...>", "the files; session files are copied", (text, before?: string[]) => [
      ...(before ?? []),
      typedPath(text),
    ])
    .option("--pattern <regex>", "finds the events of a log, with the groups host, clock and event")
    .option("--delimiter <regex>", "finds the lines between executions; its group trace names them")
    .option("--data-dir <dir>", "the data directory of the lab that gets the sessions", defaultDataDir())
    .addOption(
      new Option("--output <file>", "write a session file instead; several are numbered").conflicts(
        "dataDir",
      ),
    )
    .option("--force", "replace the file")
    .option("--json", "print one JSON object for each session")
    .addHelpText("after", help)
    .action((paths: string[], flags: ImportFlags) =>
      Work.run((work) => run(paths, flags, version, work), flags.json),
    );
}

async function run(paths: readonly string[], flags: ImportFlags, version: string, work: Work): Promise<void> {
  const { output, force = false } = flags;
  const found = await readImport({ ...flags, paths, version, report: work.report });
  const outputs = output === undefined ? null : numbered(output, found.length);
  for (const each of outputs ?? []) assertFree(each, force, paths);
  await work.inFolder(scratchDir(), async (folder) => {
    for (const [index, path] of (await asSessionFiles(found, folder, work.report)).entries()) {
      const session =
        outputs === null ? intoLab(path, flags.dataDir, version) : await copy(path, outputs[index]!, work);
      work.clear();
      if (session.note !== undefined) tell(session.note);
      if (flags.json) printJson(session);
      else
        print(
          `${session.name}: ${session.events} ${session.events === 1 ? "event" : "events"}, in ${session.path}`,
        );
    }
  });
}

/** run.lightcone alone, or run-1.lightcone, run-2.lightcone and so on. */
const numbered = (path: string, count: number) =>
  count === 1
    ? [path]
    : Array.from({ length: count }, (_, index) => path.replace(/(\.lightcone)?$/, `-${index + 1}$1`));

function intoLab(path: string, dataDir: string, version: string): SessionInfo {
  const dir = join(dataDir, "sessions");
  makeDirectory(dir);
  const sessions = new Sessions(dir, version);
  try {
    return sessions.import(resolve(path));
  } finally {
    sessions.close();
  }
}

async function copy(path: string, output: string, work: Work): Promise<SessionInfo> {
  const session = SessionFile.open(path, true);
  try {
    await work.writeFile(output, (unfinished) => session.copyTo(unfinished, session.meta));
    return { ...session.info(), path: output };
  } finally {
    session.close();
  }
}
