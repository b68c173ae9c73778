/** One life of a driver's process, from the lab's side. Each call gets an outcome, whatever happens to the process. */
import { type ChildProcess, fork } from "node:child_process";
import type { Readable } from "node:stream";
import { withoutPassword } from "../../../../../shared/kinds/system/cluster-password.ts";
import type { SystemOutcome } from "../../../../../shared/kinds/system/types.ts";
import { escapeLine } from "../../../../../shared/text/escape.ts";
import { messageOf } from "../../../../../shared/text/phrases.ts";
import { nodeProgram } from "../../../../files/installation.ts";
import { tellNotice } from "../../../../terminal/notices.ts";
import { LineReader } from "../../../../lab/hosting/line-reader.ts";
import {
  type Call,
  failure,
  type DriverFailure,
  type FromDriver,
  lastWordsFd,
  nounOf,
  programAt,
  type Question,
  timedOut,
  type ToDriver,
} from "./messages.ts";
import type { DriverSetup } from "./types.ts";

/** The driver's process times a call out itself. The lab does it this much later, in case that process is stuck. */
const graceMs = 250;
const printedLinesMax = 1_000;

interface Waiting {
  readonly call: Call;
  readonly resolve: (outcome: SystemOutcome) => void;
  readonly timer: NodeJS.Timeout;
}

export class DriverProcess {
  readonly startedAt = performance.now();
  readonly loaded: Promise<string | null>;
  hasLoaded = false;
  readonly #setup: DriverSetup;
  readonly #report: (fault: DriverFailure) => void;
  readonly #child: ChildProcess;
  readonly #waiting = new Map<number, Waiting>();
  readonly #commands = new Map<number, AbortController>();
  #onLoaded!: (problem: string | null) => void;
  #calls = 0;
  #printedLines = 0;
  #lastWords: DriverFailure | null = null;
  /** The sentence about its end. */
  #end: string | null = null;

  constructor(setup: DriverSetup, report: (fault: DriverFailure) => void) {
    this.#setup = setup;
    this.#report = report;
    this.loaded = new Promise((resolve) => (this.#onLoaded = resolve));
    const child = (this.#child = fork(programAt("main"), {
      execPath: nodeProgram(process.platform),
      execArgv: [],
      // A history has Infinity, which JSON lacks.
      serialization: setup.isWorkload ? "advanced" : "json",
      env: { ...process.env, ...setup.login?.env, ELECTRON_RUN_AS_NODE: "1" },
      stdio: ["ignore", "pipe", "pipe", "ipc", "pipe"],
      // A group of its own, so that the programs which the driver starts end with it.
      detached: process.platform !== "win32",
    }));
    child.on("message", (message: FromDriver) => this.#receive(message));
    child.on("error", (error) => this.#ended(error.message));
    // When the system is out of descriptors, there are no streams, and "error" follows.
    if (child.pid !== undefined) this.#follow(child);
    const { path, nodes, ports, settings, login, busySecondsMax, isWorkload } = setup;
    const folders = Object.fromEntries(nodes.map((node) => [node, setup.folderOf(node)]));
    this.#send({
      kind: "start",
      start: { path, nodes, ports, settings, login, folders, busySecondsMax, isWorkload },
    });
  }

  get isOver(): boolean {
    return this.#end !== null;
  }

  call(call: Call): Promise<SystemOutcome> {
    if (this.#end !== null) return Promise.resolve(failure("driver", this.#end, true));
    const id = ++this.#calls;
    return new Promise((resolve) => {
      const giveUp = () => this.#settle(id, timedOut(call.timeoutMs, !this.hasLoaded));
      this.#waiting.set(id, { call, resolve, timer: setTimeout(giveUp, call.timeoutMs + graceMs) });
      if (this.hasLoaded) this.#send({ kind: "call", id, call });
    });
  }

  setPorts(ports: DriverSetup["ports"]): void {
    if (this.#end === null) this.#send({ kind: "ports", ports });
  }

  end(sentence = "The lab has closed."): void {
    if (this.#end !== null) return;
    this.#end = sentence;
    this.#kill();
    this.#onLoaded(sentence);
    for (const id of this.#waiting.keys()) this.#settle(id, failure("driver", sentence, !this.hasLoaded));
    for (const command of this.#commands.values()) command.abort();
  }

  #follow(child: ChildProcess): void {
    const onLines = (bytes: Buffer | string) => this.#print(bytes);
    for (const stream of [child.stdout!, child.stderr!])
      void new LineReader(stream, 2_000, { onLines, onLongLine: onLines });
    const lastWords = new LineReader(child.stdio[lastWordsFd] as Readable, 10_000, {
      onLines: (bytes) => (this.#lastWords ??= this.#hidden(faultIn(bytes))),
      onLongLine: () => undefined,
    });
    child.on("exit", (code, signal) => {
      this.#kill();
      void lastWords.closed.then(() => this.#ended(signal ?? `exit code ${code}`));
    });
  }

  #kill(): void {
    const { pid } = this.#child;
    try {
      if (pid !== undefined && process.platform !== "win32") process.kill(-pid, "SIGKILL");
      else this.#child.kill("SIGKILL");
    } catch {
      // The whole group has ended already.
    }
  }

  #ended(how: string): void {
    if (this.#end !== null) return;
    const { fault, sentence } = this.#lastWords ?? {
      fault: "driver-ended",
      sentence: `${this.#setup.path}: the ${nounOf(this.#setup)}'s process has ended (${how}): look for a very large value, or a package with native code.`,
    };
    this.#report({ fault: this.hasLoaded ? fault : "driver-load", sentence });
    this.end(sentence);
  }

  #receive(message: FromDriver): void {
    if (this.#end !== null) return;
    if (message.kind === "outcome") this.#settle(message.id, this.#hidden(message.outcome));
    else if (message.kind === "question") void this.#answer(message.id, message.question);
    else if (message.kind === "cancel") this.#commands.get(message.id)?.abort();
    else if (message.kind === "fault") this.#report(this.#hidden(message));
    else if (message.kind === "loaded") {
      this.hasLoaded = true;
      this.#onLoaded(null);
      for (const [id, { call }] of this.#waiting) this.#send({ kind: "call", id, call });
    }
  }

  async #answer(id: number, question: Question): Promise<void> {
    const controller = new AbortController();
    this.#commands.set(id, controller);
    try {
      const value = await (question.kind === "port"
        ? this.#setup.portFrom(question.from, question.to, question.port)
        : this.#setup.run(question.node, question.command, controller.signal));
      this.#send({ kind: "answer", id, value });
    } catch (error) {
      this.#send({ kind: "refusal", id, message: messageOf(error) });
    } finally {
      this.#commands.delete(id);
    }
  }

  #settle(id: number, outcome: SystemOutcome): void {
    const waiting = this.#waiting.get(id);
    this.#waiting.delete(id);
    clearTimeout(waiting?.timer);
    waiting?.resolve(outcome);
  }

  /** What a driver prints is for its author, so it goes to the lab's terminal. */
  #print(text: Buffer | string): void {
    if (this.#printedLines > printedLinesMax) return;
    for (const line of this.#hidden(text.toString()).split("\n", printedLinesMax + 1 - this.#printedLines)) {
      const isTooMuch = ++this.#printedLines > printedLinesMax;
      const noun = nounOf(this.#setup);
      tellNotice(
        isTooMuch ? `The ${noun} prints too much. The rest is left out.` : `${noun}: ${escapeLine(line)}`,
      );
    }
  }

  #hidden<Said>(said: Said): Said {
    const { login } = this.#setup;
    return login === undefined ? said : withoutPassword(said, login.password);
  }

  #send(message: ToDriver): void {
    // A process that is gone is reported when it has ended.
    if (this.#child.connected) this.#child.send(message, () => undefined);
  }
}

function faultIn(line: Buffer): DriverFailure | null {
  try {
    return JSON.parse(line.toString()) as DriverFailure;
  } catch {
    return null;
  }
}
