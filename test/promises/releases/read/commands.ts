/** Reads the commands of a release from commander, and their exit codes from real runs. */
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Argument, Command, Option } from "commander";
import { defaultDataDir } from "../../../../main/lab/data-dir.ts";
import { oneOf, type Shape, type SurfaceBuilder } from "../surface.ts";

export function readCommand(builder: SurfaceBuilder, name: string, command: Command): string {
  return builder.add(name, () => {
    const shape: Shape = {};
    const add = (field: string, isRequired: boolean, type: string, from: Option | Argument) => {
      shape[isRequired ? field : `${field}?`] = type;
      if (from.defaultValue !== undefined) shape[`${field} =`] = defaultOf(from.defaultValue);
    };
    for (const [at, argument] of command.registeredArguments.entries())
      add(`argument ${at + 1}`, argument.required, valuesOf(argument), argument);
    for (const option of command.options.filter(({ hidden }) => !hidden)) {
      const type = option.required
        ? valuesOf(option)
        : option.optional
          ? `nothing | ${valuesOf(option)}`
          : "nothing";
      for (const flag of [option.short, option.long].filter((each) => each !== undefined))
        add(flag, option.mandatory && option.defaultValue === undefined, type, option);
      const late = lateDefaultOf(option);
      if (late !== "")
        Object.assign(shape, {
          [`${option.long} after parsing?`]: "nothing",
          [`${option.long} after parsing =`]: late,
        });
    }
    for (const each of command.commands) {
      const type = readCommand(builder, `${name} ${each.name()}`, each);
      for (const word of [each.name(), ...each.aliases()]) shape[`command ${word}?`] = type;
    }
    return shape;
  });
}

/**
 * A default that the command applies itself, because it depends on something else. Commander does not know it, so the
 * flag's description states it, as "(default: …)" or "(default on …: …)", with the values that the code uses. Empty if
 * there is none.
 */
export const lateDefaultOf = ({ description }: Option): string =>
  Array.from(description.matchAll(/\(default\b[:,]? ([^)]+)\)/g), ([, text]) => text).join("; ");

const valuesOf = ({ argChoices, variadic }: Option | Argument): string =>
  (argChoices === undefined ? "string" : oneOf(argChoices)) + (variadic ? " | several" : "");

/** As it is typed, so that 3 and "3" are the same default, and the same on every machine. */
function defaultOf(value: unknown): string {
  if (value === defaultDataDir()) return "the user's data folder";
  return typeof value === "string" ? value : JSON.stringify(value);
}

const historyThatReads = (value: string): string =>
  [
    { type: "invoke", f: "write", value: "a" },
    { type: "ok", f: "write", value: "a" },
    { type: "invoke", f: "read", value: null },
    { type: "ok", f: "read", value },
  ]
    .map((entry, index) => `${JSON.stringify({ process: 0, key: "k", time: index, index, ...entry })}\n`)
    .join("");

/** One run for each of the codes 0, 1 and 2. `folder` is for scratch files. */
export function readExitCodes(root: string, folder: string): Shape {
  // The command's own entry runs only after a build.
  const bundle = join(root, "main", "cli", "bundle.ts");
  const entry = join(folder, "lightcone.mjs");
  const start = `import { runCommandLine } from "${pathToFileURL(bundle).href}";\nawait runCommandLine();\n`;
  writeFileSync(entry, start);
  writeFileSync(join(folder, "valid.jsonl"), historyThatReads("a"));
  writeFileSync(join(folder, "invalid.jsonl"), historyThatReads("b"));
  const lines = ["valid.jsonl", "invalid.jsonl", "missing.jsonl", "valid.jsonl --no-such-flag"];
  return Object.fromEntries(
    lines.map((line) => {
      const words = ["check", "--model", "register", ...line.split(" ")];
      const { status } = spawnSync(process.execPath, [entry, ...words], { cwd: folder, timeout: 120_000 });
      return [`of check ${line}`, String(status)];
    }),
  );
}
