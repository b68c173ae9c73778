/** Runs the engines' programs: commands that end, and servers that run until a test stops them. */
import { execFile, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync } from "node:fs";
import { promisify } from "node:util";

const execFileAsync = promisify(execFile);

/** Resolves with standard output. Rejects, with standard error in the message, unless the exit code is 0. */
export async function run(program: string, args: readonly string[], input = ""): Promise<string> {
  const running = execFileAsync(program, args, { maxBuffer: 2 ** 28 });
  running.child.stdin?.on("error", () => undefined).end(input);
  return (await running).stdout;
}

/** For the long steps of the set-up, whose progress a person wants to see. */
export function runAloud(program: string, args: readonly string[]): void {
  execFileSync(program, args, { stdio: ["ignore", "inherit", "inherit"] });
}

export interface Server {
  /** Resolves with the exit code, or 128 after a signal. */
  readonly exited: Promise<number>;
  stop(): Promise<void>;
}

/** Starts a program whose output is appended to `log`. */
export function startServer(program: string, args: readonly string[], log: string): Server {
  const file = openSync(log, "a");
  const child = spawn(program, args, { stdio: ["ignore", file, file] });
  closeSync(file);
  const exited = once(child, "exit").then(([code]) => (code as number | null) ?? 128);
  return {
    exited,
    async stop() {
      child.kill("SIGKILL");
      await exited;
    },
  };
}

/** Command-line flags from an object: `{ port: 1 }` becomes `--port=1`. */
export const flags = (values: Readonly<Record<string, string | number | boolean>>): string[] =>
  Object.entries(values).map(([name, value]) => `--${name}=${value}`);
