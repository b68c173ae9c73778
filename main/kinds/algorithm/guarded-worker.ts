/**
 * A worker thread for a user's code, inside a process of its own (./watchdog.ts).
 *
 * Counting steps does not stop a regular expression that backtracks, or one huge allocation. V8 ends a whole process
 * for the second, so a thread alone would not protect the caller.
 */
import { type ChildProcess, fork } from "node:child_process";
import { EventEmitter } from "node:events";
import { join } from "node:path";
import { CodeError } from "../../../shared/guard/types.ts";
import { assertInstalled, installedPath, nodeProgram } from "../../files/installation.ts";
import type { FromWatchdog, Place, ToWatchdog } from "./messages.ts";

/** A program of this folder, in the sources or in the build. */
export const programAt = (name: string): string =>
  import.meta.filename.endsWith(".ts")
    ? join(import.meta.dirname, `${name}.ts`)
    : installedPath("dist", "main", `algorithm-${name}.js`);

const memory = "The code needs too much memory: look for a very large array or text";

/**
 * Used like a Worker, whose program loads algorithms with `loadGuarded`. It emits "error" at most once, and has ended
 * then. That is a CodeError with the handler and the line if the user's code is at fault. It ends with this process.
 */
export class GuardedWorker extends EventEmitter {
  readonly #child: ChildProcess;
  readonly #exited: Promise<unknown>;
  /** Where the code is, while one call takes long. */
  #place: Place | null = null;
  #isEnding = false;

  /** Throws LabError when the program is missing. */
  constructor(entry: string, { workerData }: { readonly workerData?: unknown } = {}) {
    super();
    assertInstalled(programAt("watchdog"), entry);
    const child = (this.#child = fork(programAt("watchdog"), {
      execPath: nodeProgram(process.platform),
      execArgv: [],
      env: { ...process.env, ELECTRON_RUN_AS_NODE: "1" },
      stdio: ["ignore", "ignore", "ignore", "ipc"],
      serialization: "advanced",
    }));
    this.#exited = new Promise((resolve) => child.once("exit", resolve).once("error", resolve));
    child.on("message", (message: FromWatchdog) => this.#receive(message));
    child.on("error", (error) => this.#fail(error));
    child.on("close", (code, signal) =>
      this.#stopped(memory, `its process ended with ${signal ?? `code ${code}`}`),
    );
    this.#send({ kind: "start", entry, workerData });
  }

  postMessage(message: unknown): void {
    this.#send({ kind: "message", message });
  }

  async terminate(): Promise<void> {
    this.#isEnding = true;
    this.#child.kill("SIGKILL");
    await this.#exited;
  }

  #send(message: ToWatchdog): void {
    // A process that is gone is reported when it closes.
    this.#child.send(message, () => undefined);
  }

  #receive(message: FromWatchdog): void {
    if (this.#isEnding) return;
    if (message.kind === "message") this.emit("message", message.message);
    else if (message.kind === "place") this.#place = message.place;
    else if (message.kind === "failed") this.#fail(new Error(message.why));
    else if (message.kind === "mistake")
      this.#fail(new CodeError(message.file, message.line, message.reason));
    else if (message.kind === "full") this.#stopped(memory, "it ran out of memory");
    else {
      const hung = `The code has not returned after ${message.seconds} s: look for a regular expression that backtracks, or a very large value`;
      this.#stopped(hung, "it did not respond");
    }
  }

  /** `mistake` counts if the user's code was running, and `otherwise` if not. */
  #stopped(mistake: string, otherwise: string): void {
    if (this.#place === null)
      return this.#fail(
        new Error(
          `The algorithm was stopped, because ${otherwise}: check that the machine has free memory, and try again.`,
        ),
      );
    const { file, line, part } = this.#place;
    const text = line === null ? "The file takes too long to compile: make it simpler" : mistake;
    this.#fail(new CodeError(file, line, part === null ? text : `${text} (in ${part})`));
  }

  #fail(error: Error): void {
    if (this.#isEnding) return;
    void this.terminate();
    this.emit("error", error);
  }
}
