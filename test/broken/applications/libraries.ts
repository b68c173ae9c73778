/** Runs the wrong applications that need real client libraries, which it installs with npm and micromamba. */
import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { isMissing, isServerMissing } from "../../installed.ts";
import { copyApplications, readFailures, type Reading } from "./play.ts";

const inJavaScript = [
  "wallet/lost-update",
  "wallet/retry",
  "wallet/recommit",
  "counter/resend",
  "lock/expiry",
  "jobs/stalled",
  "failover/partition",
];
const pythonPackages = ["flask=3.1.3", "gunicorn=25.3.0", "redis-py=7.4.0"];
const failuresEach = 3;

export const installPackages = (folder: string) =>
  execFileSync("npm", ["install", "--ignore-scripts", "--no-audit", "--no-fund"], { cwd: folder });

/** Returns the scenarios that can run. */
function install(folder: string): string[] {
  installPackages(folder);
  if (isMissing("micromamba")) return inJavaScript;
  execFileSync("micromamba", [
    "create",
    "-q",
    "-y",
    "-p",
    join(folder, "python"),
    "-c",
    "conda-forge",
    ...pythonPackages,
  ]);
  return [...inJavaScript, "py/resend"];
}

export const lacksServers = (): boolean => isServerMissing("postgres") || isServerMissing("redis-sentinel");

/** The proofs of the first failures of each application. */
export async function readLibraryProofs(): Promise<(Reading & { readonly scenario: string })[]> {
  const folder = copyApplications();
  try {
    const readings = [];
    for (const scenario of install(folder))
      for (const reading of await readFailures(folder, scenario, failuresEach))
        readings.push({ ...reading, scenario });
    return readings;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
