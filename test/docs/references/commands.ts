/** Writes docs/commands.md from the definitions of the command line. */
import { type Argument, type Command, Help, type Option } from "commander";
import { exampleLines, examplesOf, fullName, subcommands as table } from "../../../main/cli/help.ts";
import { tasks } from "../../../main/cli/subcommands.ts";
import { lightconeProgram } from "../../../main/cli/program.ts";
import { defaultDataDir } from "../../../main/lab/data-dir.ts";
import { bullets, code, codes, generatedNote, sentence } from "./fields.ts";

const help = new Help();

const examplesTest = "test/main/cli/examples.test.ts";

/** All that a help lists, at any depth. */
export const subcommands = (parent: Command): Command[] =>
  help
    .visibleCommands(parent)
    .filter((command) => command.name() !== "help")
    .flatMap((command) => [command, ...subcommands(command)]);

const escapeMarkdown = (text: string): string => text.replaceAll(/[<*]/g, String.raw`\$&`);

/** The page must be the same on every machine. */
function describeDefault({ defaultValue, defaultValueDescription }: Argument | Option): string {
  if (defaultValue === defaultDataDir()) return "Default: [the data folder](sessions.md#the-data-folder).";
  return [undefined, false].includes(defaultValue) || String(defaultValue) === ""
    ? ""
    : `Default: ${escapeMarkdown(defaultValueDescription ?? String(defaultValue))}.`;
}

function describeChoices({ argChoices }: Argument | Option): string {
  if (argChoices === undefined) return "";
  return `One of ${argChoices.includes("lab.state") ? "[the lab commands](lab-commands.md)" : codes(argChoices)}.`;
}

function entry(term: string, parameter: Argument | Option): string {
  if (parameter.description === "") throw new Error(`${term} has no description: give it one.`);
  const meaning = escapeMarkdown(parameter.description).replace(/\.?$/, ".");
  return sentence(`${code(term)}:`, meaning, describeChoices(parameter), describeDefault(parameter));
}

function section(command: Command): string {
  const lines = [
    ...command.registeredArguments.map((argument) => entry(argument.name(), argument)),
    ...command.options
      .filter(({ hidden }) => !hidden)
      .map((option) => sentence(entry(option.flags, option), option.mandatory ? "Required." : "")),
  ];
  return [
    `## ${fullName(command)}`,
    `${escapeMarkdown(command.description()).replace(/\.?$/, ".")} Takes ${code(command.usage())}.`,
    [`\`\`\`sh by=${examplesTest}`, ...exampleLines(examplesOf(command)), "```"].join("\n"),
    bullets(lines),
  ]
    .join("\n\n")
    .trim();
}

const commands = subcommands(await lightconeProgram());
const contents = Object.entries(tasks).map(([task, heading]) => {
  const links = table.filter((each) => each.task === task).map(({ name }) => `[${name}](#lightcone-${name})`);
  return `| ${heading} | ${links.join(" · ")} |`;
});

export const commandReference = `# Command reference

Every command of \`lightcone\`, with its arguments and flags. With \`--help\`, a command prints the same. An example may use the files of an earlier one.

${generatedNote}

| task | commands |
|---|---|
${contents.join("\n")}

## Exit codes

| code | meaning |
|---|---|
| 0 | done, or the verdict is "holds" or "valid" |
| 1 | failed, or the verdict is "violated" or "invalid" |
| 2 | wrong arguments, or no verdict |
| 3, 4 | only in [batch hunts](hunts.md#exit-codes) |
| 130 | ended by a second Ctrl+C |

${commands.map(section).join("\n\n")}
`;
