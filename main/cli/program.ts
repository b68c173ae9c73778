/**
 * The `lightcone` command with its subcommands. What they have in common is defined here: how paths and choices are
 * parsed, and how a mistake ends.
 */
import { Command } from "commander";
import packageJson from "../../package.json" with { type: "json" };
import { kindSubcommands } from "../kinds/subcommands.ts";
import { tellMistake, tellError } from "../terminal/print.ts";
import { refuseUnreadable, refuseWhatNpmKept, addArgumentParsers } from "./arguments.ts";
import { generalSubcommands, type Subcommand } from "./subcommands.ts";
import { announceExitCode } from "./supervisor/supervised.ts";

const nameOf = ({ usage }: Subcommand): string => usage.split(" ")[0]!;

/** In the order of the help. */
const subcommands = new Map(
  generalSubcommands
    .flatMap((general) => [general, ...(kindSubcommands[nameOf(general)] ?? [])])
    .map((subcommand) => [nameOf(subcommand), subcommand]),
);

/** With `args`, only the first subcommand that they name is loaded. The others have just their line in the help. */
export async function lightconeProgram(args?: readonly string[]): Promise<Command> {
  const program = new Command("lightcone")
    .description("Runs real clusters on this machine, breaks them, and shows what caused what.")
    .version(packageJson.version)
    .configureHelp({
      subcommandTerm: (command) => subcommands.get(command.name())?.usage ?? "help [command]",
    })
    .hook("preSubcommand", async (program, command) => {
      if (command.name() === "node") (await import("../worker/command.ts")).prepareProcess(program.args);
      refuseUnreadable(command, program.args);
      if (command.name() === "lab") refuseWhatNpmKept(command);
    })
    .hook("preAction", (_program, command) => refuseUnfitSystem(command))
    .showHelpAfterError("Run it with --help to see what it takes.");
  const named = args?.find((word) => subcommands.has(word));
  for (const [name, subcommand] of subcommands) {
    const isNeeded = args === undefined || name === named;
    const command = isNeeded ? (await subcommand.load())(packageJson.version) : new Command(name);
    program.addCommand(command.description(subcommand.description));
  }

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
