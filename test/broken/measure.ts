/**
 * Measures how many seeds hunts need for broken cores. Every violation counts here,
 * because every violation ends a user's hunt.
 */
import { availableParallelism } from "node:os";
import type { BrokenCore } from "./cores/types.ts";
import { huntCore } from "./hunt-core.ts";

/** An odd number, so that one of them is the median. */
const hunts = 5;
/** No two hunts of one core have a seed in common. */
const seedsApart = 1_000_000;

/** Resolves with the names of those that the first hunt did not find. That hunt minimises, unless its budget is 0. */
export async function measureCores(cores: readonly BrokenCore[], minimiseBudget: number): Promise<string[]> {
  const rows = [["core", "median", "seeds", "nodes", "faults", "operations", "scenario", "rule broken"]];
  const missed: string[] = [];
  for (const { name, rule, within, scenario } of cores) {
    const core = { name, scenario };
    const jobs = availableParallelism();
    const first = await huntCore(core, { from: 1, to: within, jobs, minimiseBudget });
    const took = [first?.failure.seed ?? Infinity];
    for (let before = seedsApart; took.length < hunts; before += seedsApart) {
      const finding = await huntCore(core, { from: before + 1, to: before + within, jobs });
      took.push((finding?.failure.seed ?? Infinity) - before);
    }
    const seeds = took.sort((a, b) => a - b).map((count) => (count > within ? `over ${within}` : `${count}`));
    const small = first?.small;
    const sizes = (["nodes", "faults", "operations"] as const).map((kind) =>
      small ? `${small.before[kind]} → ${small.after[kind]}` : "",
    );
    rows.push([name, seeds[(hunts - 1) / 2]!, `${seeds[0]} to ${seeds.at(-1)}`, ...sizes, scenario, rule]);
    if (first === null) missed.push(name);
    const found = first === null ? "NOT FOUND" : `seed ${first.failure.seed}: ${first.failure.found}`;
    process.stdout.write(`${name}: ${rule}\n  ${scenario}, ${found}\n`);
    if (small) process.stdout.write(`${small.scenario.trimEnd().replaceAll(/^/gm, "    ")}\n`);
  }
  process.stdout.write(`\n${table(rows)}\n`);
  return missed;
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
