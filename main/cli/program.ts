/**
 * The `lightcone` command with its subcommands. What they have in common is defined here: how paths and choices are
 * parsed, and how a mistake ends.
 */
import { Command } from "commander";
import packageJson from "../../package.json" with { type: "json" };
import { loadSqlite } from "../storage/sqlite-binary.ts";
import { tellMistake, tellError } from "../terminal/print.ts";
import { nodeCommand, prepareProcess } from "../worker/command.ts";
import { callCommand } from "./call.ts";
import { checkCommand } from "./check.ts";
import { checkStoreCommand } from "./check-store.ts";
import { exportCommand } from "./export.ts";
import { huntCommand } from "./hunt.ts";
import { importCommand } from "./import.ts";
import { inspectCommand } from "./inspect.ts";
import { labCommand } from "./lab.ts";
import { eventsCommand, sessionsCommand } from "./sessions.ts";
import { newCommand } from "./new.ts";
import { runCommand } from "./run.ts";
import { simulateCommand } from "./simulate.ts";
import { announceExitCode } from "./supervisor/supervised.ts";
import { tidyCommand } from "./tidy.ts";
import { refuseUnreadable, refuseWhatNpmKept, addArgumentParsers } from "./arguments.ts";
import { validateCommand } from "./validate.ts";
import { whyCommand } from "./why.ts";
import { compareCommand } from "./compare.ts";
import { sqlCommand } from "./sql.ts";
import { kindCommands } from "../kinds/commands.ts";

/** In the order of the help. */
function subcommands(version: string): Command[] {
  const ofKinds = kindCommands.map((kind) => kind.commands?.(version));
  return [
    labCommand(version),
    nodeCommand(),
    callCommand(),
    newCommand(),
    runCommand(version),
    simulateCommand(version),
    huntCommand(version),
    checkCommand(),
    checkStoreCommand(),
    validateCommand(),
    inspectCommand(),
    sessionsCommand(),
    eventsCommand(),
    whyCommand(),
    compareCommand(version),
    sqlCommand(),
    exportCommand(version),
    importCommand(version),
    tidyCommand(),
  ].flatMap((command) => [command, ...ofKinds.flatMap((behind) => behind?.[command.name()] ?? [])]);
}

export function lightconeProgram(): Command {
  const program = new Command("lightcone")
    .description("Runs real clusters on this machine, breaks them, and shows what caused what.")
    .version(packageJson.version)
    .hook("preSubcommand", (program, command) => {
      if (command.name() === "node") prepareProcess(program.args);
      refuseUnreadable(command, program.args);
      if (command.name() === "lab") refuseWhatNpmKept(command);
    })
    .hook("preAction", (_program, command) => refuseUnfitSystem(command))
    .showHelpAfterError("Run it with --help to see what it takes.");
  for (const command of subcommands(packageJson.version)) program.addCommand(command);

  for (const command of [program, ...program.commands.flatMap((each) => [each, ...each.commands])]) {
    addArgumentParsers(command);
    // The error message already contains the wrong word.
    command.configureOutput({ outputError: (text) => tellMistake(text + hintFor(command, text)) });
    // Mistakes on the command line end with code 2, like wrong options of a node.
    command.exitOverride(({ exitCode }) => {
      const code = exitCode === 0 ? 0 : 2;
      announceExitCode(code);
      process.exit(code);
    });
  }
  return program;
}

/** Flags of `node` and `lab` that are fields of `cluster` in a scenario. */
const scenarioFields = {
  "--module": "modules: [./FILE.js]",
  "--clock-store": "storage: { clocks: ./FILE.js }",
};

function hintFor(command: Command, mistake: string): string {
  if (command.name() === "maelstrom" && mistake.includes("unknown option"))
    return 'Write "test" before the flags: lightcone maelstrom test -w WORKLOAD --bin PROGRAM';
  if (!["simulate", "run", "hunt", "export"].includes(command.name())) return "";
  const found = Object.entries(scenarioFields).find(([flag]) => mistake.includes(`unknown option '${flag}`));
  return found === undefined ? "" : `A scenario names its own: write ${found[1]} under "cluster".`;
}

const worksWithoutSqlite = ["call", "check", "cluster", "cluster-snapshot", "merge-check", "new"];

/** Ends with code 2, because 1 would be a verdict about the user's files. */
function refuseUnfitSystem(command: Command): void {
  if ([command, command.parent].some((each) => worksWithoutSqlite.includes(each?.name() ?? ""))) return;
  try {
    loadSqlite();
  } catch (error) {
    tellError(error);
    process.exit(2);
  }
}
