/**
 * The `lightcone` command with its subcommands. What they have in common is defined here: how paths and choices are
 * parsed, and how a mistake ends.
 */
import { Command } from "commander";
import packageJson from "../../package.json" with { type: "json" };
import { tellMistake, tellError } from "../terminal/print.ts";
import { refuseUnreadable, addArgumentParsers } from "./arguments.ts";
import { addExamples, addProgramHelp, subcommands } from "./help.ts";
import { keptByNpm, refuseWhatNpmKept } from "./kept-by-npm.ts";
import { tasks } from "./subcommands.ts";
import { announceExitCode } from "./supervisor/supervised.ts";

/** With `args`, only the first subcommand that they name is loaded. The others have just their line in the help. */
export async function lightconeProgram(args?: readonly string[]): Promise<Command> {
  const program = new Command("lightcone")
    .version(packageJson.version)
    .hook("preSubcommand", async (program, command) => {
      if (command.name() === "node")
        await (await import("../worker/command.ts")).prepareProcess(program.args);
      refuseUnreadable(command, program.args);
      if (command.name() === "lab") refuseWhatNpmKept(command);
    })
    .hook("preAction", (_program, command) => refuseUnfitSystem(command))
    .showHelpAfterError("Run it with --help to see what it takes.");
  addProgramHelp(program);
  const named = args?.find((word) => subcommands.some(({ name }) => name === word));
  for (const subcommand of subcommands) {
    const { name, task, description, summary = description } = subcommand;
    const isNeeded = args === undefined || name === named;
    const command = isNeeded ? (await subcommand.load())(packageJson.version) : new Command(name);
    program.addCommand(command.description(description).summary(summary).helpGroup(`${tasks[task]}:`));
  }

  for (const command of [program, ...program.commands.flatMap((each) => [each, ...each.commands])]) {
    addArgumentParsers(command);
    addExamples(command);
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
  if (/too many arguments|required option/.test(mistake)) return keptByNpm(command) ?? "";
  if (command.name() === "maelstrom" && mistake.includes("unknown option"))
    return 'Write "test" before the flags: lightcone maelstrom test -w WORKLOAD --bin PROGRAM';
  if (!["simulate", "run", "hunt", "export"].includes(command.name())) return "";
  const found = Object.entries(scenarioFields).find(([flag]) => mistake.includes(`unknown option '${flag}`));
  return found === undefined ? "" : `A scenario sets this itself: write ${found[1]} under "cluster".`;
}

const worksWithoutSqlite = ["call", "check", "cluster", "cluster-snapshot", "merge-check", "new"];

/** Ends with code 2, because 1 would be a verdict about the user's files. */
async function refuseUnfitSystem(command: Command): Promise<void> {
  if ([command, command.parent].some((each) => worksWithoutSqlite.includes(each?.name() ?? ""))) return;
  const { loadSqlite } = await import("../storage/sqlite-binary.ts");
  try {
    loadSqlite();
  } catch (error) {
    tellError(error);
    process.exit(2);
  }
}
