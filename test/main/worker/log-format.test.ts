/** `--log-format json`, and what a node says about bad input, from real processes. */
import { execFile } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { cliEntry } from "../../entries.ts";
import { eventually, TestCluster } from "./cluster.ts";

const cluster = new TestCluster();
afterAll(() => cluster.end());

const objectsIn = (output: string): unknown[] =>
  output
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));

const line = (level: string, node: string | null, message: RegExp, more = {}) =>
  expect.objectContaining({
    time: expect.stringMatching(/^\d{4}-.*Z$/),
    level,
    node,
    message: expect.stringMatching(message),
    ...more,
  });

const preloaded = (code: string) => ({
  NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(code)}`,
});

const place = { LIGHTCONE_NODE_ID: "a", LIGHTCONE_DATA_DIR: join(cluster.root, "a") };
const secret = join(cluster.root, "secret");

it.concurrent.each([
  [["--fly"], {}, null, /unknown option '--fly'/],
  [[], { ...place, LIGHTCONE_PORT: "x" }, "a", /^LIGHTCONE_PORT must be a whole number/],
  [[], { ...place, LIGHTCONE_SECRET_FILE: secret }, "a", /secret cannot be read.*LIGHTCONE_SECRET_FILE\.$/],
])("prints the mistake in %j %j as one object", async (args, variables, node, message) => {
  const env = { ...process.env, LIGHTCONE_LOG_FORMAT: "json", ...variables };
  const [code, output] = await new Promise<[unknown, string]>((resolve) =>
    execFile(process.execPath, [cliEntry, "node", ...args], { env }, (error, stdout, stderr) =>
      resolve([error?.code, stdout + stderr]),
    ),
  );
  expect([code, objectsIn(output)]).toEqual([2, [line("error", node, message)]]);
});

it("prints the start, events, a wrong clock and a crash as objects", async () => {
  const crash = "setInterval(() => fs.existsSync(process.env.CRASH) && process.crash(), 20).unref()";
  const one = await cluster.start("node-1", {
    flags: ["--log-format", "json"],
    env: { ...preloaded(`import fs from "node:fs"; ${crash}`), CRASH: join(cluster.root, "crash") },
  });
  const two = await cluster.start("node-2", {
    flags: [`--seed-node=${one.address}`],
    env: preloaded("const { now } = Date; Date.now = () => now() + 600_000"),
  });
  await cluster.allAlive([one, two]);
  expect((await two.put("k", "v")).status).toBe(200);
  await eventually("the notice", () =>
    two.said.includes("The clock of node-1 is 10 minutes behind that of node-2"),
  );
  mkdirSync(join(cluster.root, "crash"));
  expect((await one.exit).code).toBe(1);

  expect(objectsIn(one.stdout)).toEqual([line("info", "node-1", /^node-1 serves http:/)]);
  expect(objectsIn(one.stderr)).toEqual(
    expect.arrayContaining([
      line("info", "node-1", /has joined/, {
        event: "member",
        detail: expect.objectContaining({ about: "node-2" }),
      }),
      line("warn", "node-1", /^The clock of node-2 is 10 minutes ahead of that of node-1/),
      line("error", "node-1", /^The node failed: TypeError.*\n +at /),
    ]),
  );
});
