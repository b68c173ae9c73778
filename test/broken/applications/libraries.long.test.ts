/** The decoders, and the proofs of wrong applications, with real client libraries, which it installs with npm and micromamba. */
import { execFileSync } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { readStatements } from "../../../shared/kinds/system/trace/statements.ts";
import { isMissing, isServerMissing } from "../../installed.ts";
import { copyApplications, play, readEvents, readFailures, type Reading } from "./play.ts";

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

const installPackages = (folder: string) =>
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

const talker = `
name: Conversations
include: { db: { system: postgres, nodes: [db] }, cache: { system: redis, nodes: [cache] } }
nodes: [app]
setup:
  - run: ["{lightcone.node}", "{here}/conversations.js"]
    env: { DATABASE_URL: "postgres://lab@{db.sql.advertise}/postgres", REDIS_URL: "redis://{cache.redis.advertise}" }
processes:
  idle: { run: ["{lightcone.node}", -e, "setInterval(Date.now, 60000)"] }
ready-within: 300s
`;
const onlyStart = `
name: Conversations
cluster: { kind: ./system.yaml }
end: 100ms
expect: [{ event: { name: start } }]
`;

it.skipIf(isServerMissing("postgres") || isServerMissing("redis"))(
  "each statement of generated conversations is recorded with the answer that its library received",
  { timeout: 600_000 },
  async () => {
    const folder = copyApplications();
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    installPackages(folder);
    writeFileSync(join(folder, "system.yaml"), talker);
    writeFileSync(join(folder, "run.yaml"), onlyStart);
    const { code, output } = await play(join(folder, "run.yaml"), 1, folder);
    expect(code, output).toBe(0);
    const statements = readStatements(readEvents(folder)).filter(({ text }) => text.includes("key-"));
    const answersOf = (node: string) =>
      statements
        .filter(({ send }) => send.peer === node)
        .map(({ answers }) => answers.map(({ text }) => text).join("; "));
    expect({ cache: answersOf("cache"), db: answersOf("db") }).toEqual(
      JSON.parse(readFileSync(join(folder, "received.json"), "utf8")),
    );
  },
);
