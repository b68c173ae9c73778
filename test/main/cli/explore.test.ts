/** `lightcone explore`, as docs/algorithms.md describes it. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { codeBlocks, guideText, sectionOf } from "../../docs/guides/guide.ts";
import { itRunsItsBlocks } from "../../docs/runs-its-blocks.ts";
import { cliEntry } from "../../entries.ts";
import { eventually } from "../../eventually.ts";
import { algorithmFolder, exampleWith } from "./algorithm-folder.ts";

it("prints what the manual shows, and counts the same on one core", () => {
  const { lightcone, read } = algorithmFolder();
  const { text, prints: printed } = codeBlocks(sectionOf(guideText("algorithms.md"), "Explore"))[0]!;
  const command = text.replace("lightcone ", "").trim();
  const { status, stdout } = lightcone(`${command} --junit held.xml`);
  expect(stdout).toContain(printed);
  expect(status).toBe(0);
  expect(read("held.xml")).toContain('tests="1" failures="0" errors="0"');
  expect(lightcone(`${command} --jobs 1 --timeouts 4 --crashes 2`).stdout).toContain("all 35,740 states");
});

it("leaves a counterexample of a user's file, which repeats after the file has changed", () => {
  const { lightcone, write, read } = algorithmFolder();
  write("mutex.ts", read("mutex.ts").replace("++s.oks < peers.length", "++s.oks < 1"));
  const { status, stdout } = lightcone("explore mutex.ts --out found");
  expect(stdout).toContain(
    '"one inside" is broken after 6 steps. No run within these bounds fails in fewer steps.',
  );
  expect(stdout).toMatch(
    /all steps of the minimised run[^]*\n\* 6 .* gets OK[^]*\nreport: +\S+report.html\n$/,
  );
  expect(stdout).toMatch(/timeline: lightcone lab found.counterexample\n/);
  expect(status).toBe(1);
  expect(read("found/counterexample/report.html")).toContain("one inside");
  write("mutex.ts", "broken");
  const again = lightcone(`${/again: lightcone (.*)/.exec(stdout)![1]} --compare found/counterexample`);
  expect(again.stdout).toContain('"one inside" is false');
  expect(again.stdout).not.toContain("differs");
});

it("finds a mistake in a handler, and names its line", () => {
  const { lightcone, write } = algorithmFolder();
  write("mutex.ts", exampleWith("while (true);"));
  const { status, stdout } = lightcone("explore mutex.ts --jobs 1");
  expect(stdout).toContain("A handler fails after 5 steps.");
  expect(stdout).toContain("mutex.ts:23: The loop has not ended");
  expect(status).toBe(1);
});

it.each([
  ["--memory 200M", "memory"],
  ["--time 1s", "time"],
])("does not say that it holds when %s ends it", (flag, ended) => {
  const { status, stdout } = algorithmFolder().lightcone(`explore paxos --jobs 1 --json ${flag}`);
  expect(JSON.parse(stdout)).toMatchObject({ verdict: "unknown", ended, counterexample: null });
  expect(status).toBe(2);
});

it.skipIf(process.platform === "win32")("says how far it came when it is interrupted", async () => {
  const { cwd } = algorithmFolder();
  const child = spawn(process.execPath, [cliEntry, "explore", "paxos", "--junit", "a.xml"], { cwd });
  const output = child.stdout.toArray();
  await eventually(() => expect(existsSync(join(cwd, "a.xml"))).toBe(true));
  child.kill("SIGINT");
  expect(await once(child, "exit")).toEqual([2, null]);
  expect((await output).join("")).toContain("verdict: unknown\nNot finished, because it was interrupted");
});

it("finds a deadlock, and leaves a run that repeats it", () => {
  const { lightcone } = algorithmFolder();
  const { status, stdout } = lightcone(`explore mutex.ts --jobs 1 --settings '{"links":"lossy"}'`);
  expect(stdout).toContain('"nobody waits" is broken after 1 step.');
  expect(status).toBe(1);
  expect(lightcone(/again: lightcone (.*)/.exec(stdout)![1]!).stdout).toContain(
    '"nobody waits" is false at the end',
  );
});

it("takes the name of a published bug", () => {
  const { stdout } = algorithmFolder().lightcone("explore raft-figure-8 --depth 1 --jobs 1 --json");
  expect(JSON.parse(stdout)).toMatchObject({
    ended: "finished",
    unreached: expect.arrayContaining(["on.VOTE"]),
  });
});

it("refuses a scenario", () => {
  expect(algorithmFolder().lightcone("explore storm-kv")).toMatchObject({
    status: 2,
    stderr: expect.stringContaining("storm-kv is not an algorithm"),
  });
});

itRunsItsBlocks();
