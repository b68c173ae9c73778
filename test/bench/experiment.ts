/** The first seed of an experiment with four columns, beside one `simulate` of release 0.8.0. Both are whole commands. */
import { execFileSync, execSync } from "node:child_process";
import { mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { releaseWithCleanup } from "../main/worker/old/release.ts";
import { inPairs, median, report } from "./report.ts";

const root = join(import.meta.dirname, "../..");
const file = join(import.meta.dirname, "data/quorums.yaml");
const settings = ["r=1,w=1", "sloppy=true", "consistency=strong"].flatMap((setting) => ["--with", setting]);

/** It needs the whole history of the repository. */
function buildRelease(folder: string): void {
  const sources = join(folder, "sources.tar");
  execFileSync("git", ["archive", `--output=${sources}`, releaseWithCleanup], { cwd: root });
  execFileSync("tar", ["-xf", sources, "-C", folder]);
  symlinkSync(join(root, "node_modules"), join(folder, "node_modules"), "junction");
  execSync("npm run -s build", { cwd: folder, stdio: "pipe" });
}

export async function experimentBesideSimulate(): Promise<void> {
  const cwd = mkdtempSync(join(tmpdir(), "lightcone-bench-"));
  const msOf = (checkout: string, ...args: string[]): Promise<number> => {
    const from = performance.now();
    execFileSync(process.execPath, [join(checkout, "dist/main/cli.js"), ...args], { cwd, stdio: "pipe" });
    return Promise.resolve(Math.round(performance.now() - from));
  };
  try {
    buildRelease(cwd);
    const { own, peer } = await inPairs(
      () => msOf(root, "compare", file, "--seeds", "1", ...settings),
      () => msOf(cwd, "simulate", file, "--out", mkdtempSync(join(cwd, "run-"))),
    );
    report({
      bench: "experiment",
      value: median(own.map((ms, pair) => ms / peer[pair]!)),
      unit: "times the time of one simulate of 0.8.0",
      target: 2,
      better: "lower",
      detail: { ms: own, simulateMs: peer },
    });
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
