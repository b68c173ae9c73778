/**
 * A user's workload, from the lab's side. It draws and judges in a process of its own, so that a hang can be ended.
 *
 * The interpreter and the judges are pure and synchronous, so each question blocks this thread until ./relay.ts has the
 * answer. All methods throw LabError, with the user's file and line.
 */
import { once } from "node:events";
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from "node:worker_threads";
import type { OwnModel } from "../../../../shared/checks/own/judge.ts";
import { asJson } from "../../../../shared/checks/own/mistake.ts";
import type { History } from "../../../../shared/checks/types.ts";
import { badInput } from "../../../../shared/contract/errors.ts";
import type { SystemOutcome } from "../../../../shared/kinds/system/types.ts";
import type { Origin, OwnWorkload } from "../../../../shared/workloads/types.ts";
import { type Call, programAt } from "../lab/driver/messages.ts";
import type { Answers, Completed } from "./questions.ts";
import type { RelayData } from "./relay.ts";

/** The watchdog ends a hang long before. */
const answerMs = 60_000;

/** An exact number would arrive without its class. */
const portable = (history: History): History =>
  history.map((each) => ({
    ...each,
    input: asJson(each.input, each.f),
    output: asJson(each.output, each.f),
  }));

export class WorkloadProcess {
  readonly #path: string;
  readonly #worker: Worker;
  readonly #port: MessagePort;
  readonly #answered = new Int32Array(new SharedArrayBuffer(4));

  /** Runs the file, so the user must have named it or agreed. `path` is a full one. */
  static async open(path: string, busySecondsMax = 10): Promise<WorkloadProcess> {
    const opened = new WorkloadProcess(path, busySecondsMax);
    const [problem] = (await once(opened.#worker, "message")) as [string | null];
    if (problem === null) return opened;
    await opened.close();
    throw badInput(problem);
  }

  private constructor(path: string, busySecondsMax: number) {
    const { port1, port2: port } = new MessageChannel();
    const workerData: RelayData = { path, busySecondsMax, port, answered: this.#answered };
    this.#path = path;
    this.#port = port1;
    this.#worker = new Worker(programAt("relay"), { workerData, transferList: [port], execArgv: [] });
  }

  /** The other process cannot ask these limits for the time, so each verdict may take `timeMs`. */
  model(timeMs: number): OwnModel {
    return {
      name: this.#ask("describeModel", []),
      judge: (history, { states }, circumstances) => {
        const others = circumstances.others?.map(portable);
        return this.#ask("judge", [portable(history), states, timeMs, { ...circumstances, others }], timeMs);
      },
    };
  }

  workload(timeMs: number): OwnWorkload {
    return {
      ...this.#ask("describe", []),
      model: this.model(timeMs),
      generator: ({ draw, nodes, clients }) => {
        const since: Completed[] = [];
        let latest: { readonly origin: Origin };
        this.#ask("begin", [draw.below(2 ** 32), nodes, clients]);
        return {
          next: (client) => (latest = this.#ask("next", [client, since.splice(0)])).invocation,
          again: (f, origin) => (latest = this.#ask("again", [f, origin, since.splice(0)])).invocation,
          origin: () => latest.origin,
          completed: (operation) => void since.push(operation),
        };
      },
      finalReads: (history) => this.#ask("finalReads", [history]),
      retry: (failed, unused, history) => this.#ask("retry", [failed, unused, history]),
    };
  }

  async close(): Promise<void> {
    this.#exchange(null, 1_000);
    await this.#worker.terminate();
  }

  #ask<Name extends keyof Answers>(
    method: Name,
    given: Parameters<Answers[Name]>,
    moreMs = 0,
  ): ReturnType<Answers[Name]> {
    const timeoutMs = Math.min(answerMs + moreMs, 2 ** 30);
    const call = { name: "ask", node: "", client: "", timeoutMs, question: { method, given } } as const;
    const outcome = this.#exchange(call, timeoutMs + 5_000);
    if (outcome?.ok === true) return outcome.value as ReturnType<Answers[Name]>;
    const isSilent = outcome === undefined || outcome.code === "timeout";
    throw badInput(isSilent ? `${this.#path}: the workload does not answer.` : outcome.message);
  }

  #exchange(call: Call | null, waitMs: number): SystemOutcome | undefined {
    Atomics.store(this.#answered, 0, 0);
    this.#port.postMessage(call);
    // The relay sets the flag before it notifies, so the notification of the previous response may wake this wait.
    const deadline = performance.now() + waitMs;
    while (Atomics.wait(this.#answered, 0, 0, deadline - performance.now()) === "ok") continue;
    return receiveMessageOnPort(this.#port)?.message as SystemOutcome | undefined;
  }
}
