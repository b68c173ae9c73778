/** Writes the statements of an application by hand. */
import type { Detail, RecordedEvent } from "../../../../../shared/events/event.ts";
import { touching } from "../../../../../shared/explain/steps/fold.ts";
import type { Candidate, TracedOperation } from "../../../../../shared/explain/steps/source.ts";
import { systemSteps } from "../../../../../shared/kinds/system/trace/steps.ts";
import { SystemRun } from "../../../pictures/story/system-run.ts";

/** A is an application, B its database, and C a standby. */
export class DatabaseRun extends SystemRun {
  ask(connection: number, text: string, answer = text, lost?: "message" | "answer"): RecordedEvent {
    const number = this.events.length;
    const send = this.#transfer("A", "B", lost === "message", { connection, statements: [{ number, text }] });
    if (lost !== "message")
      this.#transfer("B", "A", lost === "answer", { connection, answers: [{ number, text: answer }] });
    return send;
  }

  /** Sends a command of Redis, and returns a function that answers it. */
  command(connection: number, text: string): (answer: string) => void {
    const number = this.events.length;
    const send = this.#transfer("A", "B", false, { connection, statements: [{ number, text }] });
    Object.assign(send, { name: text.split(" ")[0] });
    return (answer) =>
      void this.#transfer("B", "A", false, { connection, answers: [{ number, text: answer }] });
  }

  #transfer(from: string, to: string, isLost: boolean, detail: Detail): RecordedEvent {
    return Object.assign(isLost ? this.lose(from, to, "answer")[0]! : this.send(from, to, "QUERY"), {
      detail,
    });
  }

  stepsSince({ at: from }: RecordedEvent, key = "acct-4", operations: TracedOperation[] = []): Candidate[] {
    const { eventLog } = this;
    const events = eventLog.all.filter(({ at }) => at >= from);
    const topic = { keys: [key], elements: [] };
    return touching(systemSteps(eventLog, { topic, from, to: eventLog.last, events, operations }));
  }
}
