/**
 * Flags that npm has kept for itself. `npm start --nodes 3` gives the flag to npm, which reports it in the environment,
 * and passes on only the 3. The same happens to `npm start -- --nodes 3` in PowerShell, which removes the `--` when it
 * calls the script npm.ps1 (npm/cli#7375). npm 12 refuses such a flag itself.
 */
import type { Command } from "commander";

/** Says which flag of the command npm has kept, and what to type. Returns null if npm reports none. */
export function keptByNpm(command: Command): string | null {
  const script = process.env["npm_lifecycle_event"];
  if (script !== "start" && script !== "lightcone") return null;
  const kept = command.options.find(({ long }) => process.env[variableOf(long!)] !== undefined);
  if (kept === undefined) return null;
  const start = script === "start" ? "npm start --" : `npm run -s lightcone -- ${wordsOf(command)}`;
  const longForm = kept.flags.slice(kept.flags.indexOf("--"));
  return [
    `npm has kept ${kept.long} for itself: put "--" before the flags, as in ${start} ${longForm}`,
    'In PowerShell, also write npm.cmd for npm, or the "--" is lost.',
  ].join("\n");
}

/** npm reports `--data-dir` as `npm_config_data_dir`, and `--no-open` as an empty `npm_config_open`. */
const variableOf = (flag: string): string =>
  `npm_config_${flag.replace(/^--(no-)?/, "").replaceAll("-", "_")}`;

/** The words after `lightcone` that name the command, such as "maelstrom test". */
const wordsOf = (command: Command): string =>
  command.parent?.parent ? `${wordsOf(command.parent)} ${command.name()}` : command.name();

/**
 * The lab would take the flag's value for a file to open. Other commands only name the flag when they fail, because
 * some of their flags have the names of npm's own settings.
 */
export function refuseWhatNpmKept(lab: Command): void {
  const kept = keptByNpm(lab);
  if (kept !== null) lab.error(`error: ${kept}`);
}
