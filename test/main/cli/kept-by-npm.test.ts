/** The variables are those that npm 10 and 11 set for a flag before "--". test/main/build.test.ts starts a real npm. */
import { expect, it } from "vitest";
import { inProcess } from "../../command/in-process.ts";

const inPowerShell = 'In PowerShell, also write npm.cmd for npm, or the "--" is lost.';

const throughNpm = (script: string, line: string, kept: string) => {
  const setting = kept === "no-open" ? { npm_config_open: "" } : { [`npm_config_${kept}`]: "true" };
  return inProcess(line.split(" "), { env: { npm_lifecycle_event: script, ...setting } });
};

it.each([
  ["start", "lab browser", "host", "npm start -- --host <kind>"],
  ["start", "lab", "no-open", "npm start -- --no-open"],
  ["lightcone", "lab browser", "host", "npm run -s lightcone -- lab --host <kind>"],
  ["lightcone", "export a b.html", "output", "npm run -s lightcone -- export --output <file>"],
  ["lightcone", "new algorithm a paxos", "from", "npm run -s lightcone -- new algorithm --from <algorithm>"],
  ["lightcone", "check a.jsonl", "model", "npm run -s lightcone -- check --model <name>"],
])("the script %s with the words %s names the flag that npm has kept", (script, line, kept, example) => {
  const { status, stderr } = throughNpm(script, line, kept);
  expect(stderr).toContain(
    `npm has kept --${kept} for itself: put "--" before the flags, as in ${example}\n  ${inPowerShell}\n`,
  );
  expect(status).toBe(2);
});

it.each([
  ["has kept no flag of the command", "lightcone", "fund"],
  ["runs another script", "test", "output"],
])("too many arguments are not blamed on an npm that %s", (_, script, kept) => {
  const { stderr } = throughNpm(script, "export a b.html", kept);
  expect(stderr).toContain("too many arguments");
  expect(stderr).not.toContain("npm");
});

it("a setting of npm with the name of a flag does not stop a command that is right", () => {
  const line = "export 01-happens-before --format mermaid";
  expect(throughNpm("lightcone", line, "key").status).toBe(0);
});
