/** The decoders, and the proofs of wrong applications, with real client libraries, which it installs with npm and micromamba. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { readStatements } from "../../../shared/kinds/system/trace/statements.ts";
import { isServerMissing } from "../../installed.ts";
import { installPackages, lacksServers, readLibraryProofs } from "./libraries.ts";
import { copyApplications, play, readEvents } from "./play.ts";

it.skipIf(lacksServers())(
  "each proof has a statement with which the bug fired among its open rows",
  { timeout: 3_600_000 },
  async () => {
    const missed = (await readLibraryProofs()).filter(({ showsBug }) => !showsBug);
    expect(missed.map(({ scenario }) => scenario)).toEqual([]);
  },
);

const talker = `
name: Conversations
include: { db: { system: postgres, nodes: [db] }, cache: { system: redis, nodes: [cache] } }
nodes: [app]
setup:
  - run: ["{lightcone.node}", "{here}/conversations.js"]
    env: { DATABASE_URL: "postgres://lab@{db.sql.advertise}/postgres", REDIS_URL: "redis://:{password}@{cache.redis.advertise}" }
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
