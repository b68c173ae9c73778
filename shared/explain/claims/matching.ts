/** Whether an event is of the sort that a claim names. */
import type { Json, RecordedEvent } from "../../trace/event.ts";
import type { Pattern } from "./claim.ts";
import type { Recording } from "./recording.ts";

/** "maybe": the part of the content that would tell was not recorded. */
export type Match = "yes" | "no" | "maybe";

interface Content {
  readonly value: Json | undefined;
  /** What is recorded of a content that was cut. */
  readonly beginning?: string;
}

const isObject = (value: Json | undefined): value is Readonly<Record<string, Json>> =>
  typeof value === "object" && value !== null;

function contentOf({ detail = {} }: RecordedEvent): Content {
  const { body, length, size, client } = detail;
  // A server's long value is cut, and its size is noted.
  if (client !== undefined && size !== undefined) return { value: undefined, beginning: "" };
  if (typeof body !== "string") return { value: detail };
  if (length !== undefined) return { value: undefined, beginning: body };
  try {
    return { value: JSON.parse(body) as Json };
  } catch {
    // An algorithm may call any text "body".
    return { value: detail };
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

/** `ignored`: the paths that lead on from here. */
function occurs(wanted: Json, part: Json, ignored: readonly (readonly string[])[]): boolean {
  if (!isObject(part) && ignored.some((path) => path.length === 0)) return false;
  if (fits(wanted, part, true) || (typeof wanted === "number" && part === String(wanted))) return true;
  if (!isObject(part)) return false;
  const below = (name: string) =>
    ignored.flatMap(([step, ...rest]) => (step === name || (step === "*" && name !== "{}") ? [rest] : []));
  return Object.entries(part).some(
    ([name, item]) =>
      (!Array.isArray(part) && occurs(wanted, name, below("{}"))) ||
      (name !== "msg_id" && name !== "in_reply_to" && occurs(wanted, item, below(name))),
  );
}

function mention({ value, beginning = "" }: Content, wanted: Json, ignored: readonly string[][]): Match {
  if (value !== undefined) return occurs(wanted, value, ignored) ? "yes" : "no";
  // The last word of a beginning may be a part of a longer one.
  const whole = beginning.replaceAll(/"(?:msg_id|in_reply_to)"\s*:\s*\w+/g, "").split(/[\s"[\]{}:,]+/);
  return whole.slice(0, -1).includes(typeof wanted === "string" ? wanted : JSON.stringify(wanted))
    ? "yes"
    : "maybe";
}

const isAmong = (wanted: string | readonly string[] | undefined, found: string | undefined): boolean =>
  wanted === undefined || (typeof wanted === "string" ? wanted === found : wanted.includes(found ?? ""));

const readsContent = ({ has, mentions, lacks }: Pattern): boolean => (has ?? mentions ?? lacks) !== undefined;

const opposite = { yes: "no", no: "yes", maybe: "maybe" } as const;

export function match(recording: Recording, event: RecordedEvent, pattern: Pattern): Match {
  const { has = {}, mentions = [], lacks = [], ignoring = [] } = pattern;
  const fields = ["type", "node", "peer", "name", "key", "request"] as const;
  if (!fields.every((field) => isAmong(pattern[field], event[field]))) return "no";
  if (!readsContent(pattern)) return "yes";
  const [source] =
    event.type === "receive" || event.type === "lost" ? recording.ends(event, "send") : [event];
  // Most bodies lack the value, and are not worth parsing.
  const { body, length } = source?.detail ?? {};
  const isAbsent = (wanted: Json) =>
    typeof body === "string" &&
    body.startsWith("{") &&
    Number.isSafeInteger(wanted) &&
    !body.includes(JSON.stringify(wanted));
  if (length === undefined && mentions.some(isAbsent)) return "no";
  const content = source === undefined ? { value: undefined } : contentOf(source);
  const ignored = ignoring.flatMap((place) =>
    place.startsWith(`${event.name}.`) ? [place.slice(event.name.length + 1).split(".")] : [],
  );
  const found = [
    ...Object.entries(has).map(([name, wanted]): Match => {
      if (fits({ [name]: wanted }, event.detail, false)) return "yes";
      return content.value === undefined
        ? "maybe"
        : fits({ [name]: wanted }, content.value, false)
          ? "yes"
          : "no";
    }),
    ...mentions.map((wanted) => mention(content, wanted, ignored)),
    ...lacks.map((wanted) => opposite[mention(content, wanted, ignored)]),
  ];
  return found.includes("no") ? "no" : found.includes("maybe") ? "maybe" : "yes";
}
