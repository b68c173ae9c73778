/** Reads logs for tests, and tells their events in a few words. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { LogSyntax } from "../../../../shared/contract/transfer.ts";
import type { Execution } from "../../../../shared/formats/import/execution.ts";
import { readExecutions } from "../../../../shared/formats/import/read.ts";
import type { TraceEvent } from "../../../../shared/events/event.ts";
import { guessedMessage } from "../../../../shared/trace/imported/imported.ts";

export const sample = (name: string): string =>
  readFileSync(join(import.meta.dirname, "../../../samples", name), "utf8");

function inTime(work: () => void): boolean {
  work();
  return true;
}

/** The files are called 1, 2 and so on. */
export const readAll = (texts: readonly string[], syntax: LogSyntax = {}): Execution[] =>
  readExecutions(
    texts.map((text, index) => ({ name: String(index + 1), text })),
    { ...syntax, inTime },
  );

export const read = (text: string, syntax?: LogSyntax): Execution => readAll([text], syntax)[0]!;

const entryOf = ({ detail, name }: TraceEvent) => (detail?.["for"] ?? name) as string;

/** "send > receive" for each message, with a question mark behind a guess. */
export function arrowsOf({ events }: Execution): string[] {
  const sendOf = ({ message }: TraceEvent) =>
    events.find((event) => event.type === "send" && event.message === message)!;
  return events
    .filter(({ type }) => type === "receive")
    .map(
      (event) => `${entryOf(sendOf(event))} > ${entryOf(event)}${guessedMessage(event) === null ? "" : "?"}`,
    )
    .sort();
}

/** The notes, but not the one about a log without times. */
export const problemsOf = ({ notes }: Execution): string[] => notes.filter((note) => /^\d+, line/.test(note));

/** An entry as GoVector writes it. The first host of the clock is its own. */
export const entry = (clock: Record<string, number>, description: string, time = ""): string =>
  `${time}${time === "" ? "" : " "}${Object.keys(clock)[0]} ${JSON.stringify(clock)}\n${description}\n`;
