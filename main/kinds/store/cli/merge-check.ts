/** `lightcone merge-check`: tests whether a merge function may be used, with the same trials as a starting node. */
import { Command } from "commander";
import { checkLaws } from "../worker/merges/laws.ts";
import { MergeFunction } from "../worker/merges/merge-function.ts";
import { print } from "../../../terminal/print.ts";
import { refusing } from "../../../cli/refuse.ts";

const exitCodes = { lawful: 0, broken: 1, unknown: 2 } as const;

export function mergeCheckCommand(): Command {
  return new Command("merge-check")
    .argument("<file>", "JavaScript that exports merge(a, b) on strings")
    .addHelpText("after", helpText)
    .action(refusing(checkFile));
}

const helpText = `
merge(a, b) combines the concurrent values of a key, two at a time, on any node and in any order. So the function
must be commutative, associative and idempotent. It runs in a sandbox without modules, a clock or random numbers,
and is limited to 100 ms per call and 64 MiB of memory.

The file may export examples, an array of typical values. The function may throw on input of any other form.

The file union.js could be:
  export const examples = ['["milk"]', '["eggs","milk"]'];
  export function merge(a, b) {
    return JSON.stringify([...new Set([...JSON.parse(a), ...JSON.parse(b)])].sort());
  }

A node uses it with --merge=union=union.js --replication='{"conflicts": {"cart:": "custom:union"}}'.`;

async function checkFile(file: string): Promise<number> {
  const tried = await MergeFunction.load(file);
  try {
    const found = await checkLaws(tried);
    const lines =
      found.verdict === "lawful"
        ? [`${file} passed ${found.trials} trials: it may be used.`]
        : found.verdict === "broken"
          ? [`${file} breaks a law. ${found.law}`, ...found.lines]
          : [`${file}: ${found.why}`];
    print(...lines);
    return exitCodes[found.verdict];
  } finally {
    tried.close();
  }
}
