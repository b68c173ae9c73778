/**
 * A vector-clock store from a user's file.
 *
 * The file runs in a thread of its own (./thread), so that an endless loop, an exception in a timer or `process.exit`
 * there ends in a sentence, and not in a node that hangs or vanishes. The user's store gets valid arguments, one call at
 * a time, and no call after `close`.
 *
 * A process would outlive a node that is killed, and would not stop when the node is paused.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { Worker } from "node:worker_threads";
import type { VectorClock } from "../../../../shared/clock/vector-clock.ts";
import type { NodeId } from "../../../../shared/ids.ts";
import { messageOf } from "../../../../shared/text/phrases.ts";
import { sentence } from "../../../../shared/text/settings/problem.ts";
import { Queue } from "../queue.ts";
import {
  assertNode,
  assertStorable,
  type ClockStorePlace,
  closedError,
  type VectorClockStore,
  VectorClockStoreError,
} from "../vector-clock-store.ts";
import type { Answer, Call, Lines } from "./messages.ts";

export const callMsMaxDefault = 10_000;
/** The limit is counted in steps, so that the time for which the process was paused does not count. */
const steps = 20;
/** The import includes the start of the thread, and has a shorter limit of its own for awaits. */
const importMsMax = 20_000;
const threadEndMs = 1_000;

export class PlugInClockStore implements VectorClockStore {
  /** The full path. */
  readonly file: string;
  readonly #callMsMax: number;
  readonly #thread: Worker;
  readonly #queue = new Queue();
  #lines: Lines = {};
  #awaited: PromiseWithResolvers<unknown> | null = null;
  /** Why the thread takes no more calls. */
  #broken: VectorClockStoreError | null = null;
  #isOpen = false;
  #closed: Promise<void> | null = null;
  #ended: Promise<void> | null = null;

  /**
   * Runs the top level of the file. Call `open` next. `onLine` gets what the file prints. Rejects with
   * VectorClockStoreError.
   */
  static async import(
    file: string,
    onLine: (line: string) => void,
    callMsMax = callMsMaxDefault,
  ): Promise<PlugInClockStore> {
    const store = new PlugInClockStore(file, onLine, callMsMax);
    await store.#call({ operation: "import", file }, importMsMax).catch(async (error: unknown) => {
      await store.kill();
      throw error;
    });
    return store;
  }

  private constructor(file: string, onLine: (line: string) => void, callMsMax: number) {
    this.file = file;
    this.#callMsMax = callMsMax;
    const built = join(import.meta.dirname, "clock-store-thread.js");
    this.#thread = new Worker(existsSync(built) ? built : join(import.meta.dirname, "thread.ts"), {
      stdout: true,
      stderr: true,
    });
    for (const input of [this.#thread.stdout, this.#thread.stderr])
      createInterface({ input }).on("line", onLine);
    this.#thread.on("message", (answer: Answer) => this.#take(answer));
    this.#thread.on("error", (error) =>
      this.#break(`${file}: the clock store failed: ${sentence(messageOf(error))}`),
    );
    this.#thread.on("exit", () =>
      this.#break(`${file}: the clock store has ended itself: do not call process.exit.`),
    );
  }

  /** Why the store can take no more calls: it hung, or crashed. Null while it can. */
  get failure(): string | null {
    return this.#broken?.message ?? null;
  }

  /** "file:line" of the user's function, or only the file. */
  placeOf(operation: Call["operation"]): string {
    return this.#lines[operation] ?? this.file;
  }

  /** Makes the user's store. Rejects with VectorClockStoreError. */
  async open(place: ClockStorePlace): Promise<void> {
    await this.#call({ operation: "open", place });
    this.#isOpen = true;
  }

  async save(node: NodeId, clock: VectorClock): Promise<void> {
    assertStorable(node, clock);
    await this.#call({ operation: "save", node, clock: { ...clock } });
  }

  async load(node: NodeId): Promise<VectorClock | null> {
    assertNode(node);
    return (await this.#call({ operation: "load", node })) as VectorClock | null;
  }

  async has(node: NodeId): Promise<boolean> {
    assertNode(node);
    return (await this.#call({ operation: "has", node })) as boolean;
  }

  async delete(node: NodeId): Promise<void> {
    assertNode(node);
    await this.#call({ operation: "delete", node });
  }

  close(): Promise<void> {
    if (this.#closed !== null) return this.#closed.catch(() => undefined);
    const isUsable = this.#isOpen && this.#broken === null;
    const closed = isUsable ? this.#call({ operation: "close" }) : Promise.resolve();
    this.#closed = this.#killAfter(closed);
    return this.#closed;
  }

  async #killAfter(closed: Promise<unknown>): Promise<void> {
    try {
      await closed;
    } finally {
      await this.kill();
    }
  }

  /** Ends the thread without `close`, as the end of a process does. */
  kill(): Promise<void> {
    this.#closed ??= Promise.resolve();
    return (this.#ended ??= endThread(this.#thread));
  }

  #call(call: Call, msMax = this.#callMsMax): Promise<unknown> {
    if (this.#closed !== null) return Promise.reject(closedError());
    return this.#queue.add(async () => {
      if (this.#broken !== null) throw this.#broken;
      const { promise } = (this.#awaited = Promise.withResolvers());
      let left = steps;
      const timer = setInterval(() => (left -= 1) === 0 && this.#hang(call, msMax), msMax / steps);
      this.#thread.postMessage(call);
      return promise.finally(() => clearInterval(timer));
    });
  }

  #take(answer: Answer): void {
    if (answer.kind === "crashed") return this.#break(answer.sentence);
    if (answer.kind === "failed")
      return this.#awaited?.reject(new VectorClockStoreError(answer.errorKind, answer.sentence));
    if (answer.lines !== undefined) this.#lines = { ...this.#lines, ...answer.lines };
    this.#awaited?.resolve(answer.result);
  }

  #hang({ operation }: Call, msMax: number): void {
    const names: Lines = { import: "the file", open: "the default export" };
    const what = names[operation] ?? `${operation} of the clock store`;
    this.#break(
      `${this.placeOf(operation)}: ${what} did not finish within ${msMax / 1_000} s: look for an endless loop, or a promise that is never settled.`,
    );
  }

  /** The kind is "closed", because trying again cannot help. */
  #break(why: string): void {
    if (this.#ended !== null) return;
    this.#broken = new VectorClockStoreError("closed", why);
    this.#ended = endThread(this.#thread);
    const fail = () => this.#awaited?.reject(this.#broken);
    void this.#ended.then(fail);
  }
}

/** Replacing the program is the only way out that keeps the exit code. Windows does not have it. */
function killProcess(code: number): void {
  if (process.platform !== "win32") process.execve?.("/bin/sh", ["sh", "-c", `exit ${code}`], {});
  process.kill(process.pid, "SIGKILL");
}

/** A thread that waits in a system call cannot be ended, and Node's exit would wait for it for ever. */
function endThread(thread: Worker): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => {
      process.once("exit", killProcess);
      resolve();
    }, threadEndMs);
    void thread.terminate().then(() => {
      clearTimeout(timer);
      process.off("exit", killProcess);
      return resolve();
    });
  });
}
