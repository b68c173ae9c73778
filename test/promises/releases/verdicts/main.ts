/**
 * `npm run verdicts` records the verdicts and exit codes of this version in ./recorded, by running its own commands.
 *
 * `--from` and `--name` are those of ../main.ts. The first release also needs the package edn-data.
 * `--repeat` records nothing: it takes a list of {@link Inputs} on standard input, and prints their outcomes.
 */
import { existsSync, globSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { json } from "node:stream/consumers";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { type Command, CommanderError } from "commander";
import { stringify } from "yaml";
import { manifestOf } from "../read/release.ts";
import {
  commonCommands,
  type Files,
  type Inputs,
  type Outcome,
  readOwnInputs,
  recordedFolder,
  writeInputs,
} from "./inputs.ts";

const { values } = parseArgs({
  options: { from: { type: "string" }, name: { type: "string" }, repeat: { type: "boolean" } },
});
const root = resolve(values.from ?? join(import.meta.dirname, "../../../.."));
const { version } = manifestOf(root);

/** Runs a command in this process, because starting one for each would take minutes. */
async function run(line: string): Promise<Outcome> {
  const [name, ...words] = line.split(" ");
  // Earlier releases have all commands in one folder.
  const [file] = globSync(`main/cli/{,*/}${name}.ts`, { cwd: root }).sort((a, b) => a.length - b.length);
  const url = pathToFileURL(join(root, file!));
  const module = (await import(url.href)) as Record<string, (version: string) => Command>;
  const command = module[`${name}Command`]!(version).exitOverride();
  const out = name === "simulate" ? ["--out", mkdtempSync("run-")] : [];
  const write = process.stdout.write.bind(process.stdout);
  let printed = "";
  process.stdout.write = (text) => {
    printed += String(text);
    return true;
  };
  try {
    await command.parseAsync([...words, ...out, "--json"], { from: "user" });
    const { verdict } = JSON.parse(printed || "{}") as { verdict?: string | { verdict: string } };
    const word = typeof verdict === "object" ? verdict.verdict : verdict;
    return { verdict: word ?? null, exitCode: Number(process.exitCode ?? 0) };
  } catch (error) {
    // The release lacks this model or flag.
    if (error instanceof CommanderError) return { verdict: null, exitCode: 2 };
    throw error;
  } finally {
    process.stdout.write = write;
    process.exitCode = 0;
  }
}

const knownOutcomes = new Map<string, Outcome>();

/** Releases share most inputs. A command runs again only if a file that it names has another text. */
async function runOnce(line: string, files: Files): Promise<Outcome> {
  const key = JSON.stringify([line, line.split(" ").map((word) => files[basename(word)])]);
  const outcome = knownOutcomes.get(key) ?? (await run(line));
  knownOutcomes.set(key, outcome);
  return outcome;
}

async function runAll({ files, commands }: Inputs): Promise<Record<string, Outcome>> {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-verdicts-"));
  try {
    writeInputs(folder, files);
    process.chdir(folder);
    // Under `npm run`, typed paths are relative to this variable.
    process.env["INIT_CWD"] = folder;
    const outcomes: Record<string, Outcome> = {};
    for (const line of commands) outcomes[line] = await runOnce(line, files);
    return outcomes;
  } finally {
    process.chdir(root);
    rmSync(folder, { recursive: true, force: true });
  }
}

const file = join(recordedFolder, `${values.name ?? version}.yaml`);
if (values.repeat === true) {
  const outcomes = [];
  for (const inputs of (await json(process.stdin)) as Inputs[]) outcomes.push(await runAll(inputs));
  console.log(JSON.stringify(outcomes));
} else if (existsSync(file)) {
  console.error(`${file} exists, and a release does not change: set a new version first.`);
  process.exitCode = 2;
} else {
  const { files, commands } = readOwnInputs(root);
  const outcomes = await runAll({ files, commands: [...commonCommands, ...commands] });
  writeFileSync(file, stringify({ outcomes, files }, { lineWidth: 0 }));
  console.log(`Wrote ${file}.`);
}
