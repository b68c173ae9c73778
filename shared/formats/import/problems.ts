/** What is wrong with an imported file. An import keeps all that it can, and reports the first problem of each kind. */
import { badInput, type LabError } from "../../contract/errors.ts";

export interface InputFile {
  readonly name: string;
  readonly text: string;
  /** The content of a file in protobuf, whose `text` is empty. */
  readonly bytes?: Uint8Array;
  /** The file goes on behind its content, but no more fits into the memory. */
  readonly isCut?: true;
}

export const namesOf = ([first, ...others]: readonly InputFile[]): string =>
  others.length === 0 ? first!.name : `${first!.name} and ${others.length} more`;

/** A position in a file. Line and column are counted only when a problem is reported. */
export interface FileLocation {
  readonly file: InputFile;
  readonly offset: number;
}

function formatLocation({ file: { name, text, bytes }, offset }: FileLocation): string {
  if (bytes !== undefined) return `${name}, byte ${offset}`;
  let [line, start] = [1, 0];
  for (let end = text.indexOf("\n"); end !== -1 && end < offset; end = text.indexOf("\n", start))
    [line, start] = [line + 1, end + 1];
  return `${name}, line ${line}, column ${offset - start + 1}`;
}

export const refusal = (place: FileLocation, message: string): LabError =>
  badInput(`${formatLocation(place)}: ${message}.`);

export class Problems {
  readonly #found = new Map<string, { readonly place: FileLocation; more: number }>();

  readonly #general: string[] = [];

  /** Adds a sentence about the whole input. The last one, which knows the outcome, comes first. */
  say(sentence: string): void {
    this.#general.unshift(sentence);
  }

  /** Problems with the same words are counted. */
  add(place: FileLocation, message: string): void {
    const known = this.#found.get(message);
    if (known === undefined) this.#found.set(message, { place, more: 0 });
    else known.more += 1;
  }

  get sentences(): string[] {
    const located = [...this.#found].map(
      ([message, { place, more }]) =>
        `${formatLocation(place)}${more === 0 ? "" : ` and ${more} more`}: ${message}.`,
    );
    return [...this.#general, ...located];
  }
}
