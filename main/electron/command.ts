/**
 * Runs the application's program as the command `lightcone`. An AppImage is a single file, so `Lightcone.AppImage
 * simulate x.yaml` is the only way there; the other packages install a command of that name.
 */
import { spawn } from "node:child_process";
import { convertProcessSignalToExitCode } from "node:util";

const questions = ["--help", "-h", "--version", "-V"];
const passedOn: readonly NodeJS.Signals[] = ["SIGINT", "SIGTERM", "SIGHUP"];

/** The arguments of a command; null when a window is meant, which has its own flags and files to open. */
export function commandIn(args: readonly string[]): readonly string[] | null {
  // An AppImage adds this as the first argument where the system allows no sandbox.
  const commandArgs = args[0] === "--no-sandbox" ? args.slice(1) : args;
  const [first = ""] = commandArgs;
  return questions.includes(first) || /^[a-z][a-z-]*$/.test(first) ? commandArgs : null;
}

/**
 * Runs the command like `lightcone`, in the same terminal. Resolves with its exit code. After a signal that is 128 plus
 * the signal's number, as in a shell, because 1 means that a check was violated.
 */
export async function runCommand(entry: string, commandArgs: readonly string[]): Promise<number> {
  const env = { ...process.env, ELECTRON_RUN_AS_NODE: "1" };
  const child = spawn(process.execPath, [entry, ...commandArgs], { stdio: "inherit", env });
  for (const signal of passedOn) process.on(signal, () => child.kill(signal));
  return new Promise((resolve, reject) => {
    child.once("error", reject);
    child.once("exit", (code, signal) => {
      // The shell reports a crash only of the process that it has started itself.
      if (signal !== null && !passedOn.includes(signal))
        console.error(`Lightcone was ended by the signal ${signal}.`);
      resolve(code ?? convertProcessSignalToExitCode(signal!));
    });
  });
}
