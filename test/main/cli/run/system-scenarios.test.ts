/** `run` and `hunt` on real servers. These share nothing, so one is linearizable and two are not. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { it } from "vitest";
import { inProcess } from "../../../command/in-process.ts";
import { load, systemFolders } from "../system-folder.ts";

const folderWith = systemFolders();

it.concurrent("an expected invalid history holds, and leaves its page, logs and history", async ({
  expect,
}) => {
  const { cli, read } = folderWith(`steps:
  - do: [{ isolate: B }, { put: { node: A, key: k, value: milk } }, { get: { node: B, key: k } }]
expect: [{ check: { model: register, is: invalid } }]`);
  const { code, stdout } = await cli("run a.yaml --allow-code");
  expect(stdout).toContain("Not linearizable: a read found");
  expect(stdout.match(/^fault.*/gm)).toEqual([expect.stringMatching(/partition .*: affected no traffic/)]);
  expect([code, /^report:.*/m.exec(stdout)?.[0]]).toEqual([0, `report:   ${join("run-a-1", "report.html")}`]);
  // The run stops its servers, which no export may show as a fault.
  expect((await cli("export run-a-1 --format csv")).stdout).toMatch(/^(?![^]*stopped)[^]*partition/);
  expect(read("run-a-1/nodes/B.log")).toContain("hello");
  expect((await cli("check run-a-1/history.jsonl --model register")).code).toBe(1);
  expect((await cli("run run-a-1/scenario.yaml --allow-code --out again")).code).toBe(0);
});

it.concurrent("a server that ends by itself is a finding, with its last output", async ({ expect }) => {
  const step = '{ call: { node: A, request: { kind: do, value: "process.exit(3)" } } }';
  const { cli } = folderWith(
    `steps: [{ do: ${step} }]\nend: 1h\nexpect: [{ event: { name: start } }]`,
    "[A]",
  );
  const { code, stdout } = await cli("run a.yaml --allow-code");
  expect(code).toBe(1);
  expect(stdout).toMatch(/exit code 3[^]*hello[^]*^verdict: violated$/m);
});

it.concurrent("a start that fails has no faults", async ({ expect }) => {
  const first = 'if ("{node}" === "A") process.exit(3); await new Promise(() => setInterval(() => {}, 999))';
  const { code, stdout } = await folderWith(load, "[A, B]", first).cli("run a.yaml --allow-code --json");
  expect([code, JSON.parse(stdout)]).toMatchObject([2, { faults: [] }]);
});

it.skipIf(process.platform !== "linux").concurrent(
  "a bypass that is found after the last step has not ended the run early",
  async ({ expect }) => {
    const dial = "global.past = require('net').connect(PORT, '127.0.0.1').on('error', () => {})";
    const step = `{ call: { node: B, request: { kind: do, value: "${dial}; await require('events').once(past, 'connect')" } } }`;
    const { cli, read } = folderWith(
      `steps: [{ do: ${step} }]\nexpect: [{ event: { name: start } }]`,
      "[A, B]",
      "global.PORT = {first.main.listen.port}",
    );
    const { code, stdout } = await cli("run a.yaml --allow-code --junit report.xml");
    expect(stdout).toMatch(/^verdict: unknown\n {2}B talks to A past the lab/m);
    expect(stdout + read("report.xml")).not.toMatch(/ended early|reaches its end/);
    expect(code).toBe(2);
  },
);

/** A network of its own, whose only interface is loopback. So no other machine reaches a port that is opened there. */
const alone = ["unshare", "-Urn", "sh", "-c", 'ip link set lo up && exec "$@"', "sh"];
const canBeAlone = spawnSync(alone[0]!, [...alone.slice(1), "true"]).status === 0;

it.skipIf(!canBeAlone).concurrent(
  "a server that listens beyond loopback gets a warning",
  async ({ expect }) => {
    const first =
      'require("net").createServer().listen(7000 + {index}, {index} > 1 ? "0.0.0.0" : "127.0.0.1")';
    const { cli } = folderWith("expect: [{ event: { name: start } }]", "[A, B]", first);
    const { code, stdout } = await cli("run a.yaml --allow-code", undefined, alone);
    expect(stdout.match(/^warning.*/gm)).toEqual([
      expect.stringContaining("B listens on 0.0.0.0:7002, so other machines may reach it"),
    ]);
    expect(code).toBe(0);
  },
);

it.concurrent("a hunt keeps its first failure", async ({ expect }) => {
  const { cli, has, read } = folderWith(load);
  const { code, stdout } = await cli("hunt a.yaml --allow-code --jobs 1 --minimise 0 --junit report.xml");
  expect(stdout).toContain("A seed repeats the requests and faults, not the run");
  expect(stdout).toContain("1 of 10 seeds run, 1 failed.");
  expect([code, has("hunt-a/seed-1/violation.html"), has("hunt-a/seed-1-smallest")]).toEqual([
    1,
    true,
    false,
  ]);
  expect(read("report.xml")).toContain('tests="1" failures="1" errors="0"');
});

it.concurrent("a hunt whose runs hold keeps none", async ({ expect }) => {
  const { cli } = folderWith(load, "[A]");
  const { code, stdout } = await cli("hunt a.yaml --allow-code --seeds 1..2 --jobs 2 --json");
  expect([code, JSON.parse(stdout)]).toMatchObject([0, { verdict: "holds", done: 2, kept: [] }]);
});

it.skipIf(process.platform === "win32").concurrent("Ctrl+C leaves nothing of a run", async ({ expect }) => {
  const { cli, left, read } = folderWith("load: { for: 1h }", "[A]", 'console.log("pid", process.pid)');
  const { code, stdout } = await cli("run a.yaml --allow-code", "a load for");
  expect(stdout).toContain("The run was cancelled.");
  expect([code, left()]).toEqual([2, []]);
  expect(() => process.kill(Number(/pid (\d+)/.exec(read("run-a-1/nodes/A.log"))![1]), 0)).toThrow("ESRCH");
});

it.for([
  ["run a.yaml", /all your rights:\n.*tiny\.yaml\n.*puppet\.mjs.*\n.*puppet-driver\.mjs\n.*--allow-code/],
  ["simulate a.yaml --allow-code", /cannot be simulated: play the scenario with "lightcone run"/],
] as const)("%s starts nothing", ([words, sentence], { expect }) => {
  const { cwd, has } = folderWith(load);
  const { status, stderr } = inProcess(words.split(" "), { cwd });
  expect(stderr).toMatch(sentence);
  expect([status, has("run-a-1"), has("hunt-a")]).toEqual([2, false, false]);
});
