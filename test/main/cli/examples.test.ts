/** Runs the examples of the help (main/cli/subcommands.ts) in its order, in one folder, and checks their exit codes. */
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { examplesOf, fullName, subcommands } from "../../../main/cli/help.ts";
import { lightconeProgram } from "../../../main/cli/program.ts";
import { type Example, firstExamples, tasks } from "../../../main/cli/subcommands.ts";
import { defaultDataDir } from "../../../main/lab/data-dir.ts";
import { freePorts } from "../../bench/processes.ts";
import { type Ended, inProcess, type Place, startedAnew } from "../../command/in-process.ts";
import { exampleNames, firstExample } from "../../docs/first-examples.ts";
import { wordsOf } from "../../docs/guides/guide.ts";
import { linesRun } from "../../docs/paste.ts";
import { subcommands as commandsBelow } from "../../docs/references/commands.ts";
import { itRunsItsBlocks } from "../../docs/runs-its-blocks.ts";
import { cliEntry } from "../../entries.ts";
import { eventually } from "../../eventually.ts";
import { temporaryDir } from "../lab/temporary.ts";

const root = join(import.meta.dirname, "../../..");
const program = await lightconeProgram();
const commands = commandsBelow(program);

it("the help begins with three of the manual's first examples, lists the rest by task, and names the manual", () => {
  const { stdout } = inProcess(["--help"]);
  const first = Array.from(stdout.matchAll(/^ {2}(lightcone .*?) {2}/gm), ([, line]) => line);
  expect(first).toEqual(firstExamples.map(({ line }) => line));
  // The tests of the manual run them.
  expect(exampleNames.map((name) => firstExample(name).line)).toEqual(expect.arrayContaining(first));
  expect(stdout.match(/^\S.*(?=:$)/gm)).toEqual(["Start here", "Options", ...Object.values(tasks)]);
  expect(stdout.match(/(?<=^ {2})[a-z-]+(?= {2})/gm)).toEqual(subcommands.map(({ name }) => name));
  expect(stdout, "a summary takes more than one line").not.toMatch(/^ {3}/m);
  expect(existsSync(/^The manual is (.*)/m.exec(stdout)![1]!)).toBe(true);
});

it.each(commands.map((command) => [fullName(command), command] as const))(
  "the help of %s has an example, and none that is not run",
  (name, command) => {
    const lines = examplesOf(command).map(({ line }) => line);
    expect(lines.filter((line) => `${line} `.startsWith(`${name} `))).not.toEqual([]);
    let help = "";
    command.configureOutput({ writeOut: (text) => void (help += text) }).outputHelp();
    expect(help.match(/(?<=^ {2})(lightcone|curl) .*/gm)).toEqual(lines);
  },
);

/** The files that the examples take for the user's own. */
function writeUsersFiles(folder: string): void {
  const sketch = "crossing-messages.sketch";
  copyFileSync(join(root, "assets/sketches", sketch), join(folder, sketch));
  copyFileSync(join(root, "test/docs/guides/my-store.js"), join(folder, "my-store.js"));
  writeFileSync(join(folder, "app.log"), 'A {"A":1} sends\nB {"A":1,"B":1} receives\n');
  const [merge] = /^ {2}export const examples[^]*?^ {2}\}/m.exec(
    inProcess(["merge-check", "--help"]).stdout,
  )!;
  writeFileSync(join(folder, "union.js"), merge);
}

/** Resolves once the process has printed its address. */
async function serve(args: readonly string[], { cwd, env }: Place): Promise<ChildProcess> {
  const child = spawn(process.execPath, [cliEntry, ...args], { cwd, env: { ...process.env, ...env } });
  onTestFinished(() => void child.kill("SIGKILL"));
  let printed = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (printed += String(chunk)));
  await eventually(() => expect(printed).toMatch(/http:\/\/\S+/));
  return child;
}

async function stop(child: ChildProcess): Promise<void> {
  expect(child.exitCode, "it has ended by itself").toBeNull();
  child.kill("SIGINT");
  const [code] = await once(child, "exit");
  // Windows has no signals, and kills the process.
  if (process.platform !== "win32") expect(code).toBe(0);
}

/** These start other processes or wait for them, which the thread of `inProcess` is not made for. */
const needProcess = new Set(["run", "maelstrom", "speed", "check-store"]);

/** Only a process has a home folder of its own. */
const usesDataFolder = (name: string): boolean =>
  commands.some(
    (each) =>
      each.name() === name && each.options.some(({ defaultValue }) => defaultValue === defaultDataDir()),
  );

function runToEnd([name, ...args]: readonly string[], place: Place): Ended {
  if (name === "curl")
    return spawnSync(name, ["--fail", "--silent", "--show-error", "--noproxy", "*", ...args], {
      encoding: "utf8",
    });
  return (needProcess.has(args[0]!) || usesDataFolder(args[0]!) ? startedAnew : inProcess)(args, place);
}

it("each example ends with its exit code", async () => {
  const [cwd, home] = [temporaryDir(), temporaryDir()];
  const variables = ["HOME", "USERPROFILE", "XDG_DATA_HOME", "APPDATA", "LOCALAPPDATA"];
  const place = { cwd, env: Object.fromEntries(variables.map((name) => [name, home])) };
  writeUsersFiles(cwd);
  const ports = await freePorts(4);
  const wordsIn = ({ line }: Example) =>
    wordsOf(line.replaceAll(/\b808(\d)\b/g, (_, at) => String(ports[at]!)));
  for (const task of Object.keys(tasks)) {
    const servers: ChildProcess[] = [];
    for (const example of subcommands
      .filter((each) => each.task === task)
      .flatMap(({ examples }) => examples)) {
      if (example.serves) servers.push(await serve(wordsIn(example).slice(1), place));
      else {
        const { status, stdout, stderr } = runToEnd(wordsIn(example), place);
        expect.soft(status, `${example.line}\n${stdout.slice(-500)}${stderr}`).toBe(example.exitCode ?? 0);
      }
      linesRun.add(example.line);
    }
    for (const server of servers.toReversed()) await stop(server);
  }
});

itRunsItsBlocks();
