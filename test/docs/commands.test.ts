/** Every command of the manual is run: here, or by the test that its block names (shell-blocks.ts). */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { lightconeProgram } from "../../main/cli/program.ts";
import manifest from "../../package.json" with { type: "json" };
import { followText, itFollows, lacksShell, readerOf, serving } from "./follow-page.ts";
import { asInstalled, shellLines, textOfFile, wordsOf } from "./guides/guide.ts";
import { hiddenCommands, looseCommands, scriptOf } from "./loose-commands.ts";
import { itRunsItsBlocks } from "./runs-its-blocks.ts";
import { commandsLeftToTests, isScriptOfCi, marksOf, pagesOfManual, shellBlocks } from "./shell-blocks.ts";

const pages = pagesOfManual();

/** The only commands that no test runs as they stand. */
const notRun = [
  // .ci/install runs them with a prefix of its own.
  "npm install -g .",
  "npm uninstall -g lightcone",
  // It downloads. The workflow of each push runs it.
  "npx install-electron",
  // They need Docker's engine. test/engines builds the Dockerfile with buildah, and starts the services with podman.
  "docker build -t lightcone .",
  "docker compose up --build --wait",
  "docker compose logs lab",
  // The part that the benches of programs have in common.
  "lightcone maelstrom test --seed 1",
];

/** What is wrong with the `by=` of a page's blocks. */
const falseClaims = (text: string): string[] =>
  shellBlocks(text).flatMap((block) => {
    const { by } = marksOf(block);
    const absent = by.filter((path) => !existsSync(join(import.meta.dirname, "../..", path)));
    if (by.length === 0 || absent.length > 0) return absent.map((path) => `${path} does not exist`);
    const tests = by.filter((path) => !isScriptOfCi(path));
    if (tests.length === 0) return commandsLeftToTests(block).map((command) => `no script has ${command}`);
    return tests
      .filter(
        (path) => !/\.(?:test|engine)\.ts$/.test(path) || !/^itRunsItsBlocks\(\);$/m.test(textOfFile(path)),
      )
      .map((path) => `${path} is not a test that calls itRunsItsBlocks`);
  });

/** Rejects unless the command exists and takes these words. Nothing runs. */
async function parse(line: string): Promise<void> {
  const program = await lightconeProgram();
  const words = wordsOf(line).slice(1);
  if (words[0]!.startsWith("-")) return;
  const command = program.commands.find((each) => each.name() === words[0]);
  if (command === undefined) throw new Error(`There is no such command: ${line}`);
  if (words.length === 1 || words.includes("--help")) return;
  for (const each of [command, ...command.commands]) {
    each.action(() => undefined).configureOutput({ outputError: () => undefined, writeErr: () => undefined });
    each.exitOverride(({ message }) => {
      throw new Error(`${line}\n${message}`);
    });
  }
  // The program itself would prepare this process for a node, with handlers that end it.
  await command.parseAsync(words.slice(1), { from: "user" });
}

describe.each(pages)("%s", (page) => {
  const text = textOfFile(page);

  it("leaves blocks only to tests that run them", () => expect(falseClaims(text)).toEqual([]));

  it("has no command to paste outside of its sh blocks", () =>
    expect(hiddenCommands(text).filter((line) => !notRun.includes(line))).toEqual([]));

  it("names commands and scripts that exist, with words that they take", async () => {
    const lines = [...shellLines(text), ...looseCommands(text)];
    for (const line of lines.map(asInstalled).filter((each) => each.startsWith("lightcone ")))
      await parse(line);
    expect(Object.keys(manifest.scripts)).toEqual(
      expect.arrayContaining(lines.flatMap((line) => scriptOf(line) ?? [])),
    );
  });
});

itFollows(
  pages.filter((page) =>
    shellBlocks(textOfFile(page))
      .map(marksOf)
      .some(({ by, isLong }) => by.length === 0 && !isLong),
  ),
  { withLong: false },
);

it.skipIf(lacksShell()).concurrent("npm start opens a lab with five nodes", async (context) => {
  const reader = await readerOf("README.md", context);
  const lab = await serving(reader.open('cd "$PACKAGE"\nnpm start -- --no-open --port 4747'));
  expect(lab.printed()).toContain("5 nodes");
});

const block = (words: string, ...lines: string[]) => ["```" + words, ...lines, "```\n\n"].join("\n");

describe("a wrong page", () => {
  it.skipIf(lacksShell()).concurrent.for([
    ["a file that it has not made", block("sh", "lightcone check history.jsonl"), "ended with 2"],
    ["a failure before the last line", block("sh", "false", "true"), "ended with 1"],
    ["a failure before the expected one", block("sh exit=1", "false", "false"), "ended with 1:"],
    ["another exit code", block("sh exit=1", "true"), "ended with 0, not with 1"],
    ["another output", block("sh", "echo holds") + block("text", "violated"), "The page shows"],
    ["a server that ends", block("sh serves", "lightcone node --node-id=a"), "--data-dir"],
    [
      "a request that is refused",
      block("sh serves", "lightcone node --node-id=a --data-dir=a") +
        block("sh", "curl localhost:8081/api/v2"),
      "404",
    ],
    ["an unknown word", block("sh slow", "true"), '"slow" has no meaning'],
  ])("fails for %s", async ([, text, error], context) => {
    await expect(followText(await readerOf("wrong.md", context), text!)).rejects.toThrow(error);
  });

  it.each([
    ["test/docs/none.test.ts", "test/docs/none.test.ts does not exist"],
    ["test/docs/manual.test.ts", "test/docs/manual.test.ts is not a test that calls itRunsItsBlocks"],
    [".ci/run", "no script has lightcone tidy"],
  ])("cannot leave a block to %s", (path, claim) =>
    expect(falseClaims(block(`sh by=${path}`, "lightcone tidy"))).toEqual([claim]),
  );

  it("cannot hide a command in another block or in running text", () => {
    const text = [
      block("text", "lightcone tidy", "lightcone why RUN", "again: lightcone run it.yaml"),
      block("console", "$ curl -X PUT localhost:8081/livez"),
      "Run `lightcone hunt storm-kv`, `lightcone cluster status`, `lightcone lab --resume` or `kubectl drain`.",
    ];
    expect(hiddenCommands(text.join(""))).toEqual([
      "lightcone tidy",
      "curl -X PUT localhost:8081/livez",
      "lightcone hunt storm-kv",
    ]);
  });

  it("cannot have a synopsis with a wrong command or flag", async () => {
    await expect(parse("lightcone explain RUN")).rejects.toThrow("no such command");
    await expect(parse("lightcone why RUN --verdicts")).rejects.toThrow("unknown option");
  });
});

itRunsItsBlocks();
