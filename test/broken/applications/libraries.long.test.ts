/** The proofs of the wrong applications with real client libraries, which it installs with npm and micromamba. */
import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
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

/** Returns the scenarios that can run. */
function install(folder: string): string[] {
  execFileSync("npm", ["install", "--ignore-scripts", "--no-audit", "--no-fund"], { cwd: folder });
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

it.skipIf(isServerMissing("postgres") || isServerMissing("redis-sentinel"))(
  "95 % of the proofs have a statement with which the bug fired, in a median of at most 40 rows",
  { timeout: 3_600_000 },
  async () => {
    const folder = copyApplications();
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    const readings: (Reading & { scenario: string })[] = [];
    for (const scenario of install(folder))
      for (const reading of await readFailures(folder, scenario, failuresEach))
        readings.push({ ...reading, scenario });
    const missed = readings.filter(({ showsBug }) => !showsBug).map(({ scenario }) => scenario);
    const sizes = readings.map(({ rows }) => rows.length).sort((a, b) => a - b);
    const median = sizes[Math.floor(sizes.length / 2)];
    process.stdout.write(
      `${readings.length - missed.length} of ${readings.length} proofs show their bug, in a median of ${median} open rows.\n`,
    );
    expect(missed.length / readings.length, missed.join(", ")).toBeLessThanOrEqual(0.05);
    expect(median).toBeLessThanOrEqual(40);
  },
);
