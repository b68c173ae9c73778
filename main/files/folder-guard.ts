/**
 * A small process that deletes folders when this process has ended, however it ends.
 *
 * It keeps the newest list of folders and waits for the end of its own input, which the operating system closes also
 * after SIGKILL. It has its own process group, so that Ctrl+C in the terminal does not end it.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { parse, resolve } from "node:path";

/** Each line is a list of quoted words. `read` fails for a line without its end, so a path is never cut short. */
const shellScript = `newline='
'
folders=
while IFS= read -r line; do folders=$line; done
eval "set -- $folders"
if [ $# -gt 0 ]; then rm -rf -- "$@" || { sleep 1; rm -rf -- "$@"; }; fi`;

const quoted = (path: string) => `'${path.replaceAll("'", `'"'"'`).replaceAll("\n", `'"$newline"'`)}'`;

/** For systems without a shell. Each line is a list in JSON. Processes that are still ending may use the files for a moment. */
const nodeScript = `let lines = ["[]", ""];
process.stdin.setEncoding("utf8").on("data", (text) => (lines = (lines.join("\\n") + text).split("\\n").slice(-2)));
process.stdin.on("error", () => undefined).on("close", () => {
  const options = { recursive: true, force: true, maxRetries: 20, retryDelay: 200 };
  for (const folder of JSON.parse(lines[0])) require("fs").rm(folder, options, () => undefined);
});`;

export class FolderGuard {
  readonly #isWindows: boolean;
  readonly #folders = new Set<string>();
  #process: ChildProcess | null = null;

  /** `platform` is this machine's; a test may pass another. The process starts with the first folder. */
  constructor(platform: string = process.platform) {
    this.#isWindows = platform === "win32";
  }

  add(folder: string): void {
    this.#folders.add(resolve(folder));
    this.#process ??= this.#start();
    this.#tell();
  }

  /** The folder is not deleted. */
  forget(folder: string): void {
    this.#folders.delete(resolve(folder));
    this.#tell();
  }

  /** Lets the guard delete its folders now, and end. */
  end(): void {
    this.#process?.stdin?.end();
    this.#process = null;
    this.#folders.clear();
  }

  #tell(): void {
    const folders = [...this.#folders];
    const line = this.#isWindows ? JSON.stringify(folders) : folders.map(quoted).join(" ");
    this.#process?.stdin?.write(`${line}\n`);
  }

  /** The work goes on without a guard that could not start, or was killed. The next folder starts another. */
  #start(): ChildProcess | null {
    const [program, ...args] = this.#isWindows
      ? ([process.execPath, "-e", nodeScript] as const)
      : (["/bin/sh", "-c", shellScript, "guard"] as const);
    let child: ChildProcess;
    try {
      child = spawn(program, args, {
        // On Windows, its working directory could not be deleted.
        cwd: parse(process.execPath).root,
        detached: true,
        windowsHide: true,
        stdio: ["pipe", "ignore", "ignore"],
        env: { ...process.env, ELECTRON_RUN_AS_NODE: "1" },
      });
    } catch {
      return null;
    }
    const onGone = () => {
      if (this.#process === child) this.#process = null;
    };
    child.on("error", onGone).on("exit", onGone).unref();
    child.stdin?.on("error", () => undefined);
    return child;
  }
}
