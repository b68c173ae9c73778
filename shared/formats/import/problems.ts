/** What is wrong with an imported file. An import keeps all that it can, and reports the first problem of each kind. */
import { LabError } from "../../contract/errors.ts";

export interface InputFile {
  readonly name: string;
  readonly text: string;
  /** The file goes on behind `text`, but no more fits into the memory. */
  readonly isCut?: true;
}

/** A position in a file. Line and column are counted only when a problem is reported. */
export interface Place {
  readonly file: InputFile;
  readonly offset: number;
}

function placeText({ file: { name, text }, offset }: Place): string {
  let [line, start] = [1, 0];
  for (let end = text.indexOf("\n"); end !== -1 && end < offset; end = text.indexOf("\n", start))
    [line, start] = [line + 1, end + 1];
  return `${name}, line ${line}, column ${offset - start + 1}`;
}

export const refusal = (place: Place, words: string): LabError =>
  new LabError("bad_input", `${placeText(place)}: ${words}.`);

export class Problems {
  readonly #found = new Map<string, { readonly place: Place; more: number }>();

  /** Problems with the same words are counted. */
  add(place: Place, words: string): void {
    const known = this.#found.get(words);
    if (known === undefined) this.#found.set(words, { place, more: 0 });
    else known.more += 1;
  }

  get sentences(): string[] {
    return [...this.#found].map(
      ([words, { place, more }]) => `${placeText(place)}${more === 0 ? "" : ` and ${more} more`}: ${words}.`,
    );
  }
}
