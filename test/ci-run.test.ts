/** The real `.ci/run` and the real reporter, in a project whose scripts are tiny. */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { shellWord } from "../main/files/path.ts";
import manifest from "../package.json" with { type: "json" };

const root = join(import.meta.dirname, "..");
const vitest = `node ${shellWord(join(root, "node_modules/vitest/vitest.mjs"))} run --configLoader native`;

/** Each script that is not given passes. */
function projectWith(scripts: Record<string, string>, files: Record<string, string> = {}) {
  const folder = mkdtempSync(join(tmpdir(), "lightcone ci-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  cpSync(join(root, ".ci/run"), join(folder, ".ci/run"));
  mkdirSync(join(folder, "node_modules"));
  const passing = Object.fromEntries(Object.keys(manifest.scripts).map((name) => [name, `echo ran ${name}`]));
  for (const [name, text] of Object.entries({
    "package.json": JSON.stringify({ scripts: { ...passing, ...scripts } }),
    "package-lock.json": JSON.stringify({ lockfileVersion: 3, packages: {} }),
    ".npmrc": "update-notifier=false",
    ".ci/tools": "#!/bin/sh",
    ".ci/as-user": '#!/bin/sh\n"$@"',
    ...files,
  }))
    writeFileSync(join(folder, name), text, { mode: 0o755 });

  const run = (command: string) => {
    const env = { ...process.env, CI_LIMIT_SECONDS: "150", NODE_OPTIONS: "" };
    const { status, stdout } = spawnSync("bash", ["-c", `${command} 2>&1`], {
      cwd: folder,
      env,
      encoding: "utf8",
    });
    return { status, output: stdout, summary: stdout.split("== Summary")[1] ?? "" };
  };
  return { folder, run };
}

const commandsIn = (text: string): string[] => text.match(/(?<=^ {2}repeat: ).*/gm) ?? [];

describe.skipIf(process.platform === "win32")(".ci/run", () => {
  it("runs each stage and each check after a failure, and lists all that failed", () => {
    const { run } = projectWith({
      "format:check": "exit 1",
      types: "exit 2",
      "test:broken": "test stores =",
    });
    const { status, output, summary } = run(".ci/run full");
    expect(status).toBe(1);
    expect(output.match(/(?<=^ran ).*/gm)?.join(" ")).toBe(
      "prepare lint dead-code test test:in-process test:listed smoke browser test:sweeps test:shipped test:browser test:real test:systems test:core",
    );
    expect(summary).toContain("passed   stores");
    expect(commandsIn(summary)).toEqual([
      "npm run -s format:check",
      "npm run -s types",
      "npm run -s test:broken -- cores",
    ]);
    expect(run(".ci/run sweeps").status).toBe(0);
  });

  it("runs only the first four stages as the gate, and prints the time and CPU time of each", () => {
    const { status, summary } = projectWith({ "test:sweeps": "exit 1" }).run(".ci/run");
    expect(status).toBe(0);
    const passed = summary.match(/(?<=\dm\d\ds +\d+m\d\ds {2}passed {3}).*/g);
    expect(passed?.filter((name) => name !== "tools").join(" ")).toBe(
      "install check quick in-process listed",
    );
  });

  it("runs no stage after a failed installation", () => {
    const { status, summary } = projectWith({ prepare: "exit 1" }).run(".ci/run");
    expect(status).toBe(1);
    expect(summary).toMatch(/NOT RUN {2}check[^]*repeat: npm ci[^]*The installation failed/);
  });

  it("stops at its time limit, and names what is left", () => {
    const { run } = projectWith({ "test:sweeps": "sleep 100" });
    const { status, summary } = run("CI_LIMIT_SECONDS=2 .ci/run sweeps stores");
    expect(status).toBe(1);
    expect(summary).toMatch(/NOT RUN {2}stores[^]*time limit of 2 s.* \.ci\/run sweeps stores/);
  });

  it("ends the processes of a stage when it is interrupted", async () => {
    const { folder, run } = projectWith({ "test:sweeps": "sleep 100 & echo $! > pid; kill $RUN; wait" });
    expect(run("RUN=$$ exec .ci/run sweeps").summary).toMatch(/STOPPED {2}sweeps[^]*interrupted/);
    const pid = readFileSync(join(folder, "pid"), "utf8").trim();
    await expect.poll(() => run(`ps -o stat= -p ${pid}`).output.trim()).toMatch(/^$|^Z/);
  });

  it("lists failed tests, hooks and files, and unhandled errors, each with a command that repeats only it", () => {
    const title = 'it\'s "$HOME" (a|b) `x` \\ [é]!\n*';
    const { run } = projectWith(
      { "test:sweeps": vitest },
      {
        "vitest.config.mjs": `import { ShortReporter } from ${JSON.stringify(join(root, "test/reporter.ts"))};
          export default { test: { globals: true, maxWorkers: 1, reporters: [new ShortReporter()] } };`,
        "a b.test.js": `describe("group", () => it(${JSON.stringify(title)}, () => { throw Error("in a test"); }));
          describe("hook", () => { beforeAll(() => { throw Error("in a hook"); }); it("passes", () => {}); });`,
        "load.test.js": `throw Error("in a file");`,
        "late.test.js": `it("passes", () => new Promise((done) => { Promise.reject(Error("in a promise")); setTimeout(done); }));`,
      },
    );
    const { summary } = run(".ci/run sweeps");
    expect(summary.match(/(?<=in a )\w+/g)?.toSorted()).toEqual(["file", "hook", "promise", "test"]);
    for (const command of commandsIn(summary))
      expect(new Set(commandsIn(run(command).output))).toEqual(new Set([command]));
  });
});
