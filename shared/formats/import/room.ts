/**
 * The memory that an import may still fill. Readers count what they keep, and stop when it is used up.
 *
 * The length of a text says little: 25 characters of JSON Lines hold an event, a megabyte of metrics does not. The
 * heap cannot be asked either, because it counts garbage, and the same file would be cut at another place each time.
 * The numbers here are measured at the peak of an import, when an event exists as a step, a draft and a result at once.
 */
import type { Written } from "./events.ts";
import type { InputFile, FileLocation, Problems } from "./problems.ts";

export const eventBytes = 1_000;
const fieldBytes = 60;
const itemBytes = 24;
const lineBytes = 150;
/** Without its lines and the entries of its clock. */
const entryBytes = 1_700;
/** The value that needs most, a list of empty objects, takes about a fifth of the room at this length. */
const bytesPerCharOfValue = 100;

export const tooLarge = "the input is too large for the memory, so the rest was not read";

/** What a value takes besides its event. */
export function bytesOf(value: unknown): number {
  if (typeof value === "string") return 2 * value.length;
  if (typeof value !== "object" || value === null) return 0;
  let bytes = fieldBytes;
  if (Array.isArray(value)) for (const item of value) bytes += itemBytes + bytesOf(item);
  else for (const field of Object.values(value)) bytes += fieldBytes + bytesOf(field);
  return bytes;
}

export class MemoryBudget {
  /** The length of the longest value that may be parsed at once. */
  readonly valueCharsMax: number;
  #leftBytes: number;

  constructor(bytes = Infinity) {
    this.valueCharsMax = Math.min(Math.max(Math.floor(bytes / bytesPerCharOfValue), 2 ** 16), 2 ** 30);
    this.#leftBytes = bytes;
  }

  /**
   * Returns as many items of each source as fit, and notes where the others begin. The sources take turns, because the
   * beginnings of all processes tell more than the whole of one.
   */
  take<Item extends { readonly place: FileLocation }>(
    sources: readonly Iterator<Item, unknown>[],
    cost: (item: Item) => number,
    problems: Problems,
  ): Item[][] {
    const taken = sources.map((source) => ({ source, items: [] as Item[] }));
    for (let open = taken; open.length > 0;)
      open = open.filter(({ source, items }) => {
        const { done, value } = source.next();
        if (done === true) return false;
        const bytes = cost(value);
        if (bytes > this.#leftBytes) {
          problems.add(value.place, tooLarge);
          return false;
        }
        this.#leftBytes -= bytes;
        items.push(value);
        return true;
      });
    return taken.map(({ items }) => items);
  }

  /** Returns as many events in the lab's own form as fit. */
  takeEvents(sources: readonly Iterator<Written, unknown>[], problems: Problems): Written[] {
    return this.take(sources, ({ value }) => eventBytes + bytesOf(value), problems).flat();
  }

  /** Returns as much of each log with vector clocks as fits. */
  takeLogs(files: readonly InputFile[], problems: Problems): InputFile[] {
    return this.take(files.map(piecesOf), ({ bytes }) => bytes, problems).map((pieces, index) => {
      const { name, text } = files[index]!;
      return { name, text: text.slice(0, pieces.at(-1)?.end ?? 0) };
    });
  }
}

/** A log is counted before a pattern reads it: each brace begins a clock, and each colon in it is an entry. */
function* piecesOf(file: InputFile): Generator<{ place: FileLocation; end: number; bytes: number }> {
  // Two lines at a time, because most logs have two for an event.
  for (const { 0: piece, index: offset } of file.text.matchAll(/(?:[^\n]{1,100000}\n?|\n{1,1000}){1,2}/g)) {
    let [bytes, isInClock] = [itemBytes, false];
    for (let at = 0; at < piece.length; at++) {
      const sign = piece[at];
      if (sign === "{" && !isInClock) bytes += entryBytes;
      if (sign === "{" || sign === "}") isInClock = sign === "{";
      else if (sign === ":" && isInClock) bytes += fieldBytes;
      else if (sign === "\n") bytes += lineBytes;
    }
    yield { place: { file, offset }, end: offset + piece.length, bytes };
  }
}
