/**
 * The input of a decoder: one direction of a connection. A parser is a generator that reads it as if all bytes were
 * there, and is suspended when they are not. So no parser can depend on where one chunk ends and the next begins.
 */
import type { Decoded, Decoder, StatementPart } from "../types.ts";
import { latin1, readable, statementLettersMax } from "./text.ts";

/** It yields when it needs more bytes. */
export type Parser<Result = void> = Generator<void, Result, void>;
export type Found = (message: Decoded) => void;

const lineBytesMax = 16_384;
const newline = 10;

/** Ends the parser, and with it the decoder, when the bytes are not those of the protocol. */
export function demand(isUnderstood: boolean): asserts isUnderstood {
  if (!isUnderstood) throw new RangeError("These bytes belong to another protocol.");
}

export class Input {
  #chunk: Uint8Array = new Uint8Array();
  #at = 0;
  readonly #parser: Parser;

  constructor(parse: (input: Input) => Parser) {
    this.#parser = parse(this);
  }

  /** Runs the parser until it has used up the chunk. False: it has ended. */
  feed(chunk: Uint8Array): boolean {
    this.#chunk = chunk;
    this.#at = 0;
    return this.#parser.next().done !== true;
  }

  /** The next byte, which stays in the input. */
  *peek(): Parser<number> {
    while (this.#at === this.#chunk.length) yield;
    return this.#chunk[this.#at] ?? 0;
  }

  /** An unsigned number of so many bytes, with the highest first. */
  *number(bytes: number): Parser<number> {
    let value = 0;
    for (let left = bytes; left > 0; left -= 1) {
      while (this.#at === this.#chunk.length) yield;
      value = value * 256 + (this.#chunk[this.#at++] ?? 0);
    }
    return value;
  }

  /** Passes over `count` bytes, and shows them to `see` in the pieces in which they arrive. */
  *skip(count: number, see?: (piece: Uint8Array) => void): Parser {
    for (let left = count; left > 0;) {
      while (this.#at === this.#chunk.length) yield;
      const length = Math.min(left, this.#chunk.length - this.#at);
      see?.(this.#chunk.subarray(this.#at, this.#at + length));
      this.#at += length;
      left -= length;
    }
  }

  /** Passes over all bytes up to the end of `mark`, and returns how many were before it. */
  *skipPast(mark: string): Parser<number> {
    const last = mark.charCodeAt(mark.length - 1);
    // The end of the chunks before this one, in which the mark may have begun.
    let before = "";
    for (let count = 0; ; this.#at = this.#chunk.length) {
      while (this.#at === this.#chunk.length) yield;
      const [chunk, from] = [this.#chunk, this.#at];
      const endingAt = (end: number) =>
        (before + latin1(chunk, Math.max(from, end - mark.length), end)).slice(-mark.length);
      for (let at = chunk.indexOf(last, from); at !== -1; at = chunk.indexOf(last, at + 1)) {
        if (endingAt(at + 1) !== mark) continue;
        this.#at = at + 1;
        return count + this.#at - from - mark.length;
      }
      before = endingAt(chunk.length);
      count += chunk.length - from;
    }
  }

  /**
   * Reads `count` bytes, and returns the first `most` of them. They are valid only until the next read, because the
   * caller of the decoder may use its chunk again.
   */
  *take(count: number, most: number): Parser<Uint8Array> {
    const length = Math.min(count, most);
    const from = this.#at;
    if (count <= this.#chunk.length - from) {
      this.#at += count;
      return this.#chunk.subarray(from, from + length);
    }
    const kept = new Uint8Array(length);
    let filled = 0;
    yield* this.skip(length, (piece) => {
      kept.set(piece, filled);
      filled += piece.length;
    });
    yield* this.skip(count - length);
    return kept;
  }

  /** A line without its "\n" or "\r\n", with one character for each byte. */
  *line(): Parser<string> {
    let text = "";
    for (;;) {
      while (this.#at === this.#chunk.length) yield;
      const found = this.#chunk.indexOf(newline, this.#at);
      const end = found === -1 ? this.#chunk.length : found;
      demand(text.length + end - this.#at <= lineBytesMax);
      text += latin1(this.#chunk, this.#at, end);
      this.#at = found === -1 ? end : end + 1;
      if (found !== -1) return text.endsWith("\r") ? text.slice(0, -1) : text;
    }
  }
}

/** A decoder of two parsers. When one of them ends or throws, both directions have no more names. */
export function decoderOf(parsers: Record<"out" | "back", (input: Input, found: Found) => Parser>): Decoder {
  let messages: Decoded[] = [];
  const found: Found = (message) => void messages.push(message);
  let inputs: Record<"out" | "back", Input> | null = {
    out: new Input((input) => parsers.out(input, found)),
    back: new Input((input) => parsers.back(input, found)),
  };
  return {
    get hasStopped() {
      return inputs === null;
    },
    read(direction, chunk) {
      messages = [];
      try {
        if (inputs?.[direction].feed(chunk) === false) inputs = null;
      } catch {
        inputs = null;
      }
      return messages;
    },
  };
}

export const decoded = (name: string, text: string, isHeartbeat = false): Decoded =>
  isHeartbeat ? { name, text, isHeartbeat } : { name, text };

export const statementPart = (number: number, bytes: string): StatementPart => ({
  number,
  text: readable(bytes, statementLettersMax).trimEnd(),
});

/** The requests that wait for their replies, oldest first. Those that do not fit are only counted. */
export class Unanswered<Request extends object> {
  static readonly #max = 10_000;
  readonly #requests: (Request | number)[] = [];

  get isEmpty(): boolean {
    return this.#requests.length === 0;
  }

  get oldest(): Request | undefined {
    const [first] = this.#requests;
    return typeof first === "number" ? undefined : first;
  }

  /** False if it was only counted. */
  add(request: Request): boolean {
    const { length } = this.#requests;
    const last = this.#requests.at(-1);
    const fits = length < Unanswered.#max;
    if (!fits && typeof last === "number") this.#requests[length - 1] = last + 1;
    else this.#requests.push(fits ? request : 1);
    return fits;
  }

  answer(): Request | undefined {
    const { oldest } = this;
    const [first] = this.#requests;
    if (typeof first === "number" && first > 1) this.#requests[0] = first - 1;
    else this.#requests.shift();
    return oldest;
  }
}
