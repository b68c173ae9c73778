/**
 * A message as one line of JSON. The body stays the text that the program printed, so large integers, the order of
 * fields and the spelling of numbers arrive unchanged.
 */
import { escapeLine } from "../../../text/escape.ts";

export interface Message {
  readonly src: string;
  readonly dest: string;
  /** The JSON text of an object. */
  readonly body: string;
  /** Its name on the timeline: the `type` in capitals. */
  readonly name: string;
}

/** Why a line is not a message. `field` is the one that is missing, wrong or surplus. */
export type Flaw =
  | { readonly flaw: "not-json" }
  | { readonly flaw: "bad-src" | "bad-dest" | "bad-body" | "extra-field"; readonly field: string };

const notJson: Flaw = { flaw: "not-json" };
const nameLengthMax = 40;
const namesMax = 1_000;
/** The events of a type share one string. */
const names = new Map<string, string>();

export function nameOf(type: unknown): string {
  if (typeof type !== "string" || type === "") return "MESSAGE";
  const known = names.get(type);
  if (known !== undefined) return known;
  const name = escapeLine(type.slice(0, nameLengthMax).toUpperCase());
  if (names.size < namesMax && type.length <= nameLengthMax) names.set(type, name);
  return name;
}

export function parseMessage(line: string): Message | Flaw {
  const fields = objectIn(line);
  if (fields === null) return notJson;
  const { src, dest, body } = fields;
  if (typeof dest !== "string") return { flaw: "bad-dest", field: "dest" };
  if (typeof src !== "string") return { flaw: "bad-src", field: "src" };
  if (typeof body !== "object" || body === null || Array.isArray(body))
    return { flaw: "bad-body", field: "body" };
  for (const field in fields) {
    if (field !== "src" && field !== "dest" && field !== "body" && field !== "id")
      return { flaw: "extra-field", field };
  }
  return { src, dest, body: bodyTextIn(line), name: nameOf((body as { type?: unknown }).type) };
}

/** The line for stdin, without its end. `src` and `dest` name participants, so they need no escapes. */
export const lineOfMessage = (id: number, { src, dest, body }: Message): string =>
  `{"id":${id},"src":"${src}","dest":"${dest}","body":${body}}`;

function objectIn(line: string): Readonly<Record<string, unknown>> | null {
  // An exception takes a hundred times as long as this test, which counts in a flood of text.
  const text = line.trim();
  if (!text.startsWith("{") || !text.endsWith("}")) return null;
  try {
    return JSON.parse(line) as Record<string, unknown>;
  } catch {
    return null;
  }
}

const [quote, backslash, openBrace, closeBrace] = [0x22, 0x5c, 0x7b, 0x7d];

/** `line` is a valid message. As in `JSON.parse`, the last of two equal fields counts. */
function bodyTextIn(line: string): string {
  let [depth, fieldFrom, fieldTo, from] = [0, 0, 0, 0];
  let body = "";
  for (let at = 0; at < line.length; at++) {
    const code = line.charCodeAt(at);
    if (code === quote) {
      const opening = at;
      for (at += 1; line.charCodeAt(at) !== quote; at++) if (line.charCodeAt(at) === backslash) at += 1;
      if (depth > 1) continue;
      fieldFrom = opening;
      fieldTo = at + 1;
    } else if (code === openBrace) {
      if ((depth += 1) === 2) from = at;
    } else if (code === closeBrace && (depth -= 1) === 1 && isBody(line.slice(fieldFrom, fieldTo))) {
      body = line.slice(from, at + 1);
    }
  }
  return body;
}

const isBody = (field: string) => field === '"body"' || JSON.parse(field) === "body";
