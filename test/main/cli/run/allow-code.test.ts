/** Code that a scenario names runs only with the user's agreement. */
import { existsSync, mkdirSync, readdirSync, realpathSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { codeBlocks, guideText, wordsOf } from "../../../docs/guides/guide.ts";
import { temporaryDir } from "../../lab/temporary.ts";
import { storeWith } from "../../plug-ins/stores.ts";
import { inProcess } from "../../../command/in-process.ts";

const example = codeBlocks(guideText("modules.md")).findLast(({ language }) => language === "yaml")!.text;

function setUp(text: string) {
  const cwd = realpathSync(temporaryDir());
  mkdirSync(join(cwd, "mine"));
  writeFileSync(join(cwd, "mine", "a.yaml"), text);
  const store = storeWith(
    join(cwd, "mine"),
    "my-store.js",
    "",
    'fs.writeFileSync(`${import.meta.dirname}/ran`, "");',
  );
  const lightcone = (...args: string[]) => inProcess(args, { cwd });
  return { cwd, store, lightcone, hasRun: () => existsSync(join(cwd, "mine", "ran")) };
}

it.each(["simulate", "run", "hunt", "export --output a.html"])("%s refuses without the flag", (command) => {
  const { cwd, store, lightcone, hasRun } = setUp(example);
  const { status, stderr } = lightcone(...command.split(" "), "mine/a.yaml");
  expect(stderr).toBe(
    `mine/a.yaml names code, which would run with all your rights: ${store}. If you trust it, add --allow-code.\n`,
  );
  expect([status, hasRun(), readdirSync(cwd)]).toEqual([2, false, ["mine"]]);
});

it("run plays the manual's scenario with the flag, and leaves no logs", () => {
  const { cwd, lightcone, hasRun } = setUp(
    example.replace("storage: {", "storage: { log: file, logDir: logs,"),
  );
  const { status, stdout } = lightcone("run", "mine/a.yaml", "--allow-code");
  expect([status, hasRun()], stdout).toEqual([0, true]);
  expect(readdirSync(join(cwd, "mine", "logs"))).toEqual([]);
});

it("the command that a hunt prints works, although the minimised scenario is in another folder", () => {
  const { lightcone } = setUp(
    example
      .replace("{ restart: A }", "{ restart: { node: A, clock: lose } }")
      .replace("unique-ids: true", "operations: { count: 9 }"),
  );
  const { stdout } = lightcone(
    "hunt",
    "mine/a.yaml",
    "--allow-code",
    "--seeds=1..1",
    "--budget=3",
    "--jobs=1",
  );
  const again = wordsOf(/again: lightcone (.*)/.exec(stdout)![1]!);
  expect(again.at(-1)).toBe("--allow-code");
  expect(lightcone(...again).status).toBe(1);
});
