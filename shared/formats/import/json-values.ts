/**
 * Finds the JSON objects in a text as programs leave them: one document, one on each line, several pretty-printed ones
 * in a row, or lists of them; behind the prefixes of a logger, between other lines, and cut off at the end.
 *
 * A document that is large or broken comes in parts of the same shape: `{"a": 1, "spans": [x, y]}` comes as
 * `{"a": 1, "spans": [x]}` and `{"a": 1, "spans": [y]}`. So no reader knows of parts, the whole is never in memory, and
 * the reading can stop anywhere.
 */
import type { Json } from "../../events/event.ts";
import { behindSpace, depthMax, type Extent, membersOf, scan, valueOf } from "./json.ts";
import type { Problems } from "./problems.ts";
import type { Stream } from "./streams.ts";

export interface Found {
  readonly value: Json;
  readonly offset: number;
}

export interface Search {
  readonly stream: Stream;
  /** The fields at which a document may be divided into parts. */
  readonly dividedAt: ReadonlySet<string>;
  /** Of a longer object that cannot be divided, each field keeps its beginning. */
  readonly charsMax: number;
  readonly problems: Problems;
}

const undividedCharsMax = 2 ** 20;
/** No format has more levels above its spans. */
const levelsMax = 8;
/** Each part of an object repeats its other fields. */
const fieldsMax = 1_000;

const cutOff = "the JSON is cut off here";

/** An object, perhaps in a list or a list of lists. Prefixes like "[main]" and "{main}" do not look like this. */
const beginning = /(?:\[\s*){0,2}\{\s*["}]/g;

/** Lists that are not inside of an object come item by item. */
export function* valuesIn(search: Search): Generator<Found> {
  const { text } = search.stream;
  for (let at = 0; at < text.length;) {
    beginning.lastIndex = at;
    const start = beginning.exec(text)?.index;
    noteOtherLines(search, at, start ?? text.length);
    if (start === undefined) return;
    const extent = scan(text, start);
    if (extent.isWhole) {
      yield* itemsOf(search, extent, 0);
      at = extent.end;
      continue;
    }
    const { end, next } = breakOf(text, extent);
    const before = { ...search, stream: { ...search.stream, text: text.slice(0, end) } };
    const [place, complaint] = [search.stream.placeAt(end), complaintAbout(text, { ...extent, end })];
    if (complaint !== cutOff || place.file.isCut !== true) search.problems.add(place, complaint);
    yield* itemsOf(before, scan(before.stream.text, start), 0);
    at = next;
  }
}

/** Words on the same line as a value are its prefix or suffix, and are not worth a note. */
function noteOtherLines({ stream, problems }: Search, from: number, to: number): void {
  const between = stream.text.slice(from, to);
  const first = from === 0 || stream.text[from - 1] === "\n" ? 0 : between.indexOf("\n");
  const last = to === stream.text.length ? between.length : between.lastIndexOf("\n");
  if (first === -1 || last <= first) return;
  for (const { index } of between.slice(first, last).matchAll(/\S[^\n]*/g))
    problems.add(stream.placeAt(from + first + index), "the line holds no JSON object and was left out");
}

/** Where a broken value ends, and where the search goes on. */
function breakOf(text: string, { start, end }: Extent): { end: number; next: number } {
  const sound = text.slice(start, end);
  const trimmed = sound.trimEnd();
  // After a program was killed in the middle of a document, the next document can look like a part of it.
  const last = trimmed.lastIndexOf("\n{") + 1;
  if (last > 0) {
    const inner = scan(trimmed, last);
    if (inner.isWhole && inner.end === trimmed.length)
      return { end: start + trimmed.slice(0, last).trimEnd().length, next: start + last };
  }
  return sound.includes("\n", trimmed.length)
    ? {
        end: trimmed.includes("\n") ? end : start + trimmed.length,
        next: start + sound.lastIndexOf("\n") + 1,
      }
    : { end, next: text.indexOf("\n", end) + 1 || text.length };
}

function complaintAbout(text: string, { start, end, depth }: Extent): string {
  if (depth === depthMax) return `the value is more than ${depthMax} levels deep and was left out`;
  if (behindSpace(text, end) === text.length) return cutOff;
  return text.slice(start, end).includes("\n")
    ? "the file is not valid JSON here, so a part of it was left out"
    : "the line is not valid JSON, so the rest of it was left out";
}

function* itemsOf(search: Search, extent: Extent, level: number): Generator<Found> {
  const { text } = search.stream;
  if (text[extent.start] !== "[" || level === 2) return yield* partsOf(search, extent, level);
  for (const [, item] of membersOf(text, extent.start)) yield* itemsOf(search, item, level + 1);
}

function* partsOf(search: Search, extent: Extent, level: number): Generator<Found> {
  const { text } = search.stream;
  const { start, end, isWhole } = extent;
  if (isWhole && end - start <= undividedCharsMax) yield { value: valueOf(text, extent)!, offset: start };
  else if (level < levelsMax && text[start] === "{") yield* partsOfObject(search, extent, level);
  else if (level < levelsMax && text[start] === "[")
    for (const [, item] of membersOf(text, start))
      for (const { value, offset } of partsOf(search, item, level + 1)) yield { value: [value], offset };
  else if (isWhole) noteTooLarge(search, start);
}

function* partsOfObject(search: Search, { start, isWhole }: Extent, level: number): Generator<Found> {
  const { text } = search.stream;
  const fields: [string, Json][] = [];
  const divided: [string, Extent][] = [];
  let left = search.charsMax;
  for (const [name, member] of membersOf(text, start)) {
    if (fields.length + divided.length === fieldsMax) {
      noteTooLarge(search, member.start);
      break;
    }
    const isLarge = !member.isWhole || member.end - member.start > undividedCharsMax / 2;
    if (isLarge && search.dividedAt.has(name)) {
      divided.push([name, member]);
      continue;
    }
    // A field may take half of what is left, so that those behind a large one are kept.
    const limit = member.start + Math.floor(left / 2);
    const kept = member.end <= limit ? member : scan(text.slice(0, limit), member.start);
    if (kept !== member) noteTooLarge(search, member.start);
    left -= kept.soundEnd - kept.start;
    const value = valueOf(text, kept);
    if (value !== undefined) fields.push([name, value]);
  }
  const rest = Object.fromEntries(fields);
  const hasList = fields.some(([name, value]) => search.dividedAt.has(name) && typeof value === "object");
  if (divided.length === 0 && (isWhole || hasList)) yield { value: rest, offset: start };
  for (const [name, member] of divided)
    for (const { value, offset } of partsOf(search, member, level + 1))
      yield { value: { ...rest, [name]: value }, offset };
}

export const valueTooLarge = "the value is too large for the memory, so a part of it was left out";

const noteTooLarge = ({ stream, problems }: Search, offset: number) =>
  problems.add(stream.placeAt(offset), valueTooLarge);
