/** Checks JSON in an imported file: where a value ends, or the place at which it is broken. */
import type { Json } from "../../events/event.ts";
import { parseJson as parseUnknown } from "../../text/json.ts";
import type { FileLocation } from "./problems.ts";

/** Returns undefined for a text that is not JSON. */
export const parseJson = parseUnknown as (text: string) => Json | undefined;

/** The place of the first wrong character of a text that begins at `start`. It is searched only when it is needed. */
export const brokenPlace = (text: string, start: FileLocation): FileLocation => ({
  file: start.file,
  get offset() {
    return start.offset + behindSpace(text, scan(text, 0).end);
  },
});

/** How far a value reaches in its text. */
export interface Extent {
  readonly start: number;
  /** Behind the value, or at its first wrong character. */
  readonly end: number;
  readonly isWhole: boolean;
  /** The number of lists and objects that are open at `end`. */
  readonly depth: number;
  /** Behind the last value inside of it that is complete, or `start` if there is none. */
  readonly soundEnd: number;
  /** The brackets that would close it at `soundEnd`. */
  readonly closers: string;
}

/** A value that is nested more deeply ends there, so that no reader runs out of stack. */
export const depthMax = 1_000;

const [quote, comma, colon, backslash] = [0x22, 0x2c, 0x3a, 0x5c];
const [listBegin, objectBegin, objectEnd] = [0x5b, 0x7b, 0x7d];
const escape = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})/y;
/** Python writes NaN and Infinity, although JSON does not have them. */
const scalar = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null|NaN|-?Infinity/y;

export function behindSpace(text: string, from: number): number {
  for (let at = from; ; at++) {
    const code = text.charCodeAt(at);
    if (code !== 0x20 && code !== 0x0a && code !== 0x0d && code !== 0x09) return at;
  }
}

/** This and the next two return the offset behind what begins at `from`, or `~offset` of the first wrong character. */
function behindString(text: string, from: number): number {
  if (text.charCodeAt(from) !== quote) return ~from;
  for (let at = from + 1; ; at++) {
    const code = text.charCodeAt(at);
    if (code === quote) return at + 1;
    if (!(code >= 0x20)) return ~at;
    if (code !== backslash) continue;
    escape.lastIndex = at;
    if (!escape.test(text)) return ~at;
    at++;
  }
}

function behindScalar(text: string, from: number): number {
  if (text.charCodeAt(from) === quote) return behindString(text, from);
  scalar.lastIndex = from;
  return scalar.test(text) ? scalar.lastIndex : ~from;
}

function behindName(text: string, from: number): number {
  const end = behindString(text, behindSpace(text, from));
  if (end < 0) return end;
  const at = behindSpace(text, end);
  return text.charCodeAt(at) === colon ? at + 1 : ~at;
}

/** Finds the end of the value at `start` without building it, so the value may be larger than the memory allows. */
export function scan(text: string, start: number): Extent {
  const awaited: number[] = [];
  let [at, soundEnd, soundDepth] = [start, start, 0];
  while (at >= 0) {
    at = behindSpace(text, at);
    const code = text.charCodeAt(at);
    if (code !== listBegin && code !== objectBegin) at = behindScalar(text, at);
    else if (awaited.length === depthMax) at = ~at;
    else {
      // In ASCII, each closing bracket comes two after its opening one.
      at = behindSpace(text, at + 1);
      if (text.charCodeAt(at) === code + 2) at++;
      else {
        awaited.push(code + 2);
        if (code === objectBegin) at = behindName(text, at);
        continue;
      }
    }
    while (at >= 0) {
      soundEnd = at;
      soundDepth = awaited.length;
      if (soundDepth === 0) return { start, end: at, isWhole: true, depth: 0, soundEnd, closers: "" };
      at = behindSpace(text, at);
      const [next, closer] = [text.charCodeAt(at), awaited[soundDepth - 1]];
      if (next === comma) {
        at = closer === objectEnd ? behindName(text, at + 1) : at + 1;
        break;
      }
      at = next === closer ? at + 1 : ~at;
      if (at >= 0) awaited.pop();
    }
  }
  const closers = String.fromCharCode(...awaited.slice(0, soundDepth).toReversed());
  return { start, end: ~at, isWhole: false, depth: awaited.length, soundEnd, closers };
}

/** The value that `scan` has found. Of a broken one, the beginning; undefined if no part of it is complete. */
export function valueOf(text: string, { start, soundEnd, closers }: Extent): Json | undefined {
  if (soundEnd === start) return undefined;
  const written = text.slice(start, soundEnd) + closers;
  return parseJson(written) ?? parseJson(written.replaceAll(stringOrNoNumber, quoted));
}

const stringOrNoNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|NaN|-?Infinity/g;
const quoted = (word: string) => (word.startsWith('"') ? word : `"${word}"`);

/** The items of the list or the fields of the object at `start`, up to the first broken one. Items have no name. */
export function* membersOf(text: string, start: number): Generator<readonly [name: string, value: Extent]> {
  for (let at = start; at === start || text.charCodeAt(at) === comma;) {
    const from = text.charCodeAt(start) === objectBegin ? behindName(text, at + 1) : at + 1;
    if (from < 0) return;
    const value = scan(text, behindSpace(text, from));
    if (value.soundEnd === value.start) return;
    yield [from === at + 1 ? "" : (JSON.parse(text.slice(at + 1, from - 1)) as string), value];
    if (!value.isWhole) return;
    at = behindSpace(text, value.end);
  }
}
