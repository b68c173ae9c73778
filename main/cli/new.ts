/** Writes working files to start from: `lightcone new`, and `simulate --write-scenario`. Neither overwrites. */
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { basename, dirname, extname, isAbsolute, join, relative, resolve, sep } from "node:path";
import { pathToFileURL } from "node:url";
import { Command, Option } from "commander";
import { shippedAlgorithms } from "../../shared/kinds/algorithm/shipped.ts";
import { LabError } from "../../shared/contract/errors.ts";
import { defaultScenario } from "../../shared/kinds/algorithm/scenario/default.ts";
import { hasScenarioEnding } from "../../shared/scenario/recognise.ts";
import { isAlgorithmFile } from "../../shared/text/code-file.ts";
import { readAlgorithm } from "../kinds/algorithm/read.ts";
import { installedPath } from "../files/installation.ts";
import { readText } from "../files/text.ts";
import { shellWord } from "../hunt/describe-gap.ts";
import { print, printJson } from "../terminal/print.ts";
import { typedPath } from "./arguments.ts";
import { refusing } from "./refuse.ts";
import type { NamedScenario } from "./scenario-argument.ts";

export function newCommand(): Command {
  const algorithm = new Command("algorithm")
    .description("Write a small working algorithm into NAME.ts")
    .argument("<name>", "the name of the new file; .ts is added", typedPath)
    .addOption(
      new Option("--from <algorithm>", "copy one that comes with Lightcone").choices(
        shippedAlgorithms.map(({ kind }) => kind),
      ),
    )
    .action(refusing((name: string, { from }: { readonly from?: string }) => newAlgorithm(name, from)));
  const program = new Command("program")
    .description("Write a small node that speaks Maelstrom's protocol, and passes the workload echo")
    .argument("<name>", "the name of the new file, such as node.js, node.py or node.go", typedPath)
    .addOption(
      new Option("--language <name>", "the language (default: by the ending of the name)").choices(
        Object.keys(languages),
      ),
    )
    .action(
      refusing((name: string, flags: { readonly language?: string }) => newProgram(name, flags.language)),
    );
  const system = new Command("system")
    .description(
      "Write a tiny replicated server, with its system file, driver and scenario, into the folder NAME",
    )
    .argument("<name>", "the name of the new folder", typedPath)
    .action(refusing(newSystem));
  return new Command("new")
    .description("Write a file to start from: new algorithm NAME, new program NAME, or new system NAME")
    .addCommand(algorithm)
    .addCommand(program)
    .addCommand(system);
}

interface Language {
  /** The first is that of the starter in assets/programs. */
  readonly endings: readonly string[];
  /** Runs the file on Windows, which ignores its first line. Absent when the file must be built. */
  readonly interpreter?: string;
}

const languages: Readonly<Record<string, Language>> = {
  javascript: { endings: [".js", ".mjs", ".cjs"], interpreter: "node" },
  python: { endings: [".py"], interpreter: "python" },
  go: { endings: [".go"] },
};

function newProgram(name: string, wanted: string | undefined): void {
  if (!/^[^.-]/.test(basename(name)) || /[/\\]$/.test(name))
    throw new LabError("bad_input", `"${name}" is not a name for a program: write one such as node.py.`);
  const byEnding = Object.keys(languages).find((each) => languages[each]!.endings.includes(extname(name)));
  const language = wanted ?? byEnding;
  if (language === undefined)
    throw new LabError(
      "bad_input",
      `The language of ${name} is not clear: end the name with .js, .py or .go, or add --language javascript, python or go.`,
    );
  if (byEnding !== undefined && byEnding !== language)
    throw new LabError("bad_input", `${name} is a name for ${byEnding}: change its ending, or --language.`);
  const { endings, interpreter } = languages[language]!;
  const file = byEnding === undefined ? name + endings[0]! : name;
  const text = readText(installedPath("assets", "programs", `node${endings[0]!}`), { bytesMax: 2 ** 16 });
  writeNew(file, text, interpreter === undefined ? 0o666 : 0o777);
  const path = isAbsolute(file) || file.startsWith(".") ? file : `./${file}`;
  const isWindows = process.platform === "win32";
  const built = path.replace(/\.go$/, isWindows ? ".exe" : "");
  const bin = interpreter !== undefined && isWindows ? `${interpreter} ${shellWord(path)}` : built;
  print(
    `Wrote ${file}. It answers echo, and its comments say where to go on. Try it:`,
    ...(interpreter === undefined ? [`  go build -o ${shellWord(built)} ${shellWord(file)}`] : []),
    `  lightcone maelstrom test -w echo --bin ${shellWord(bin)} --node-count 1 --time-limit 5`,
    `The manual is ${installedPath("docs", "maelstrom.md")}`,
  );
}

async function newAlgorithm(name: string, from: string | undefined): Promise<void> {
  const file = name + (isAlgorithmFile(name) ? "" : ".ts");
  if (!/^[^.-]/.test(basename(file)))
    throw new LabError("bad_input", `"${name}" is not a name for an algorithm: write one such as mutex.`);
  const template = installedPath("assets", "algorithms", from === undefined ? "new/lock.ts" : `${from}.ts`);
  // The copy is named by its file, so that its runs are not taken for those of the original.
  const text = readAlgorithm(template).text.replace(/^ {2}name: .*\n/m, "");
  writeNew(file, file.endsWith("ts") ? text : await asJavaScript(text));
  const word = shellWord(file);
  const next = [
    [`simulate ${word}`, "one run"],
    [`hunt ${word}`, "10,000 runs with the faults that it is meant to survive"],
    [`hunt ${word} --settings ${shellWord('{"links":"lossy"}')}`, "the same, with lost messages"],
    [`lab ${word}`, "real processes, in the window"],
  ] as const;
  print(
    `Wrote ${file}. It runs as it is. Edit it, and try:`,
    ...commandLines(next),
    `The manual is ${installedPath("docs", "algorithms.md")}`,
  );
}

const systemFiles = {
  "system.yaml": "how to start a node",
  "server.mjs": "the server, to be replaced by yours",
  "driver.mjs": "the lab's client for it",
  "stale-read.yaml": "a scenario",
};

function newSystem(folder: string): void {
  const name = basename(resolve(folder));
  if (!/^[\p{L}\d].{0,99}$/u.test(name) || /\.ya?ml$/i.test(name))
    throw new LabError(
      "bad_input",
      `"${folder}" is not a name for a system: write that of a new folder, such as tiny.`,
    );
  writeNewFolder(folder);
  for (const file of Object.keys(systemFiles)) {
    const text = readText(installedPath("assets", "systems", "new", file), { bytesMax: 2 ** 16 })
      .replace(
        /(?<=\$schema=)\.\.\/\.\.\/(.+)/,
        (_, schema: string) => pathToFileURL(installedPath("assets", schema)).href,
      )
      .replace(
        /^name: tiny$/m,
        () =>
          `name: ${/^[a-z][\w-]*$/i.test(name) && !/^(true|false|null)$/i.test(name) ? name : JSON.stringify(name)}`,
      );
    writeNew(join(folder, file), text);
  }
  const word = (file: string) => shellWord(join(folder, file));
  print(
    `Wrote ${folder}. It runs as it is.`,
    ...Object.entries(systemFiles).map(([file, about]) => `  ${file.padEnd(15)}  ${about}`),
    "Try:",
    ...commandLines([
      [`validate ${word("system.yaml")}`, "the commands that would run"],
      [`run ${word("stale-read.yaml")} --allow-code`, "a cut makes a read stale"],
      [`lab --system ${word("system.yaml")}`, "the cluster in the window"],
    ]),
    `The manual is ${installedPath("docs", "system-files.md")}`,
  );
}

function commandLines(next: readonly (readonly [command: string, about: string])[]): string[] {
  const width = Math.max(...next.map(([command]) => command.length));
  return next.map(([command, about]) => `  lightcone ${command.padEnd(width)}  # ${about}`);
}

/** Removing types leaves their lines and some spaces behind. */
async function asJavaScript(text: string): Promise<string> {
  const { withoutTypes } = await import("../../shared/guard/parse.ts");
  return withoutTypes(text)
    .replaceAll(/(?<=\S) +(?=[,;)]|$)| (?= })(?<=\S )/gm, "")
    .replaceAll(/\n(\s*\n)+/g, "\n\n");
}

/** Writes the default scenario of an algorithm. Returns the exit code. */
export function writeScenario(
  { file, source, info, variant }: NamedScenario,
  path: string,
  isJson = false,
): number {
  if (info === undefined || variant === undefined)
    throw new LabError("bad_input", `--write-scenario is for an algorithm: ${file} is a scenario already.`);
  if (!hasScenarioEnding(path))
    throw new LabError("bad_input", `The name of a scenario must end in .yaml, and ${path} does not.`);
  const fromScenario = relative(dirname(path), file).replaceAll(sep, "/");
  const kind =
    source === undefined ? file : /^(\.\.\/|\w:)/.test(fromScenario) ? fromScenario : `./${fromScenario}`;
  writeNew(path, defaultScenario(kind, info, variant));
  const again = `lightcone simulate ${shellWord(path)}${source === undefined ? "" : " --allow-code"}`;
  if (isJson) printJson({ scenario: path });
  else print(`Wrote ${path}. Edit it, and run: ${again}`);
  return 0;
}

const writeNew = (file: string, text: string, mode = 0o666) =>
  making(file, () => writeFileSync(file, text, { flag: "wx", mode }));

/** An empty folder counts as new. */
function writeNewFolder(folder: string): void {
  making(folder, () => mkdirSync(folder, { recursive: true }));
  if (readdirSync(folder).length > 0)
    throw new LabError("bad_input", `${folder} exists already: choose another name.`);
}

function making(file: string, make: () => void): void {
  try {
    make();
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const why = code === "EEXIST" ? "exists already" : `cannot be written (${message.split(",")[0]!})`;
    throw new LabError("bad_input", `${file} ${why}: choose another name.`);
  }
}
