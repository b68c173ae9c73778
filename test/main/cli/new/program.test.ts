/** `lightcone new program`: each starter passes echo by the commands that are printed with it. */
import { expect, it } from "vitest";
import { isMissing } from "../../../installed.ts";
import { studentFolder } from "../../kinds/program/cli/student.ts";

function passesEcho(words: string): void {
  const { start, shell } = studentFolder();
  const commands = start(words);
  const test = `${commands.pop()!} --time-limit 0.2 --rate 100`;
  for (const build of commands) expect(shell(build)).toMatchObject({ status: 0, stderr: "" });
  const { status, stdout, stderr } = shell(test);
  expect(stdout + stderr).toContain("verdict: valid");
  expect(stdout + stderr).not.toMatch(/note|warning/);
  expect(status).toBe(0);
}

it("in JavaScript", () => passesEcho("'my node.mjs'"));
it.skipIf(isMissing("python3"))("in Python", () => passesEcho("node --language Python"));
// The first build on a machine compiles Go's standard library.
it.skipIf(isMissing("go"))("in Go", { timeout: 300_000 }, () => passesEcho("main.go"));

it("refuses a name without a language, and keeps a file that exists", () => {
  const { shell, change, read, start } = studentFolder();
  expect(shell("lightcone new program node.rs")).toMatchObject({ status: 2, stdout: "" });
  start("node.js");
  change("node.js", "Your node", "My work");
  expect(shell("lightcone new program node.js").stderr).toBe(
    "node.js exists already: choose another name.\n",
  );
  expect(read("node.js")).toContain("My work");
});
