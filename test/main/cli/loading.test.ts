/** A command loads only its own code, and the window starts without that of lessons. */
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { lightconeProgram } from "../../../main/cli/program.ts";
import { cliEntry } from "../../entries.ts";
import { temporaryDir } from "../lab/temporary.ts";

const root = new URL("../../../", import.meta.url);
const check = "check h.jsonl --model register";

/** Notes the files and the modules of Node that each process loads. */
const observer = `const loaded = [];
require("node:module").registerHooks({
  load(url, context, next) {
    loaded.push(url);
    return next(url, context);
  },
});
process.addListener("exit", () =>
  require("node:fs").appendFileSync("loaded.txt", [...loaded, ...process.moduleLoadList, ""].join("\\n")),
);`;

/** Without an entry, the command runs from its sources, where each module is a file. */
function loadedBy(words: string, entry = "sources.mjs"): string[] {
  const cwd = temporaryDir();
  const history = ["write", "read"].flatMap((f) =>
    ["invoke", "ok"].map((type) => JSON.stringify({ process: 0, type, f, value: 1 })),
  );
  writeFileSync(join(cwd, "h.jsonl"), history.join("\n"));
  writeFileSync(join(cwd, "observer.cjs"), observer);
  writeFileSync(
    join(cwd, "sources.mjs"),
    `import { runCommandLine } from "${root.href}main/cli/bundle.ts";\nawait runCommandLine();`,
  );
  const args = ["--require=./observer.cjs", entry, ...words.split(" ")];
  expect(spawnSync(process.execPath, args, { cwd, encoding: "utf8" })).toMatchObject({ status: 0 });
  return readFileSync(join(cwd, "loaded.txt"), "utf8").replaceAll(root.href, "").split("\n");
}

const matching = (names: readonly string[], pattern: RegExp) => names.filter((name) => pattern.test(name));

it.each(["--version", "--help"])("%s loads no subcommand, and no library but commander", (flag) => {
  const loaded = loadedBy(flag);
  expect(matching(loaded, /^main\/cli\/[\w-]+\.ts/).toSorted()).toEqual(
    ["arguments", "bundle", "help", "kept-by-npm", "program", "subcommands"].map(
      (name) => `main/cli/${name}.ts`,
    ),
  );
  expect(matching(loaded, /node_modules\/(?!commander)|^(main|shared)\/kinds\/\w+\//)).toEqual([]);
});

it("a check of a history loads no lab, node, simulator, scenario parser or session", () => {
  const loaded = loadedBy(check);
  expect(loaded).toContain("main/cli/check/check.ts");
  expect(matching(loaded, /^main\/(lab|worker|sessions|storage|kinds\/\w+)\//)).toEqual([]);
  expect(matching(loaded, /^shared\/(simulation\/|scenario\/parse)|node_modules\/(yaml|ws|zod)\//)).toEqual(
    [],
  );
});

it.each(["--version", "--help", check])("the built %s loads neither SQLite nor HTTP", (words) => {
  const loaded = loadedBy(words, cliEntry);
  expect(loaded).toContain("NativeModule zlib");
  expect(matching(loaded, /better-sqlite3|^NativeModule (http|tls)$/)).toEqual([]);
});

it("the description of new names each of its subcommands", async () => {
  const program = await lightconeProgram();
  const starters = program.commands.find((command) => command.name() === "new")!;
  for (const starter of starters.commands)
    expect(starters.description()).toContain(`new ${starter.name()} NAME`);
});

const read = (file: string) => readFileSync(new URL(`dist/renderer/${file}`, root), "utf8");

it("the window starts without the scenario parser, the checkers, the store's core and the commands' schemas", () => {
  // These two scripts are made of no modules, so they have no map.
  const sources = read("index.html")
    .match(/assets\/(?!rolldown-runtime|failure-)[\w.-]+\.js/g)!
    .flatMap((script) => (JSON.parse(read(`${script}.map`)) as { sources: string[] }).sources);
  expect(matching(sources, /\/shell\/shell\.tsx$/)).toHaveLength(1);
  expect(
    matching(sources, /node_modules\/yaml\/|\/(scenario\/parse|model-table|replica|contract\/contract)\.ts$/),
  ).toEqual([]);
});
