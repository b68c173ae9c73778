/** Seeds a second of a hunt on two cores, for the store and for a user's algorithm, and the time to find each published bug. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { exampleAlgorithm } from "../docs/example-algorithm.ts";
import { cliEntry } from "../entries.ts";
import { huntOf } from "../published/hunt.ts";
import { allPublished } from "../published/published.ts";
import { median, report } from "./report.ts";

const rounded = (rates: readonly number[]) => rates.map((rate) => Number(rate.toFixed(1)));

/** The whole command as a user types it, with its starts, its compiling and its ledger. */
export async function huntAlgorithm(): Promise<void> {
  const cwd = mkdtempSync(join(tmpdir(), "lightcone-bench-"));
  try {
    writeFileSync(join(cwd, "mutex.ts"), exampleAlgorithm);
    const rates = [1, 2, 3].map(() => {
      const from = performance.now();
      const args = [cliEntry, "hunt", "mutex.ts", "--seeds", "1..2002", "--jobs", "2", "--json"];
      const { done } = JSON.parse(
        execFileSync(process.execPath, args, { cwd, encoding: "utf8", stdio: "pipe" }),
      ) as { done: number };
      return (done * 1_000) / (performance.now() - from);
    });
    report({
      bench: "hunt-algorithm",
      value: median(rates),
      unit: "seeds/s",
      target: 500,
      better: "higher",
      detail: { rates: rounded(rates) },
    });
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

const publishedSeconds = 45;

/** The processor time of the whole command, with its start and the minimising. */
export async function huntPublished(): Promise<void> {
  for (const { file, half, path } of allPublished()) {
    const { verdict, failures, minimised, done, seconds } = huntOf(path, "--time", `${publishedSeconds}s`);
    const { seed, strategy = "storm" } = failures[0] ?? {};
    const isFound = verdict === "violated";
    report({
      bench: `hunt-published ${file}`,
      value: isFound ? seconds : Math.max(seconds, publishedSeconds + 1),
      unit: "s",
      target: publishedSeconds,
      better: "lower",
      detail: isFound
        ? { half, seed, strategy, steps: minimised[0]?.steps }
        : { half, missed: `${done} seeds` },
    });
  }
}
