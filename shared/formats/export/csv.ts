import { jsonOf } from "../../text/escape.ts";
import type { RecordedEvent } from "../../events/event.ts";
import type { EventLog } from "../../trace/event-log.ts";
import type { Source } from "./source.ts";
import { faultsText, operationName } from "./labels.ts";

type Cell = string | number | undefined;

const columns: readonly (readonly [name: string, of: (event: RecordedEvent, eventLog: EventLog) => Cell])[] =
  [
    ["id", ({ id }) => id],
    ["seconds", ({ at }, { first }) => Number(((at - first) / 1_000).toFixed(6))],
    ["node", ({ node }) => node],
    ["life", ({ life }) => life],
    ["seq", ({ seq }) => seq],
    ["type", ({ type }) => type],
    ["operation", (event, eventLog) => operationName(eventLog, event)],
    ["name", ({ name }) => name],
    ["key", ({ key }) => key],
    ["peer", ({ peer }) => peer],
    ["message", ({ message }) => message],
    ["request", ({ request }) => request],
    ["clock", ({ clock }) => (clock === null ? undefined : jsonOf(clock))],
    ["detail", ({ detail }) => (detail === undefined ? undefined : jsonOf(detail))],
    ["faults", (event, eventLog) => faultsText(eventLog, event)],
  ];

/**
 * A cell that begins with one of these is a formula for a spreadsheet, which would carry it out. An apostrophe before it
 * makes it text.
 */
const formula = /^[=+\-@\t\r]/;

function cellOf(value: Cell): string {
  if (value === undefined) return "";
  if (typeof value === "number") return String(value);
  const text = formula.test(value) ? `'${value}` : value;
  return /[",;\t\r\n]/.test(text) || text !== value ? `"${text.replaceAll('"', '""')}"` : text;
}

/** As RFC 4180 says. The mark at the beginning tells spreadsheets that it is UTF-8. */
export function* csv({ eventLog, isWanted }: Source): Generator<string> {
  yield `\uFEFF${columns.map(([name]) => name).join(",")}\r\n`;
  for (const event of eventLog.all)
    if (isWanted(event)) yield `${columns.map(([, of]) => cellOf(of(event, eventLog))).join(",")}\r\n`;
}
