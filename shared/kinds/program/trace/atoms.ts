/**
 * The atoms of a message's body: its numbers, texts and keys, each with the field in which it stands. It reads the JSON
 * text itself, so large numbers stay exact, and a body that was cut gives the atoms of its beginning.
 *
 * A field is a path without the parts that vary: `messages[]`, `seen.@[]` below a node's name, `acks.#` below a number,
 * `acks{}` for that number itself, and `pairs[][1]` in a short list within a list.
 */
import type { RecordedEvent } from "../../../events/event.ts";
import { fieldOf } from "../../../events/typed.ts";

const tokens = /"(?:[^"\\]|\\.)*"|[-+.\w]+|[[\]{}]/g;
const tupleLengthMax = 3;
const depthMax = 20;

interface Level {
  readonly path: string;
  readonly isList: boolean;
  /** How many keys and values have been read. */
  count: number;
  key: string;
}

export const bodyTextOf = (event: RecordedEvent): string | null => fieldOf(event, "body") ?? null;

/** Whether the recording lacks the body, or its end. */
export const isCut = (event: RecordedEvent): boolean =>
  bodyTextOf(event) === null || fieldOf(event, "length") !== undefined;

/** A number and the text of its digits are the same atom, because keys of objects are always texts. */
const atomOf = (token: string) => (token.startsWith('"') ? token.slice(1, -1) : token);

function fieldIn({ path, isList, count, key }: Level): string {
  if (isList) return path.endsWith("[]") && count < tupleLengthMax ? `${path}[${count}]` : `${path}[]`;
  return path === "" ? key : `${path}.${key}`;
}

/** Calls `visit` for each atom, except for the fields of the protocol, such as `msg_id`. */
export function visitAtoms(event: RecordedEvent, visit: (field: string, atom: string) => void): void {
  const body = bodyTextOf(event) ?? "";
  const levels: Level[] = [];
  for (const { 0: token, index } of body.matchAll(tokens)) {
    // The last token of a cut body may be the beginning of a longer number.
    if (index + token.length === body.length || levels.length > depthMax) return;
    const level = levels.at(-1);
    if (token === "]" || token === "}") {
      levels.pop();
      continue;
    }
    if (token === "[" || token === "{") {
      levels.push({
        path: level === undefined ? "" : fieldIn(level),
        isList: token === "[",
        count: 0,
        key: "",
      });
    } else if (level !== undefined) visitToken(level, token, visit);
    if (level !== undefined) level.count += 1;
  }
}

function visitToken(level: Level, token: string, visit: (field: string, atom: string) => void): void {
  const atom = atomOf(token);
  if (!level.isList && level.count % 2 === 0) {
    const isNumber = /^-?\d+$/.test(atom);
    if (isNumber) visit(`${level.path}{}`, atom);
    level.key = isNumber ? "#" : /^[nc]\d+$/.test(atom) ? "@" : atom;
  } else if (!/^(?:null|true|false)$/.test(token)) {
    const isOfProtocol = !level.isList && /^(?:msg_id|in_reply_to|type)$/.test(level.key);
    if (!isOfProtocol) visit(fieldIn(level), atom);
  }
}
