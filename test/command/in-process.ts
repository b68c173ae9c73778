/**
 * Runs the built `lightcone` command in the test's process, in a fraction of the time of a real start.
 *
 * It is for flags, errors and output. Start a real process (`startedAnew`) for what needs one: signals, limits, the
 * terminal, the home folder, or a server or lock that the test itself holds. Each command has at least one test
 * that does.
 */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from "node:worker_threads";
import { cliEntry } from "../entries.ts";

export interface Ended {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export interface Place {
  readonly cwd?: string | undefined;
  /** Variables besides those of the test. */
  readonly env?: NodeJS.ProcessEnv | undefined;
}

/** What ./thread.ts gets for each command. It posts an `Ended` to `port`, and then sets `isDone`. */
export interface Order {
  readonly args: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  readonly port: MessagePort;
  readonly isDone: Int32Array;
}

/** Shorter than a test may take, so that a command that hangs names itself. */
const limitMs = 170_000;

let thread: Worker | undefined;

function startThread(): Worker {
  // Sockets close the pipes of a run's processes, which Node's tracking misses. It would warn of each, and close their
  // numbers again when the thread ends.
  const options = { execArgv: [], trackUnmanagedFds: false };
  const started = new Worker(join(import.meta.dirname, "thread.ts"), options);
  started.unref();
  return started;
}

/** Blocks until the command has ended, as `spawnSync` does. */
export function inProcess(args: readonly string[], { cwd, env }: Place = {}): Ended {
  const { port1, port2: port } = new MessageChannel();
  const isDone = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const before = process.cwd();
  thread ??= startThread();
  // A thread has no folder of its own. The test cannot notice the change, because it is blocked.
  process.chdir(cwd ?? before);
  try {
    thread.postMessage({ args, env: { ...process.env, ...env }, port, isDone } satisfies Order, [port]);
    if (Atomics.wait(isDone, 0, 0, limitMs) !== "timed-out")
      return receiveMessageOnPort(port1)!.message as Ended;
    void thread.terminate();
    thread = undefined;
    throw new Error(`"lightcone ${args.join(" ")}" has not ended within ${limitMs / 1_000} s.`);
  } finally {
    process.chdir(before);
    port1.close();
  }
}

/** The same in a real process. */
export function startedAnew(args: readonly string[], { cwd, env }: Place = {}): Ended {
  const options = { cwd, env: { ...process.env, ...env }, encoding: "utf8", maxBuffer: 2 ** 28 } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, [cliEntry, ...args], options);
  return { status, stdout, stderr };
}
