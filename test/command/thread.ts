/**
 * The thread of ./in-process.ts. It compiles the built command once, and evaluates it anew for each order with a
 * `process` of its own. So a command finds no state of an earlier one.
 */
import { EventEmitter } from "node:events";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { Writable } from "node:stream";
import { compileFunction } from "node:vm";
import { parentPort, type Worker } from "node:worker_threads";
import type * as Bundle from "../../main/cli/bundle.ts";
import { givesVerdict, type Supervision, supervisionVariable } from "../../main/cli/supervisor/supervised.ts";
import { cliEntry } from "../entries.ts";
import type { Ended, Order } from "./in-process.ts";

type Module = (exports: object, require: (id: string) => unknown, file: string, folder: string) => void;

const path = join(dirname(cliEntry), "cli-bundle.cjs");
const source = readFileSync(path, "latin1");
const moduleWith = compileFunction(`return ${source}`, ["process"], { filename: path }) as (
  own: object,
) => Module;
const requireBeside = createRequire(path);

/** Unwinds a command that has called `process.exit`. */
const exited = Symbol("exited");

async function run(args: readonly string[]): Promise<Ended> {
  const printed = { stdout: [] as Buffer[], stderr: [] as Buffer[] };
  let status: number | undefined;
  const streamOf = (name: keyof typeof printed) =>
    new Writable({
      write(chunk: Buffer, _encoding, done) {
        if (status === undefined) printed[name].push(chunk);
        done();
      },
    });
  const events = new EventEmitter();
  const own = {
    argv: [process.execPath, cliEntry, ...args],
    stdout: streamOf("stdout"),
    stderr: streamOf("stderr"),
    exitCode: undefined as number | undefined,
    exit(code?: number): never {
      status ??= code ?? own.exitCode ?? 0;
      throw exited;
    },
    on: events.on.bind(events),
    once: events.once.bind(events),
    prependListener: events.prependListener.bind(events),
    off: events.off.bind(events),
    // The test stands in for the supervisor.
    connected: true,
    channel: undefined,
    send: () => true,
  };
  const ownProcess = new Proxy(own, { get: (_, name) => Reflect.get(name in own ? own : process, name) });
  const require = (id: string): unknown => (id === "node:process" ? ownProcess : requireBeside(id));
  try {
    const exports = {};
    moduleWith(ownProcess)(exports, require, path, dirname(path));
    await Promise.race([(exports as typeof Bundle).runCommandLine(), uncaught()]);
  } catch (error) {
    own.stderr.write(`${error instanceof Error ? error.stack! : String(error)}\n`);
    own.exitCode = 1;
  }
  status ??= own.exitCode ?? 0;
  events.emit("exit", status);
  const [stdout, stderr] = [printed.stdout, printed.stderr].map((chunks) => Buffer.concat(chunks).toString());
  return { status, stdout: stdout!, stderr: stderr! };
}

const uncaught = (): Promise<never> =>
  new Promise((_, reject) => process.removeAllListeners("uncaughtException").on("uncaughtException", reject));

/** The threads that the present command has started. They would end with its process. */
const threads: Worker[] = [];
process.on("worker", (thread) => threads.push(thread));

async function carryOut({ args, env, port, isDone }: Order): Promise<void> {
  for (const name of Object.keys(process.env)) delete process.env[name];
  for (const [name, value] of Object.entries(env)) if (value !== undefined) process.env[name] = value;
  if (givesVerdict(args))
    process.env[supervisionVariable] = JSON.stringify({ memoryBytes: null } satisfies Supervision);
  const ended = await run(args);
  await Promise.all(threads.splice(0).map((thread) => thread.terminate()));
  port.postMessage(ended);
  Atomics.store(isDone, 0, 1);
  Atomics.notify(isDone, 0);
}

parentPort!.on("message", (order: Order) => void carryOut(order));
