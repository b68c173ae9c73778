/** What algorithms add to the command line. */
import type { Command } from "commander";
import { isAlgorithm } from "../../../shared/kinds/algorithm/shipped.ts";
import type { KindCommands } from "../../cli/kind-commands.ts";
import { newAlgorithmCommand } from "./cli/new.ts";

/** Makes the algorithm among the arguments the value of --kind, and returns the others. */
function withoutAlgorithm(named: readonly string[], command: Command): string[] {
  const [algorithm, second] = named.filter(isAlgorithm);
  if (algorithm === undefined) return [...named];
  const flag = ["kind", "system", "resume", "join"].find(
    (name) => command.getOptionValueSource(name) === "cli",
  );
  const other = second ?? (flag && `--${flag}`);
  if (other !== undefined)
    command.error(`error: ${algorithm} and ${other} both say which cluster to run: leave one out`, {
      exitCode: 2,
    });
  command.setOptionValueWithSource("kind", algorithm, "cli");
  return named.filter((each) => each !== algorithm);
}

export const algorithmCommands: KindCommands = {
  starter: newAlgorithmCommand,
  takeFiles: withoutAlgorithm,
};
