/** The texts in the events of real servers and programs: the operations of clients, and the prose that may quote a secret. */
import { labLane, type TraceEvent } from "../events/event.ts";
import type { TextKind } from "../text/secrets.ts";

export type Rewrite = (text: string, kind: TextKind) => string;

/** The fields of a client's operation, in events and in scenarios. */
export const operationFields: ReadonlySet<string> = new Set([
  "key",
  "keys",
  "value",
  "values",
  "token",
  "options",
  "namedRequests",
]);

/** They name things, and a short password may equal such a name. */
const identifierFields: ReadonlySet<string> = new Set(
  "id node nodes lanes from to caller servedBy client clientNodes groups cut process crashed port role leaders features kind f op type view".split(
    " ",
  ),
);

const statementFields: ReadonlySet<string> = new Set(["statements", "answers", "request", "writes", "after"]);

/** Rewrites the strings of a JSON value, except in fields that `isKept`. Returns the value itself if nothing has changed. */
export function mapStrings<Value>(
  value: Value,
  rewrite: (text: string, path: readonly string[]) => string,
  isKept: (field: string) => boolean = () => false,
  path: readonly string[] = [],
): Value {
  if (typeof value === "string") return rewrite(value, path) as Value;
  if (typeof value !== "object" || value === null) return value;
  const isList = Array.isArray(value);
  let copy: Record<string, unknown> | undefined;
  for (const [field, before] of Object.entries(value)) {
    if (!isList && isKept(field)) continue;
    const after: unknown = mapStrings(before, rewrite, isKept, isList ? path : [...path, field]);
    if (after !== before)
      (copy ??= (isList ? [...value] : { ...value }) as Record<string, unknown>)[field] = after;
  }
  return (copy ?? value) as Value;
}

export const isNotProse = (field: string): boolean =>
  operationFields.has(field) || identifierFields.has(field);

const isOperation = ({ node, type, name }: TraceEvent): boolean =>
  node === labLane ? name === "call" : type === "local" && (name === "request" || name === "reply");

/** Rewrites all that may quote a secret. Returns the event itself if nothing has changed. */
export function mapProse<Event extends TraceEvent>(event: Event, rewrite: Rewrite): Event {
  const isLog = event.name === "log" && event.type === "local";
  const kindAt = ([field = ""]: readonly string[]): TextKind => {
    if (field === "body") return "message";
    // A proof quotes statements, and so does the summary of a transfer.
    const quotes =
      field === "explanation" || field === "steps" || (!isLog && event.detail!["port"] !== undefined);
    return quotes || statementFields.has(field) ? "statement" : "text";
  };
  const isKept = isOperation(event) ? (field: string) => field !== "error" : isNotProse;
  const detail = mapStrings(event.detail, (text, path) => rewrite(text, kindAt(path)), isKept);
  return detail === event.detail ? event : { ...event, detail };
}

/** The keys, values and idempotency keys of the client's operation that an event records. */
export function operationTexts(event: TraceEvent): string[] {
  const texts: string[] = event.key === undefined ? [] : [event.key];
  if (!isOperation(event) && event.node !== labLane) return texts;
  mapStrings(event.detail, (text, [field = ""]) => {
    if (operationFields.has(field) || (isOperation(event) && (field === "body" || field === "request")))
      texts.push(text);
    return text;
  });
  return texts;
}
