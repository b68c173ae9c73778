/** `lightcone import`: makes sessions of sketches and exported pages, and of the logs and traces of other programs. */
import { join, resolve } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { Command, Option } from "commander";
import { tooLarge } from "../../../shared/formats/import/room.ts";
import type { SessionInfo } from "../../../shared/contract/state.ts";
import type { LogSyntax } from "../../../shared/contract/transfer.ts";
import { plural } from "../../../shared/text/phrases.ts";
import { scratchDir } from "../../files/scratch.ts";
import { defaultDataDir } from "../../lab/data-dir.ts";
import type { CheckedSession } from "../../sessions/check.ts";
import { SessionFile } from "../../sessions/file.ts";
import { Sessions } from "../../sessions/sessions.ts";
import { Transfer, type TransferJob } from "../../lab/transfer.ts";
import { makeDirectory } from "../../storage/make-directory.ts";
import { print, printJson, tell } from "../../terminal/print.ts";
import { isSessionFile } from "../../transfer/import.ts";
import { typedPath } from "../arguments.ts";
import { assertFree, Work } from "./work.ts";
import { programsDir } from "../places.ts";

interface ImportFlags extends LogSyntax {
  readonly dataDir: string;
  readonly output?: string;
  readonly force?: boolean;
  readonly json?: boolean;
}

/** A session file. Those of the user are not checked yet. */
interface Found {
  readonly path: string;
  readonly checked: CheckedSession | null;
}

const reportEveryMs = 100;

const help = String.raw`
It reads:
  traces      OpenTelemetry (OTLP as JSON or protobuf, console exporters, the Collector's debug exporter),
              Jaeger, Zipkin
  logs        with vector clocks, as ShiViz reads and GoVector writes them
  plain logs  text, logfmt or JSON with times and request ids; their order is inferred, and marked as a guess
  JSON Lines  with "node" and "name", and messages or vector clocks
  its own     sketches, exported pages and session files

A sketch ends with .sketch. The format of any other file is detected from its content.
Text and protobuf files may be compressed with gzip or Zstandard.
Several traces or logs are parts of one run, for example one for each process.
If an input does not fit into memory, only its beginning is imported, and the exit code is 1.`;

export function importCommand(version: string): Command {
  return new Command("import")
    .argument(
      "<files...>",
      "the files to import; recordings (.lightcone) are copied",
      (text, before?: string[]) => [...(before ?? []), typedPath(text)],
    )
    .option(
      "--pattern <regex>",
      "matches the events of a log, with the named groups host, event, and clock or timestamp and request",
    )
    .option(
      "--delimiter <regex>",
      "matches the lines between executions; its named group trace names each execution",
    )
    .option("--data-dir <dir>", "the data directory of the lab that gets the recordings", defaultDataDir())
    .addOption(
      new Option("--output <file>", "write a recording file instead; several are numbered").conflicts(
        "dataDir",
      ),
    )
    .option("--force", "replace the file")
    .option("--json", "print one JSON object for each recording")
    .addHelpText("after", help)
    .action((paths: string[], flags: ImportFlags) =>
      Work.run((work) => run(paths, flags, version, work), flags.json),
    );
}

async function run(paths: readonly string[], flags: ImportFlags, version: string, work: Work): Promise<void> {
  const { output, force = false } = flags;
  await work.inFolder(scratchDir(), async (folder) => {
    const { sessions = [], others = [] } = Object.groupBy(paths, (path) =>
      isSessionFile(path) ? "sessions" : "others",
    );
    const job = { ...flags, kind: "import", paths: others, folder, version } as const;
    const made = others.length === 0 ? [] : await inOwnProcess(job, work);
    const found: Found[] = [
      ...sessions.map((path) => ({ path, checked: null })),
      ...made.map((checked) => ({ path: checked.path, checked })),
    ];
    const outputs = output === undefined ? null : numbered(output, found.length);
    for (const each of outputs ?? []) assertFree(each, force, paths);
    for (const [index, each] of found.entries()) {
      const session = await (outputs === null
        ? intoLab(each, flags.dataDir, version)
        : copy(each, outputs[index]!, work));
      work.clear();
      if (session.note !== undefined) tell(session.note);
      if (each.checked !== null && session.note?.includes(tooLarge) === true) process.exitCode = 1;
      if (flags.json) printJson(session);
      else print(`${session.name}: ${plural(session.events, "event")}, in ${session.path}`);
    }
  });
}

/** No code can catch the end of the memory. It ends only the other process, so this one can report it. */
async function inOwnProcess(job: TransferJob, work: Work): Promise<readonly CheckedSession[]> {
  const transfer = new Transfer();
  const running = transfer.run(join(programsDir, "transfer-worker.js"), job);
  try {
    for (;;) {
      const result = await Promise.race([running, wait(reportEveryMs, null, { ref: false })]);
      if (result !== null) return result.sessions;
      await work.report(transfer.progress);
    }
  } finally {
    await Promise.allSettled([transfer.end(), running]);
  }
}

/** run.lightcone alone, or run-1.lightcone, run-2.lightcone and so on. */
const numbered = (path: string, count: number) =>
  count === 1
    ? [path]
    : Array.from({ length: count }, (_, index) => path.replace(/(\.lightcone)?$/, `-${index + 1}$1`));

async function intoLab({ path, checked }: Found, dataDir: string, version: string): Promise<SessionInfo> {
  const dir = join(dataDir, "sessions");
  makeDirectory(dir);
  const sessions = new Sessions(dir, version);
  try {
    return await sessions.importAsync(resolve(path), async () => checked);
  } finally {
    sessions.close();
  }
}

async function copy({ path, checked }: Found, output: string, work: Work): Promise<SessionInfo> {
  const session = SessionFile.open(path, checked === null);
  if (checked !== null) session.isChecksumValid = checked.isChecksumValid;
  try {
    await work.writeFile(output, (unfinished) => session.copyTo(unfinished, session.meta));
    return { ...session.info(), path: output };
  } finally {
    session.close();
  }
}
