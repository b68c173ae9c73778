/**
 * `npm run test:engines`: installs podman, Kubernetes' control plane and Slurm, builds the image, and runs the tests in
 * this folder on them. Arguments go to vitest. With KEEP=1 the folder with all logs and volumes stays.
 */
import { spawnSync } from "node:child_process";
import { chmodSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { buildImage } from "./image.ts";
import { installEngines } from "./install.ts";
import { runInSandbox } from "./sandbox.ts";

const root = join(import.meta.dirname, "../..");

function unmetNeed(): string | null {
  if (!existsSync("/etc/debian_version")) return "Debian or Ubuntu, because it installs their packages";
  if (process.getuid?.() !== 0) return "root, for packages and namespaces: use a machine that may be changed";
  if (spawnSync("micromamba", ["--version"]).status !== 0) return "micromamba on the PATH, for Kubernetes";
  return null;
}

const need = unmetNeed();
if (need !== null) {
  console.error(`npm run test:engines needs ${need}.`);
  process.exit(2);
}

process.env["PATH"] = [dirname(process.execPath), installEngines(), process.env["PATH"]].join(delimiter);
const image = process.env["ENGINES_IMAGE"] ?? buildImage(root);
const dir = mkdtempSync(join(tmpdir(), "lightcone-engines-"));
chmodSync(dir, 0o755);
try {
  const vitest = [
    join(root, "node_modules/vitest/vitest.mjs"),
    "run",
    "--config=test/engines/vitest.config.ts",
  ];
  process.exitCode = await runInSandbox(dir, image, [process.execPath, ...vitest, ...process.argv.slice(2)]);
} finally {
  if (process.env["KEEP"] === undefined) rmSync(dir, { recursive: true, force: true });
  else console.log(`Logs and volumes are in ${dir}. ENGINES_IMAGE=${image} uses this image again.`);
}
