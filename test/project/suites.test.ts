/** No test is forgotten: each file is in one suite, and CI runs each suite. It asks Vitest what the scripts would run. */
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import { testFiles } from "../suites.ts";

const root = join(import.meta.dirname, "..", "..");
const scripts: Record<string, string> = manifest.scripts;

/** The scripts that a file of CI calls, and that run Vitest. */
function scriptsIn(file: string): string[] {
  const calls = readFileSync(join(root, file), "utf8").matchAll(
    /^[^#\n]*\bnpm (?:run (?:-s )?)?(test\S*)$/gm,
  );
  return [...new Set([...calls].map(([, name]) => name!))].filter((name) =>
    scripts[name]!.includes("vitest"),
  );
}

async function filesRunBy(script: string): Promise<string[]> {
  const flags = scripts[script]!.split("vitest run ")[1]!.split(" ");
  const words = [join(root, "main", "node.mjs"), "vitest", "list", "--filesOnly", "--json", ...flags];
  const { stdout } = await promisify(execFile)(process.execPath, words, { cwd: root, maxBuffer: 1e7 });
  return (JSON.parse(stdout) as { file: string }[]).map(({ file }) =>
    relative(root, file).replaceAll("\\", "/"),
  );
}

const isLong = (file: string) => file.endsWith(".long.test.ts");

it(".ci/run runs each test file once, but for the long ones", async () => {
  const files = await Promise.all(scriptsIn(".ci/run").map(filesRunBy));
  expect(files.flat().sort()).toEqual(
    testFiles()
      .filter((file) => !isLong(file))
      .sort(),
  );
});

it("the workflow of each push runs the same suites", () => {
  expect(scriptsIn(".github/workflows/ci.yml").sort()).toEqual(scriptsIn(".ci/run").sort());
});

it("the nightly workflow runs the long ones", async () => {
  const files = await Promise.all(scriptsIn(".github/workflows/nightly.yml").map(filesRunBy));
  expect(files.flat().filter(isLong).sort()).toEqual(testFiles().filter(isLong).sort());
});

it("no test file has a name that the suites would miss", () => {
  expect(testFiles("{test,main,shared,renderer}/**/*.{test,spec}.*").sort()).toEqual(testFiles().sort());
});
