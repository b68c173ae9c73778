/** `lightcone maelstrom test` as a student types it, on real processes. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import type { Figures } from "../../../../../shared/kinds/program/scenario/figures.ts";
import { wordsOf } from "../../../../docs/guides/guide.ts";
import { cliEntry } from "../../../../entries.ts";
import { eventually } from "../../../../eventually.ts";
import { skipped } from "../../../../skipped.ts";
import { binOf, studentFolder } from "./student.ts";

const flood = `-w broadcast ${binOf("wrong/broadcast-flood")} --node-count 3 --topology line --final-wait 0.3`;

it("a lost broadcast: the sentences, the figures, the page, the report, and no second run", () => {
  const { test, read, shell, cwd } = studentFolder();
  const faults = "--time-limit 1 --rate 60 --nemesis partition";
  const { status, stdout } = test(`${flood} ${faults} --seed 5 --test-count 2 --junit report.xml`);
  expect(stdout).toMatch(/^run 1 of 2: broadcast with broadcast-flood.mjs: 3 nodes, .* seed 5\n/);
  expect(stdout).toMatch(
    /^Message \d+ was acknowledged and is lost[^]*^violated [^]*is lost.*\nverdict: invalid$/m,
  );
  expect(stdout).toMatch(/^values +\d+ stable, [1-9]\d* lost/m);
  expect(stdout).toMatch(/^report: +run-broadcast-5.report.html$/m);
  expect(stdout).toMatch(
    new RegExp(`^again: +lightcone maelstrom test --seed 5 -w broadcast .* ${faults}$`, "m"),
  );
  expect(status).toBe(1);
  expect(readdirSync(cwd).sort()).toEqual(["latest", "report.xml", "run-broadcast-5"]);
  expect(read("report.xml")).toMatch(/<failure type="violated" message="Message \d+ was acknowledged/);
  expect(read("run-broadcast-5/verdict.json")).toMatch(/"holds": ?"\d+"/);
  expect(shell("lightcone why run-broadcast-5").stdout).toMatch(
    /^Why did the run fail\?\nMessage (\d+) was acknowledged.*\n[^]*\(message \1\) \[message lost\]/,
  );
  const events = shell("lightcone events run-broadcast-5").stdout;
  expect(events).toMatch(/send BROADCAST to n\d \{"type":"broadcast","message":\d+/);
  expect(events).toMatch(/workload-failed Message \d+ was acknowledged.*\n$/);
});

it("counts the messages of a flood exactly, and judges each limit by itself", () => {
  const { test, read } = studentFolder();
  const limits = "--max-msgs-per-op 0.1 --max-stable-latency 60000";
  const { status, stdout } = test(`${flood} --time-limit 0.4 --rate 100 ${limits} --seed 1 --out run --json`);
  const { result, figures, verdict } = JSON.parse(stdout) as {
    result: string;
    figures: Figures;
    verdict: object;
  };
  const { stats, net, workload } = figures;
  const broadcasts = stats["by-f"]["broadcast"]!.count;
  expect(broadcasts).toBeGreaterThan(0);
  // Each value crosses both links of the line once.
  expect(net!.servers).toMatchObject({
    "msg-count": 2 * broadcasts,
    "msgs-per-op": (2 * broadcasts) / stats.count,
  });
  // Each node also gets init and topology.
  expect(net!.clients["msg-count"]).toBe(2 * (stats.count + 2 * 3));
  expect(workload).toMatchObject({ "stable-count": broadcasts, "lost-count": 0 });
  expect(verdict).toMatchObject({
    results: [{ verdict: "holds" }, { verdict: "violated" }, { verdict: "holds" }],
  });
  expect([result, status]).toEqual(["invalid", 1]);
  expect(JSON.parse(read("run/figures.json"))).toEqual(figures);
});

it("shows what a program prints as text, and repeats with the next seed", () => {
  const { test, start, change } = studentFolder();
  start("node.js");
  change(
    "node.js",
    "function start() {",
    String.raw`$& log("\x1b[2Jerr\x07"); console.log("\x1b]0;out\x07");`,
  );
  const logs = "--log-stderr --log-net-send --log-net-recv";
  const { status, stdout, stderr } = test(
    `-w echo --bin 'node node.js' --nodes n1 --time-limit 0.1 --rate 100 --test-count 2 --out run ${logs}`,
  );
  expect((stdout + stderr).replaceAll("\n", "")).not.toMatch(/\p{Cc}/u);
  expect(stderr).toContain(String.raw` n1 \u001b[2Jerr\u0007`);
  expect(stderr).toMatch(/ send .*"echo_ok"/);
  expect(stderr).toMatch(/ recv .*"init"/);
  expect(stdout).toContain(String.raw`\u001b]0;out`);
  const [first, second] = [...stdout.matchAll(/^run \d of 2: .* seed (\d+)$/gm)].map(([, seed]) =>
    Number(seed),
  );
  expect([second, status]).toEqual([first! + 1, 0]);
});

it("reports a program that is missing, and one that ends at once", () => {
  const { test, read, cwd } = studentFolder();
  expect(test("-w echo --bin ./gone --junit report.xml")).toMatchObject({ status: 2, stdout: "" });
  expect(read("report.xml")).toMatch(/<error type="unknown" message="There is no file .*gone/);
  writeFileSync(join(cwd, "ends.js"), 'console.error("<no & never>"); process.exit(3);');
  const { status, stdout } = test("-w echo --bin 'node ends.js' --node-count 1 --junit report.xml");
  expect(stdout).toMatch(/code 3[^]*<no & never>[^]*verdict: invalid/);
  expect(read("report.xml")).toMatch(/<failure[^]*&#60;no &#38; never&#62;/);
  expect(status).toBe(1);
});

it.skipIf(skipped(process.platform === "win32", "Ctrl+C, which a test cannot send on Windows"))(
  "Ctrl+C ends a run as unknown, and keeps its folder",
  async () => {
    const { cwd, read } = studentFolder();
    const words = wordsOf(
      `maelstrom test -w echo ${binOf("echo")} --node-count 1 --rate 50 --out run --log-net-send`,
    );
    const child = spawn(process.execPath, [cliEntry, ...words], { cwd });
    let said = "";
    for (const stream of [child.stdout, child.stderr])
      stream.on("data", (text: Buffer) => (said += text.toString()));
    const closed = once(child, "close");
    try {
      await eventually(() => expect(said).toContain("echo_ok"));
    } finally {
      child.kill("SIGINT");
    }
    expect(await closed).toEqual([2, null]);
    expect(said).toMatch(/^verdict: unknown\n {2}The run ended early\.\n {2}The run was cancelled\.$/m);
    expect(read("run/run.json")).toContain('"verdict": "unknown"');
  },
);

it.skipIf(skipped(process.platform === "win32", "Windows has no such signals")).each([
  ["SIGKILL", 2],
  ["SIGUSR2", 1],
])("a kill from outside is no crash: %s gives the exit code %i", (signal, code) => {
  const { test, cwd } = studentFolder();
  const echo = JSON.stringify(join(import.meta.dirname, "../../../../programs/echo.mjs"));
  writeFileSync(
    join(cwd, "ends.mjs"),
    `import ${echo}; setTimeout(() => process.kill(process.pid, "${signal}"), 500);`,
  );
  const { status, stdout } = test(`-w echo --bin "node '${join(cwd, "ends.mjs")}'" --node-count 1`);
  expect(stdout).toContain(`n0 was ended by ${signal}`);
  expect(status).toBe(code);
});

it("prints the scenario, with notes on words that have no effect", () => {
  const { stdout, stderr } = studentFolder().test(
    `${flood} --nemesis partition kill --no-ssh --print-scenario`,
  );
  expect(stdout).toContain("faults: [partition]");
  expect(stderr).toMatch(/^note: --no-ssh has no effect.*\nnote: "kill" goes to your program/);
});

it("says what to use for serve", () => {
  expect(studentFolder().shell("lightcone maelstrom serve -p 8080")).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("lightcone lab FOLDER") as string,
  });
});
