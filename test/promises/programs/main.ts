/**
 * `npm run programs` runs the programs of ./project on this checkout, or only those that are named.
 *
 * `--on FOLDER` tests another checkout after its `npm ci`, or an installed package.
 */
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { programs, runProgram, thisCheckout } from "./run.ts";

const { values, positionals } = parseArgs({
  options: { on: { type: "string" } },
  allowPositionals: true,
});

function refuse(sentence: string): never {
  console.error(sentence);
  process.exit(2);
}

// npm runs this in the package's folder. Paths count from the folder where the command was given.
const installed = resolve(process.env["INIT_CWD"] ?? ".", values.on ?? thisCheckout);
const command = join(installed, "main", "start.mjs");
if (!existsSync(command)) refuse(`${installed} is not a checkout or an installation of Lightcone.`);
const stranger = positionals.find((name) => !programs.some((program) => program === name));
if (stranger !== undefined) refuse(`There is no program ${stranger}: choose from ${programs.join(", ")}.`);

// This also builds a checkout whose sources have changed.
const version = execFileSync(process.execPath, [command, "--version"], { encoding: "utf8" }).trim();
for (const program of positionals.length > 0 ? positionals : programs) {
  const { hasPassed, hasTried, output } = await runProgram(program, installed);
  console.log(`${program} on ${version}: ${hasPassed && hasTried ? "passed" : "FAILED"}\n${output}`);
  if (!hasPassed || !hasTried) process.exitCode = 1;
}
