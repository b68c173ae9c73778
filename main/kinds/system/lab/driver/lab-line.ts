/** The line from a driver's process to the lab, with the questions that only the lab can answer. */
import type { FromDriver, Question, ToDriver } from "./messages.ts";
import type { CommandResult } from "./types.ts";

export class LabLine {
  readonly #open = new Map<number, PromiseWithResolvers<unknown>>();
  /** They change only when a port is chosen again. */
  readonly #ports = new Map<string, number>();
  #questions = 0;

  send(message: FromDriver): void {
    // When the lab is gone, "disconnect" ends this process.
    process.send!(message, () => undefined);
  }

  receive(message: ToDriver & { kind: "answer" | "refusal" }): void {
    const open = this.#open.get(message.id);
    this.#open.delete(message.id);
    if (message.kind === "answer") open?.resolve(message.value);
    else open?.reject(new Error(message.message));
  }

  async portFrom(from: string, to: string, port: string): Promise<number> {
    const key = `${from} ${to} ${port}`;
    if (!this.#ports.has(key))
      this.#ports.set(key, (await this.#ask({ kind: "port", from, to, port })) as number);
    return this.#ports.get(key)!;
  }

  forgetPorts(): void {
    this.#ports.clear();
  }

  async run(node: string, command: readonly string[], signal: AbortSignal): Promise<CommandResult> {
    signal.throwIfAborted();
    const answer = this.#ask({ kind: "run", node, command });
    const id = this.#questions;
    const cancel = () => this.send({ kind: "cancel", id });
    signal.addEventListener("abort", cancel);
    return (await answer.finally(() => signal.removeEventListener("abort", cancel))) as CommandResult;
  }

  #ask(question: Question): Promise<unknown> {
    const [id, open] = [++this.#questions, Promise.withResolvers()];
    this.#open.set(id, open);
    this.send({ kind: "question", id, question });
    return open.promise;
  }
}
