/**
 * What an import notes in the details of an event, beside the other program's own fields. Importers write these
 * details, and views read them only through this module.
 */
import type { RequestId } from "../../ids.ts";
import { number, text } from "../../events/detail.ts";
import type { TraceEvent } from "../../events/event.ts";
import { isIdFor } from "./node-ids.ts";

export const importDetail = {
  /** The name of the lane as the file has it, if that is not a valid node id. */
  host: "host",
  /** The step failed: its message, or true when it has none. */
  error: "error",
  /** On a receive: why the import drew this message, although the file does not prove it. One sentence. */
  guessedMessage: "import.guessedMessage",
  /** Why the event may not follow the one before it in its lane. One sentence. */
  guessedOrder: "import.guessedOrder",
  /** Beside `guessedOrder`, if only close times cause the doubt: events further apart than this are surely in order. */
  orderDoubtMs: "import.orderDoubtMs",
  /** Any other guess about the event, which does not change what caused what. One sentence. */
  guess: "import.guess",
  /** The time in the file, in milliseconds, if the import has changed it. */
  writtenAt: "import.writtenAt",
  /** True if the file gives no time for the event, so that no delay may be stated. */
  untimed: "import.untimed",
} as const;

/**
 * The details of the events of a trace, whose `request` is the id of the trace. A span is its start, its own events and
 * its end. Further messages of one of these are events beside it, with the details `for`, `trace` and `span` only.
 */
export const spanDetail = {
  trace: "trace",
  span: "span",
  /** "start" or "end". The start has the name and the attributes of the span, and the end has its `error`. */
  edge: "span.edge",
  /** On a start and an end: "server", "client", "producer" or "consumer". An internal span has none. */
  kind: "span.kind",
  /** On a start: the id of the parent. */
  parent: "span.parent",
  /** On an end: how long the span took on the clock of its process. */
  durationMs: "span.durationMs",
  /** On the end of a call: true if it failed without an answer. */
  unanswered: "span.unanswered",
  /** On a start: an object with attributes of the process. */
  resource: "resource",
} as const;

/** The detail of a node's own message is its body, whose fields may have any name. */
const notesOf = ({ message, clock, detail }: TraceEvent): TraceEvent["detail"] =>
  message === undefined || clock === null || message.startsWith(importedMessage) ? detail : undefined;

/** The reason for each arrow of a log that has only times and request ids begins with this. */
export const inferredOrder = "The order is inferred";

export const guessedMessage = ({ detail }: TraceEvent): string | null =>
  text(detail?.[importDetail.guessedMessage]);

export const guessedOrder = ({ detail }: TraceEvent): string | null =>
  text(detail?.[importDetail.guessedOrder]);

/** Of an event whose order is a guess: how far apart two events around it may be and still be in the wrong order. */
export const orderDoubtMs = (event: TraceEvent): number =>
  number(event.detail?.[importDetail.orderDoubtMs]) ?? Infinity;

/** `attributes` are those of a span, or the detail of its start. A poll may start before its message is sent. */
export const describesPoll = (attributes: TraceEvent["detail"]): boolean =>
  ["messaging.operation.type", "messaging.operation.name", "messaging.operation"].some(
    (name) => attributes?.[name] === "receive" || attributes?.[name] === "poll",
  );

export const otherGuess = ({ detail }: TraceEvent): string | null => text(detail?.[importDetail.guess]);

export const writtenAt = ({ detail }: TraceEvent): number | null => number(detail?.[importDetail.writtenAt]);

export const isUntimed = ({ detail }: TraceEvent): boolean => detail?.[importDetail.untimed] === true;

/** Everything that the import has guessed about the event, one sentence each. */
export const guessesOf = (event: TraceEvent): string[] =>
  [guessedMessage(event), guessedOrder(event), otherGuess(event)].filter((guess) => guess !== null);

const hostedNames: ReadonlySet<string> = new Set([
  "start",
  "request",
  "reply",
  "log",
  "role",
  "misbehaved",
  "limited",
]);

/** The lab records the events of Maelstrom programs and real servers without a clock. Unlike a file, it numbers a life by its time. */
const isHosted = ({ name, life }: TraceEvent): boolean => life > 2 ** 32 && hostedNames.has(name);

/** Whether another program wrote the event. The lab's nodes stamp their own events, and name them in lower case. */
export function isWritten(event: TraceEvent): boolean {
  const { op, message, clock, name } = event;
  if (op !== "internal") return false;
  if (message !== undefined) return message.startsWith(importedMessage);
  return (clock === null && !isHosted(event)) || !/^[a-z-]+$/.test(name);
}

/** Whether the event only holds a further message of the step beside it. */
export const isExtraEnd = ({ name, message, detail }: TraceEvent): boolean =>
  name === "message" && message !== undefined && detail?.["for"] !== undefined;

/** The message of a step that failed, which may be empty. Null when it did not fail. */
export function failureOf(event: TraceEvent): string | null {
  const error = event.detail?.[importDetail.error];
  if (!error || error === "false" || event.detail?.[spanDetail.edge] === "start" || !isWritten(event))
    return null;
  return text(error) ?? "";
}

/** The name that the file has for the event's lane. A program's own field `host` is not one. */
export function hostOf({ node, detail }: TraceEvent): string | null {
  const host = text(detail?.[importDetail.host]);
  return host !== null && isIdFor(node, host) ? host : null;
}

/** The id of the event's trace. Older imports have it only among the details. */
export const traceOf = (event: TraceEvent): RequestId | null =>
  spanOf(event) === null ? null : (text(event.detail?.[spanDetail.trace]) as RequestId | null);

export const spanOf = (event: TraceEvent): string | null => text(notesOf(event)?.[spanDetail.span]);

export const parentOf = ({ detail }: TraceEvent): string | null => text(detail?.[spanDetail.parent]);

export const spanKindOf = ({ detail }: TraceEvent): string | null => text(detail?.[spanDetail.kind]);

/** Older imports tell the end of a span only by its name. */
export function endsSpan(event: TraceEvent): boolean {
  const edge = text(event.detail?.[spanDetail.edge]);
  return edge === null ? traceOf(event) !== null && event.name.startsWith("end of ") : edge === "end";
}

export const spanDurationMs = ({ detail }: TraceEvent): number | null =>
  number(detail?.[spanDetail.durationMs]);

export const isUnanswered = ({ detail }: TraceEvent): boolean => detail?.[spanDetail.unanswered] === true;

/** Whether a detail is the import's own note, which views put into words. */
export const isImportNote = (name: string): boolean => /^(import|span)\.|^for$/.test(name);

/** Ids of the messages of other programs begin with this. All of them count as data. */
export const importedMessage = "imported:";
