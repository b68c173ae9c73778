/** Whether an event is of the sort that a claim names. */
import type { Json, RecordedEvent } from "../../events/event.ts";
import type { Pattern } from "./claim.ts";
import type { Recording } from "./recording.ts";

/** "maybe": the part of the content that would tell was not recorded. */
export type Match = "yes" | "no" | "maybe";

const isObject = (value: Json | undefined): value is Readonly<Record<string, Json>> =>
  typeof value === "object" && value !== null;

/** Undefined when it was not recorded whole. */
function contentOf({ detail = {} }: RecordedEvent): Json | undefined {
  const { body, length, size, client } = detail;
  // A server's long value is cut, and its size is noted.
  if (client !== undefined && size !== undefined) return undefined;
  if (typeof body !== "string") return detail;
  if (length !== undefined) return undefined;
  try {
    return JSON.parse(body) as Json;
  } catch {
    // An algorithm may call any text "body".
    return detail;
  }
}

/** Lists must be equal. An object may have more fields, unless it must be exact. */
function fits(wanted: Json, found: Json | undefined, isExact: boolean): boolean {
  if (!isObject(wanted) || !isObject(found)) return wanted === found;
  if (Array.isArray(wanted) !== Array.isArray(found)) return false;
  const names = Object.keys(wanted);
  if ((isExact || Array.isArray(wanted)) && names.length !== Object.keys(found).length) return false;
  return names.every((name) => fits(wanted[name]!, found[name], isExact));
}

function occurs(wanted: Json, part: Json): boolean {
  if (fits(wanted, part, true) || (typeof wanted === "number" && part === String(wanted))) return true;
  if (!isObject(part)) return false;
  return Object.entries(part).some(
    ([name, item]) =>
      (!Array.isArray(part) && occurs(wanted, name)) ||
      (name !== "msg_id" && name !== "in_reply_to" && occurs(wanted, item)),
  );
}

const isAmong = (wanted: string | readonly string[] | undefined, found: string | undefined): boolean =>
  wanted === undefined || (typeof wanted === "string" ? wanted === found : wanted.includes(found ?? ""));

export function match(recording: Recording, event: RecordedEvent, pattern: Pattern): Match {
  const { has = {}, mentions = [], lacks = [] } = pattern;
  const fields = ["type", "node", "peer", "name", "key", "request"] as const;
  if (!fields.every((field) => isAmong(pattern[field], event[field]))) return "no";
  const unmet = Object.entries(has).filter(([name, wanted]) => !fits(wanted, event.detail?.[name], false));
  if (unmet.length + mentions.length + lacks.length === 0) return "yes";
  const [source] =
    event.type === "receive" || event.type === "lost" ? recording.ends(event, "send") : [event];
  const content = source && contentOf(source);
  if (content === undefined) return "maybe";
  const holds =
    unmet.every(([name, wanted]) => fits({ [name]: wanted }, content, false)) &&
    mentions.every((wanted) => occurs(wanted, content)) &&
    !lacks.some((wanted) => occurs(wanted, content));
  return holds ? "yes" : "no";
}
