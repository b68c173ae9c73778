/**
 * Turns the bytes that come from users into text, for commands, nodes and pages alike.
 *
 * A text is UTF-8, or UTF-16 with a byte order mark. Anything else is refused, because a guess could make two different
 * texts equal, and a verdict about them wrong.
 */
import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";

/** Node and browsers both have it. */
declare class TextDecoder {
  constructor(encoding: string, options: { fatal: true });
  decode(bytes: Uint8Array, options: { stream: boolean }): string;
}

/** `message` is one sentence with the file's name: what is wrong, and what to do. */
export class TextError extends Error {}

export interface DecodingOptions {
  /** Passes zero bytes on, for a caller that skips damaged lines. Without it they reveal UTF-16 that lacks its mark. */
  readonly keepsZeros?: boolean;
  /** Accepts any line ends, for a caller to which lines mean nothing. */
  readonly ignoresLines?: boolean;
}

/** Decodes a text that arrives in pieces. `push` and `end` throw TextError with `name`. */
export class TextDecoding {
  readonly #name: string;
  readonly #keepsZeros: boolean;
  #decoder: TextDecoder | undefined;
  /** The last character so far, until the first line has ended. */
  #firstLineEnd: string | null;

  constructor(name: string, { keepsZeros = false, ignoresLines = false }: DecodingOptions = {}) {
    this.#name = name;
    this.#keepsZeros = keepsZeros;
    this.#firstLineEnd = ignoresLines ? null : "";
  }

  push(bytes: Uint8Array): string {
    return this.#decode(bytes, true);
  }

  end(bytes: Uint8Array = new Uint8Array()): string {
    return this.#decode(bytes, false);
  }

  #decode(bytes: Uint8Array, stream: boolean): string {
    this.#decoder ??= new TextDecoder(getBOMEncoding(bytes) ?? "utf-8", { fatal: true });
    let text: string;
    try {
      text = this.#decoder.decode(bytes, { stream });
    } catch {
      throw this.#notText();
    }
    if (!this.#keepsZeros && text.includes("\0")) throw this.#notText();
    this.#checkFirstLine(text);
    return text;
  }

  #notText(): TextError {
    return new TextError(
      `${this.#name} is not UTF-8 text: convert it to UTF-8, or decompress it if it is compressed.`,
    );
  }

  /** Parsers do not end a line at a carriage return, so a comment would hide the rest of such a file. */
  #checkFirstLine(text: string): void {
    if (this.#firstLineEnd === null) return;
    const line = this.#firstLineEnd + text.split("\n", 1)[0]!;
    if (/\r[^\r]/.test(line))
      throw new TextError(`${this.#name} ends its lines with CR alone: save it with LF or CRLF line ends.`);
    this.#firstLineEnd = text.includes("\n") ? null : line.slice(-1);
  }
}

/** Decodes a whole text; `name` is used in messages. Throws TextError. */
export const decodeText = (bytes: Uint8Array, name: string, options?: DecodingOptions): string =>
  new TextDecoding(name, options).end(bytes);

/** Like `decodeText`, but returns the error. */
export function tryDecodeText(
  bytes: Uint8Array,
  name: string,
  options?: DecodingOptions,
): string | TextError {
  try {
    return decodeText(bytes, name, options);
  } catch (error) {
    if (error instanceof TextError) return error;
    throw error;
  }
}

/** Decodes the first bytes of a file, to tell its kind. Empty if they are not a text. */
export function decodeBeginning(bytes: Uint8Array): string {
  try {
    return new TextDecoding("", { keepsZeros: true, ignoresLines: true }).push(bytes);
  } catch {
    return "";
  }
}
