/**
 * `lightcone call`: sends the window's own commands from a terminal, so that scripts can do everything that the window
 * can.
 */
import { Argument, Command } from "commander";
import { type CommandName, commandSchemas } from "../../../shared/contract/contract.ts";
import { badInput } from "../../../shared/contract/errors.ts";
import { parseJson } from "../../../shared/text/json.ts";
import { listed } from "../../../shared/text/listed.ts";
import { matchName, suggestion } from "../../../shared/text/names.ts";
import { connect } from "../../client/main.ts";
import { defaultDataDir } from "../../lab/data-dir.ts";
import { printJson } from "../../terminal/print.ts";
import { ProgressLine } from "../../terminal/progress.ts";

const names = Object.keys(commandSchemas) as CommandName[];

const isPair = /^[a-z]\w*=/i;

/**
 * Parses the parameters: either one JSON text, or pairs like name=value. The shells of Windows remove quotes, and what
 * they leave of `{"node":"node-1"}` is not JSON.
 */
export function paramsOf(command: CommandName, args: readonly string[]): unknown {
  if (args.length === 0) return {};
  if (!args.every((arg) => isPair.test(arg))) return withKnownNames(command, jsonParams(args.join(" ")));
  const pairs = args.map((arg) => [arg.slice(0, arg.indexOf("=")), arg.slice(arg.indexOf("=") + 1)]);
  const given = withKnownNames(command, Object.fromEntries(pairs)) as Record<string, unknown>;
  // Texts stay texts, even "1" and "true". Only where the command expects something else, the text is parsed as JSON.
  const issues = commandSchemas[command].safeParse(given).error?.issues ?? [];
  for (const name of new Set(issues.map(({ path }) => String(path[0])))) {
    const text = given[name];
    const json = typeof text === "string" ? parseJson(text) : undefined;
    if (json !== undefined) given[name] = json;
  }
  return given;
}

/**
 * The same parameters under the names that the command has. Throws LabError for a name that it does not know: the lab
 * would ignore the parameter silently, and its answer would look like success.
 */
function withKnownNames(command: CommandName, given: unknown): unknown {
  if (typeof given !== "object" || given === null || Array.isArray(given)) return given;
  const known = Object.keys(commandSchemas[command].shape);
  const named = Object.entries(given).map(([name, value]): [string, unknown] => {
    const matched = matchName(name, known);
    if (matched !== undefined) return [matched, value];
    const takes = known.length === 0 ? "it takes none" : `it takes ${listed(known)}`;
    throw badInput(`${command} has no parameter "${name}"${suggestion(name, known) || `: ${takes}.`}`);
  });
  return Object.fromEntries(named);
}

function jsonParams(text: string): unknown {
  const params = parseJson(text);
  if (params !== undefined) return params;
  throw badInput(
    `The parameters are not JSON: ${text}. Write them like node=node-1 or, where the shell leaves quotes alone, like '{"node":"node-1"}'.`,
  );
}

export function callCommand(): Command {
  return new Command("call")
    .addArgument(new Argument("<command>", "the name of the lab command").choices(names))
    .argument("[params...]", `its parameters, like node=node-3, or as JSON, like '{"node":"node-3"}'`)
    .option("--data-dir <dir>", "the running lab's data directory", defaultDataDir())
    .action(async (command: CommandName, args: string[], options: { dataDir: string }) => {
      const parsed = paramsOf(command, args);
      const lab = await connect({ dataDir: options.dataDir });
      try {
        const answer = await new ProgressLine().during(
          `Waiting for the lab to finish ${command}`,
          lab.call(command, parsed as never),
        );
        printJson(answer, 2);
      } finally {
        lab.close();
      }
    });
}
