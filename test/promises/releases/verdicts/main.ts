/**
 * `npm run verdicts` makes this version's verdicts and exit codes the baseline, for a release.
 *
 * `--repeat` records nothing: it takes {@link Inputs} on standard input, and prints their outcomes.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { parseArgs } from "node:util";
import { CommanderError } from "commander";
import { checkCommand } from "../../../../main/cli/check/check.ts";
import { simulateCommand } from "../../../../main/cli/run/simulate.ts";
import { recordBaseline } from "../baseline.ts";
import { manifest, root } from "../manifest.ts";
import {
  commonCommands,
  type Inputs,
  type Outcome,
  readOwnInputs,
  type RecordedVerdicts,
  writeInputs,
} from "./inputs.ts";

const { values } = parseArgs({ options: { repeat: { type: "boolean" } } });
const { version } = manifest;

/** Runs a command in this process, because starting one for each would take minutes. */
async function run(line: string): Promise<Outcome> {
  const [name, ...words] = line.split(" ");
  const command = (name === "simulate" ? simulateCommand(version) : checkCommand()).exitOverride();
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
    // The command lacks this model or flag.
    if (error instanceof CommanderError) return { verdict: null, exitCode: 2 };
    throw error;
  } finally {
    process.stdout.write = write;
    process.exitCode = 0;
  }
}

async function runAll({ files, commands }: Inputs): Promise<Record<string, Outcome>> {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-verdicts-"));
  try {
    writeInputs(folder, files);
    process.chdir(folder);
    // Under `npm run`, typed paths are relative to this variable.
    process.env["INIT_CWD"] = folder;
    const outcomes: Record<string, Outcome> = {};
    for (const line of commands) outcomes[line] = await run(line);
    return outcomes;
  } finally {
    process.chdir(root);
    rmSync(folder, { recursive: true, force: true });
  }
}

async function readVerdicts(): Promise<RecordedVerdicts> {
  const { files, commands } = readOwnInputs(root);
  return { outcomes: await runAll({ files, commands: [...commonCommands, ...commands] }), files };
}

if (values.repeat === true) console.log(JSON.stringify(await runAll((await json(process.stdin)) as Inputs)));
else await recordBaseline("verdicts", version, readVerdicts);
