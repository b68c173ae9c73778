/** A scenario with relative paths names the same files as with full ones, and those of a copy when it is copied. */
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join, parse } from "node:path";
import { expect, it } from "vitest";
import { scenarioIn } from "../../../main/scenario/read-scenario.ts";
import { fullPathsOf, withRelativePaths } from "../../../main/scenario/relative-paths.ts";
import { temporaryDir } from "../lab/temporary.ts";

const program = (command: string[]) => ({
  kind: "program",
  nodes: 1,
  settings: { command, workload: "echo" },
});

it.each([
  [
    "a program",
    { cluster: program(["node", "src/a b.js", "--plan=src/plan.txt", "-v"]) },
    ["src/a b.js", "src/plan.txt"],
  ],
  ["a module", { cluster: { nodes: 1, modules: ["./src/a b.js"] } }, ["src/a b.js"]],
  [
    "a clock store and a log",
    { cluster: { nodes: 1, storage: { clocks: "./src/a b.js", log: "file", logDir: "logs" } } },
    ["src/a b.js", "logs"],
  ],
  [
    "a workload",
    { cluster: { kind: "etcd" }, load: { for: "1s", workload: "./src/a b.js" } },
    ["src/a b.js"],
  ],
])("finds %s in the copy of a project", (_, parts, files) => {
  const [first, second] = [temporaryDir(), temporaryDir()];
  mkdirSync(join(first, "src"));
  for (const file of ["a b.js", "plan.txt"]) writeFileSync(join(first, "src", file), "");
  cpSync(first, second, { recursive: true });
  const text = withRelativePaths(
    scenarioIn(JSON.stringify({ name: "a", ...parts }), "a", first),
    join(first, "test"),
  );
  expect(text).toContain('"../src/a b.js"');
  expect(fullPathsOf(scenarioIn(text, "a", join(second, "test")))).toEqual(
    files.map((file) => join(second, file)),
  );
});

it("leaves a path that shares only the root with the scenario, and one that a program is going to make", () => {
  const folder = temporaryDir();
  const elsewhere = join(parse(folder).root, "elsewhere", "module.js");
  for (const cluster of [
    { nodes: 1, modules: [elsewhere] },
    program(["node", "-e", join(folder, "new.log")]),
  ]) {
    const read = scenarioIn(JSON.stringify({ name: "a", cluster }), "a", folder);
    expect(withRelativePaths(read, folder)).toBe(read.text);
  }
});
