/**
 * Repeats cases of the table side by side, and prints how often each got its verdict. Ends with 0 if all always did.
 *
 * `node test/broken/systems/main.ts [pattern…]` takes the cases whose title matches a pattern.
 * - `--verdict valid`: only the cases that want this verdict.
 * - `--times 20`: so many runs of each, with the seeds 1, 2, 3 and so on.
 * - `--busy 2`: so many threads spin meanwhile.
 * - `--show`: prints the output of every run. A run with another verdict is always printed, and its folder is kept.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { Worker } from "node:worker_threads";
import build from "../../setup.ts";
import { type Case, complaintAbout, play } from "./case.ts";
import { cases } from "./table.ts";

const { values: flags, positionals: patterns } = parseArgs({
  options: {
    verdict: { type: "string" },
    times: { type: "string", default: "1" },
    busy: { type: "string", default: "0" },
    show: { type: "boolean", default: false },
  },
  allowPositionals: true,
});

const print = (line: string) => process.stdout.write(`${line}\n`);
const upTo = (count: string): number[] => Array.from({ length: Number(count) }, (_, index) => index + 1);

const chosen = cases
  .filter(({ verdict }) => verdict === (flags.verdict ?? verdict))
  .filter(
    ({ title }) => patterns.length === 0 || patterns.some((pattern) => new RegExp(pattern).test(title)),
  );
const seeds = upTo(flags.times);
const runs = seeds.length * chosen.length;
if (runs === 0) {
  process.stderr.write("These arguments leave nothing to run.\n");
  process.exit(2);
}

async function isAsWanted(wanted: Case, seed: number): Promise<boolean> {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-systems-"));
  const outcome = await play(wanted, folder, seed);
  const complaint = complaintAbout(wanted, outcome);
  const heading = `== ${wanted.title}, seed ${seed}`;
  if (complaint !== undefined) {
    print(`${heading}: ${complaint} The run is in ${folder}.\n${outcome.output}`);
    return false;
  }
  if (flags.show) print(`${heading}\n${outcome.output}`);
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  return true;
}

build();
for (const _ of upTo(flags.busy)) new Worker("for (;;);", { eval: true }).unref();

const results = await Promise.all(
  seeds.map((seed) => Promise.all(chosen.map((wanted) => isAsWanted(wanted, seed)))),
);

for (const [index, { verdict, title }] of chosen.entries()) {
  const count = results.filter((ofSeed) => ofSeed[index]).length;
  print(`${`${count} of ${seeds.length}`.padStart(8)}  ${verdict.padEnd(7)}  ${title}`);
}
const passes = results.flat().filter(Boolean).length;
print(`${passes} of ${runs} runs got their verdict.`);
process.exitCode = passes === runs ? 0 : 1;
