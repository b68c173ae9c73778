/**
 * The supervisor: runs a command that gives a verdict in a child process, so that a failure is never taken for one.
 *
 * A process cannot catch its own heap overflow or SIGKILL, and Node ends with code 1 after an uncaught error. So the
 * codes 0 and 1 count only when the child has announced them (./supervised.ts).
 */
import { fork } from "node:child_process";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { parseArgs } from "node:util";
import { parseBytes } from "../../../shared/text/size.ts";
import { nodeProgram } from "../../files/installation.ts";
import { Guard } from "../../lab/processes/guard.ts";
import { printJson, tell, tellLines } from "../../terminal/print.ts";
import { type Ending, failureOf, interrupts } from "./failure.ts";
import { heapFlags } from "./memory.ts";
import { type Supervision, supervisionVariable } from "./supervised.ts";

/** A child that ends with one of these codes has said why. */
const explainedCodes = [2, 3, 4, 130];

/** The flags that matter when the child fails. The child parses them again, and refuses wrong ones. */
function flagsIn(args: string[]) {
  const options = { memory: { type: "string" }, shard: { type: "string" } } as const;
  const { values } = parseArgs({ args, options, strict: false });
  return {
    memoryBytes: args[0] === "check" ? parseBytes(String(values.memory), 1024) : null,
    isJson: "json" in values,
    isBatch: "resume-or-begin" in values || /^\s*auto/i.test(String(values.shard)),
  };
}

/** Resolves with the exit code. */
export async function supervise(entry: string, args: string[]): Promise<number> {
  const { memoryBytes, isJson, isBatch } = flagsIn(args);
  // The exit code must also be right when nothing can be printed.
  for (const stream of [process.stdout, process.stderr]) stream.on("error", () => undefined);
  const ending = await runChild(entry, args, { memoryBytes });
  const { code, announced } = ending;
  if (code !== null && (code === announced || explainedCodes.includes(code))) return code;
  const { cause, advice } = failureOf(ending, args[0]!, memoryBytes);
  if (announced !== null) {
    tell(`The result stands, but its report may be incomplete, because ${cause}: ${advice}.`);
    return announced;
  }
  const error = `There is no verdict, because ${cause}: ${advice}.`;
  tell(error);
  if (isJson) printJson({ error });
  // A batch engine runs a hunt again after code 3, and gives up after code 2.
  return isBatch ? 3 : 2;
}

function runChild(entry: string, args: string[], supervision: Supervision): Promise<Ending> {
  const { memoryBytes } = supervision;
  const isCheck = args[0] === "check";
  const { promise, resolve } = Promise.withResolvers<Ending>();
  // On Windows, the terminal signals every process itself, and a signal from here would end the child at once.
  for (const signal of interrupts)
    process.on(signal, () => process.platform === "win32" || child.kill(signal));
  // A check blocks its main thread, so it would not notice that this process was killed.
  const guard = isCheck ? new Guard(null) : null;
  const child = fork(entry, args, {
    execPath: nodeProgram(process.platform),
    execArgv: [...process.execArgv, ...(memoryBytes === null ? [] : heapFlags(memoryBytes))],
    env: { ...process.env, ELECTRON_RUN_AS_NODE: "1", [supervisionVariable]: JSON.stringify(supervision) },
    // The other commands need the terminal for their progress and their questions.
    stdio: ["inherit", "inherit", isCheck ? "pipe" : "inherit", "ipc"],
  });
  if (child.pid !== undefined) guard?.watch([child.pid]);
  child.on("exit", () => guard?.close());
  const isFull = child.stderr ? relayUntilFull(child.stderr) : () => false;
  let announced: number | null = null;
  child.on("message", (message) => {
    if (typeof message === "number") announced = message;
  });
  child.on("error", ({ message }) => tell(message));
  child.on("close", (code, signal) => resolve({ code, signal, announced, isFull: isFull() }));
  return promise;
}

/** Passes the lines on, without V8's long report of a full heap. The result tells whether that report has begun. */
function relayUntilFull(stderr: Readable): () => boolean {
  let isFull = false;
  createInterface(stderr).on("line", (line) => {
    isFull ||= /^(<--- Last few GCs|FATAL ERROR: .*out of memory)/.test(line);
    if (!isFull && line !== "") tellLines([line]);
  });
  return () => isFull;
}
