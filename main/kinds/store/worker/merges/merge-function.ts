/**
 * A custom merge function, as the rest of the node sees it: two texts in, and one text out or a sentence that says why
 * not.
 *
 * Calls are made one after the other. A call that does not return is interrupted in its sandbox. If the sandbox does
 * not react, or has died for lack of memory, it is ended, the call fails, and the next call gets a new sandbox. Nothing
 * that a function does can affect other calls or the node.
 */
import { type ChildProcess, fork, spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { valueBytesMax } from "../../../../../shared/ids.ts";
import { readText } from "../../../../files/text.ts";
import type { FromSandbox, SandboxSetup, ToSandbox } from "./messages.ts";

/** Limit of one call, in processor time. */
const callMs = 100;
/** After this long the sandbox is taken for dead. On a busy machine it may only be late, so the limit is generous. */
const deafMs = 15_000;
/** Limit for starting a process, until it has compiled the function. */
const startMs = 60_000;
const heapMb = 64;
const sourceBytesMax = 2 ** 20;
/** Number of calls that may wait. */
const waitingMax = 1_000;

export type Merged =
  | { readonly value: string }
  | { readonly error: string; readonly hasThrown?: true | undefined };

/** `message` names the file and the reason. */
export class MergeFileError extends Error {}

interface Call {
  readonly a: string;
  readonly b: string;
  readonly done: (merged: Merged) => void;
}

export class MergeFunction {
  readonly #setup: SandboxSetup;
  readonly #sandboxEntry: string;
  readonly #waiting: Call[] = [];
  #sandbox: ChildProcess | null = null;
  #isReady = false;
  #current: { readonly id: number; readonly call: Call } | null = null;
  #timer: NodeJS.Timeout | undefined;
  #calls = 0;
  #closed = false;
  /** Example values that the file exports. */
  #examples: readonly string[] = [];
  /** Settles the promise of the first start. */
  #started: { resolve(): void; reject(error: Error): void } | null = null;

  private constructor(path: string, sandboxEntry: string) {
    let source: string;
    try {
      source = readText(path, { bytesMax: sourceBytesMax });
    } catch (error) {
      throw new MergeFileError(`The merge function ${(error as Error).message}`);
    }
    this.#setup = { source, file: basename(path), callMs };
    this.#sandboxEntry = sandboxEntry;
  }

  /** Throws MergeFileError when the file has no function that can be called. */
  static async load(path: string, sandboxEntry = entry()): Promise<MergeFunction> {
    const loaded = new MergeFunction(path, sandboxEntry);
    await new Promise<void>((resolve, reject) => {
      loaded.#started = { resolve, reject };
      loaded.#startSandbox();
    });
    return loaded;
  }

  get examples(): readonly string[] {
    return this.#examples;
  }

  get file(): string {
    return this.#setup.file;
  }

  merge(a: string, b: string): Promise<Merged> {
    if (this.#closed) return Promise.resolve({ error: "the node is ending" });
    if (this.#waiting.length >= waitingMax) return Promise.resolve({ error: "too many merges are waiting" });
    return new Promise((done) => {
      this.#waiting.push({ a, b, done });
      this.#next();
    });
  }

  close(): void {
    this.#closed = true;
    this.#fail("the node is ending");
    for (const { done } of this.#waiting.splice(0)) done({ error: "the node is ending" });
    this.#endSandbox();
  }

  #next(): void {
    if (this.#current !== null || this.#waiting.length === 0) return;
    if (this.#sandbox === null) this.#startSandbox();
    if (!this.#isReady) return;
    const call = this.#waiting.shift()!;
    this.#current = { id: ++this.#calls, call };
    const message: ToSandbox = { id: this.#calls, a: call.a, b: call.b };
    this.#sandbox!.send(message, () => undefined);
    this.#arm(deafMs, `it did not return within ${callMs} ms`);
  }

  #startSandbox(): void {
    const path = this.#sandboxEntry;
    const sandbox = fork(path, {
      execArgv: [`--max-old-space-size=${heapMb}`, ...confinement(path)],
      env: sandboxEnv,
      stdio: ["ignore", "ignore", "pipe", "ipc"],
    });
    this.#sandbox = sandbox;
    this.#isReady = false;
    let stderrTail = "";
    sandbox.stderr?.on(
      "data",
      (bytes: Buffer) => (stderrTail = (stderrTail + bytes.toString()).slice(-4096)),
    );
    sandbox.on("message", (message: FromSandbox) => sandbox === this.#sandbox && this.#heard(message));
    sandbox.on(
      "error",
      (error) => sandbox === this.#sandbox && this.#lost(`its process failed: ${error.message}`),
    );
    sandbox.on("exit", () => sandbox === this.#sandbox && this.#lost(describeExit(stderrTail)));
    sandbox.send(this.#setup, () => undefined);
    this.#arm(startMs, "it did not start");
  }

  #heard(message: FromSandbox): void {
    clearTimeout(this.#timer);
    if (message.kind === "ready") {
      this.#isReady = true;
      this.#examples = message.examples;
      this.#started?.resolve();
      this.#started = null;
    } else if (message.kind === "unusable") this.#lost(message.why);
    else if (message.id === this.#current?.id) {
      const { call } = this.#current;
      this.#current = null;
      call.done(answerOf(message));
    }
    this.#next();
  }

  #arm(ms: number, why: string): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#lost(why), ms);
    this.#timer.unref();
  }

  /** Called when the sandbox cannot be used any more. */
  #lost(why: string): void {
    this.#endSandbox();
    if (this.#started !== null) {
      this.#started.reject(new MergeFileError(`${this.file} is not a merge function: ${why}.`));
      this.#started = null;
      return;
    }
    // Without a call under way, the sandbox died while it started: the call that has waited longest fails for it.
    if (this.#current === null) this.#waiting.shift()?.done({ error: why });
    else this.#fail(why);
    if (!this.#closed) this.#next();
  }

  #fail(why: string): void {
    const failed = this.#current;
    this.#current = null;
    failed?.call.done({ error: why });
  }

  #endSandbox(): void {
    clearTimeout(this.#timer);
    const sandbox = this.#sandbox;
    this.#sandbox = null;
    this.#isReady = false;
    sandbox?.kill("SIGKILL");
  }
}

function answerOf(message: Extract<FromSandbox, { kind: "merged" | "failed" }>): Merged {
  if (message.kind === "failed") return { error: message.why, hasThrown: message.hasThrown };
  const { value } = message;
  const isLong = value.length > valueBytesMax / 3 && Buffer.byteLength(value) > valueBytesMax;
  if (isLong) return { error: `it returned more than ${valueBytesMax} bytes` };
  return value.isWellFormed() ? { value } : { error: "it returned text that is not well-formed Unicode" };
}

const isElectron = process.versions["electron"] !== undefined;
const sandboxEnv = isElectron ? { ELECTRON_RUN_AS_NODE: "1" } : {};

let canBeConfined: boolean | undefined;

/**
 * The sandbox may read only its own code, and may start no process, thread or native module. Electron does not promise
 * to support Node's permission model, so there it is tried once: a sandbox without a parent to talk to ends with 0.
 */
function confinement(path: string): string[] {
  const flags = ["--permission", `--allow-fs-read=${dirname(path)}`];
  const trial = { env: sandboxEnv, stdio: "ignore", timeout: deafMs, windowsHide: true } as const;
  canBeConfined ??= !isElectron || spawnSync(process.execPath, [...flags, path], trial).status === 0;
  return canBeConfined ? flags : [];
}

/** Explains why a sandbox has ended. Only a lack of memory ends it by itself. */
const describeExit = (stderrTail: string) =>
  /out of memory|invalid (?:size|array|string)/i.test(stderrTail)
    ? `it used more than ${heapMb} MiB`
    : `its process ended (${stderrTail.trim().split("\n").at(-1) ?? "without a word"})`;

/** The entry lies beside the built program, or in this folder. */
function entry(): string {
  const built = join(import.meta.dirname, "merge-sandbox.js");
  return existsSync(built) ? built : join(import.meta.dirname, "sandbox.ts");
}
