/** A scenario with relative paths names the same files as with full ones, and those of a copy when it is copied. */
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join, parse } from "node:path";
import { expect, it } from "vitest";
import { withFormerPaths } from "../../../main/scenario/former-paths.ts";
import { scenarioIn } from "../../../main/scenario/read-scenario.ts";
import { fullPathsOf, withRelativePaths } from "../../../main/scenario/relative-paths.ts";
import { temporaryDir } from "../lab/temporary.ts";

const program = (command: string[]) => ({
  kind: "program",
  nodes: 1,
  settings: { command, workload: "echo" },
});

const examples = [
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
] as const;

function twoCopies(): [string, string] {
  const [first, second] = [temporaryDir(), temporaryDir()];
  mkdirSync(join(first, "src"));
  for (const file of ["a b.js", "plan.txt"]) writeFileSync(join(first, "src", file), "");
  cpSync(first, second, { recursive: true });
  return [first, second];
}

it.each(examples)("finds %s in the copy of a project", (_, parts, files) => {
  const [first, second] = twoCopies();
  const text = withRelativePaths(
    scenarioIn(JSON.stringify({ name: "a", ...parts }), "a", first),
    join(first, "test"),
  );
  expect(text).toContain('"../src/a b.js"');
  expect(fullPathsOf(scenarioIn(text, "a", join(second, "test")))).toEqual(
    files.map((file) => join(second, file)),
  );
});

it.each(examples)(
  "the scenario of a hunt's run finds %s in a copy, and also when it was moved alone",
  (_, parts, files) => {
    const [first, second] = twoCopies();
    const original = scenarioIn(`${JSON.stringify({ name: "a", ...parts })}\n`, "a", first);
    const text = withFormerPaths(original, join(first, "hunt", "seed-1"));
    const inCopy = scenarioIn(text, "a", join(second, "hunt", "seed-1"));
    expect(fullPathsOf(inCopy)).toEqual(files.map((file) => join(second, file)));
    expect(inCopy.formerPaths).toBeUndefined();

    const moved = scenarioIn(text, "a", join(first, "archive", "hunt", "seed-1"));
    expect(moved).toEqual({ ...original, formerPaths: files.map((file) => join(first, file)) });
    // An editor may remove the last line end.
    expect(scenarioIn(text.trimEnd(), "a", join(first, "archive", "hunt", "seed-1"))).toEqual(moved);

    const corrected = scenarioIn(text.replaceAll(/(?<!# .*)\.\.\/\.\.\//g, "./"), "a", second);
    expect(fullPathsOf(corrected)).toEqual(files.map((file) => join(second, file)));
    expect(corrected.formerPaths).toBeUndefined();
  },
);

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
