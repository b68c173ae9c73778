/**
 * `npm run -s hunt:broken [-- name…]`: proof that the checks can fail. Each deliberately broken core must be found by a
 * hunt within its number of seeds; ends with 0 only if each was. What is told of each is the median of several hunts, each
 * over fresh seeds. With `--no-minimise`, the first failure is not minimised, which takes most of the time.
 *
 * `npm run -s hunt:broken -- stores [name…]`: the same for stores, each of which must be found by its tests.
 */
import { parseArgs } from "node:util";
import { brokenCores } from "./cores.ts";
import type { BrokenCore } from "./cores/types.ts";
import { huntCore } from "./hunt-core.ts";
import { huntStores } from "./hunt-stores.ts";

const { values: flags, positionals: names } = parseArgs({
  options: { "no-minimise": { type: "boolean" } },
  allowPositionals: true,
});
const minimiseBudget = flags["no-minimise"] === true ? 0 : 2_000;
/** An odd number: one of them is the median. */
const hunts = 5;

if (names[0] === "stores") process.exit(await huntStores(names.slice(1)));
const unknown = names.find((name) => !brokenCores.some((core) => core.name === name));
if (unknown !== undefined) {
  process.stderr.write(
    `There is no broken core "${unknown}". There are: ${brokenCores.map(({ name }) => name).join(", ")}.\n`,
  );
  process.exit(2);
}

const rows: string[][] = [
  ["core", "median", "seeds", "nodes", "faults", "operations", "scenario", "rule broken"],
];
let missed = 0;
for (const core of brokenCores) {
  if (names.length > 0 && !names.includes(core.name)) continue;
  if (!(await isFound(core))) missed += 1;
}
process.stdout.write(`\n${table(rows)}\n`);
process.stdout.write(missed === 0 ? "Every broken core was found.\n" : `${missed} were not found.\n`);
process.exitCode = missed === 0 ? 0 : 1;

/** Prints how it was found, with the scenario that is left. */
async function isFound(core: BrokenCore): Promise<boolean> {
  const { name, rule, within, scenario: file } = core;
  const { failure, took: first, small, scenario } = await huntCore(core, minimiseBudget);
  const all = [first];
  for (let nth = 1; nth < hunts; nth++) all.push((await huntCore(core, 0, nth)).took);
  all.sort((a, b) => a - b);
  const shown = (seeds: number) => (seeds === Infinity ? `over ${within}` : String(seeds));
  const took = failure === null ? `none of ${within}` : `${failure.seed} of ${within}`;
  const size = (kind: "nodes" | "faults" | "operations") =>
    small === null ? "" : `${small.before[kind]} → ${small.after[kind]}`;
  const seeds = `${shown(all[0]!)} to ${shown(all.at(-1)!)}`;
  const median = shown(all[(hunts - 1) / 2]!);
  rows.push([name, median, seeds, size("nodes"), size("faults"), size("operations"), file, rule]);
  process.stdout.write(`${name}: ${rule}\n  ${file}, seed ${took}, median ${median}\n`);
  if (failure !== null) process.stdout.write(`  ${failure.words}: ${failure.found}\n`);
  if (scenario !== null) process.stdout.write(`${scenario.trimEnd().replaceAll(/^/gm, "    ")}\n`);
  return failure !== null;
}

function table(lines: readonly (readonly string[])[]): string {
  const widths = lines[0]!.map((_, column) => Math.max(...lines.map((line) => line[column]!.length)));
  return lines
    .map((line) =>
      line
        .map((cell, column) => cell.padEnd(widths[column]!))
        .join("  ")
        .trimEnd(),
    )
    .join("\n");
}
