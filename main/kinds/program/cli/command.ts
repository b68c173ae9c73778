/** `lightcone maelstrom`: Maelstrom's command `test`, and for its other commands a sentence about what to use instead. */
import { Command } from "commander";
import { badInput } from "../../../../shared/contract/errors.ts";
import { refusing } from "../../../cli/refuse.ts";
import { commandWithFlags, type TestFlags } from "./flags.ts";
import { runTests } from "./test.ts";

const replacements: Readonly<Record<string, string>> = {
  serve:
    "Lightcone needs no server for results: open the folder of a run with lightcone lab FOLDER. That folder also has report.html for a browser.",
  analyze:
    "To check a history again, use lightcone check FOLDER/history.jsonl --model WORKLOAD. It also reads Maelstrom's history.edn.",
  demo: "To try a working node, write one with lightcone new program node.js.",
  doc: "The workloads and their messages are in the manual: begin with docs/maelstrom.md.",
  "test-all": "Run lightcone maelstrom test once for each workload. With --test-count, it repeats one.",
};

export function maelstromCommand(version: string): Command {
  const test = commandWithFlags();
  test
    .description("Run your program as the nodes of a cluster, and check what its clients see")
    .usage("-w WORKLOAD --bin PROGRAM [options] [-- arguments]")
    .addHelpText(
      "after",
      `
Exit code 0: valid. 1: invalid. 2: unknown, or the flags or the program cannot be used.`,
    )
    .action(refusing((args: string[], flags: TestFlags) => runTests(test, args, flags, version)));
  const maelstrom = new Command("maelstrom").addCommand(test);
  for (const [name, sentence] of Object.entries(replacements)) {
    const refuse = refusing(() => {
      throw badInput(sentence);
    });
    const command = new Command(name).helpOption(false).allowUnknownOption().allowExcessArguments();
    maelstrom.addCommand(command.action(refuse), { hidden: true });
  }
  return maelstrom;
}
