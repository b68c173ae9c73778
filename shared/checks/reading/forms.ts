/**
 * Cuts a stream of EDN or JSON into its maps, one at a time, with the line on which each begins.
 *
 * A history is one vector (an array) of maps, or one map after the other, on one line or on many. Because the stream is
 * cut first, only one map at a time is in memory as text, brackets are known to match before anything is parsed, and an
 * error can name its line.
 */
import { HistoryError } from "./history-error.ts";
import type { Line } from "./lines.ts";
import { depthMax } from "../value.ts";

const formCharsMax = 64 * 1024 * 1024;

interface Bracket {
  readonly close: string;
  readonly line: number;
}

const closing: Readonly<Record<string, string>> = { "{": "}", "[": "]", "(": ")" };
const isSpace = (char: string) =>
  char === " " || char === "\n" || char === "," || char === "\t" || char === "\r";

/**
 * How a comment begins. EDN allows comments anywhere. JSON has no comments, so they are accepted only between the maps.
 */
const comments = { edn: /;/, json: /[#/]/ } as const;

/** Characters that change nothing inside a form, or inside a string. Skipping them at once is several times faster. */
const ordinary = { plain: /[^"\\\n;{}[\]()]*/y, string: /[^"\\\n]*/y };

export class Forms {
  readonly #file: string;
  readonly #syntax: "edn" | "json";
  #line = 1;
  #mode: "plain" | "string" | "escape" | "comment" | "character" = "plain";
  /** The vector or list around all maps. "none" when the first form showed that there is no such list. */
  #outer: "undecided" | "none" | "open" | "closed" = "undecided";
  #outerClose = "";
  #open: Bracket[] = [];
  /** The form that is being read: its finished parts and the line on which it began. */
  #parts: string[] = [];
  #chars = 0;
  #formLine = 0;

  constructor(file: string, syntax: "edn" | "json") {
    this.#file = file;
    this.#syntax = syntax;
  }

  /** Returns the forms that end in this chunk, each with the line on which it begins. Throws HistoryError. */
  push(chunk: string): Line[] {
    const forms: Line[] = [];
    let start = 0;
    const keep = (end: number) => {
      if (this.#formLine > 0 && end > start) this.#parts.push(chunk.slice(start, end));
      this.#chars += end - start;
      start = end;
    };
    for (let at = 0; at < chunk.length; at++) {
      if (this.#formLine > 0 && (this.#mode === "plain" || this.#mode === "string")) {
        const skipped = this.#mode === "plain" ? ordinary.plain : ordinary.string;
        skipped.lastIndex = at;
        skipped.test(chunk);
        at = skipped.lastIndex;
        if (at === chunk.length) break;
      }
      const char = chunk[at]!;
      if (char === "\n") this.#line += 1;
      if (this.#mode === "plain") {
        if (this.#isComment(char)) {
          keep(at);
          this.#mode = "comment";
        } else if (this.#formLine === 0) {
          start = at;
          this.#between(char);
        } else if (this.#inside(char)) {
          keep(at + 1);
          forms.push({ text: this.#parts.join(""), line: this.#formLine });
          this.#parts = [];
          this.#chars = 0;
          this.#formLine = 0;
        }
      } else if (this.#mode === "comment") {
        start = at;
        if (char === "\n") this.#mode = "plain";
      } else this.#quoted(char);
    }
    if (this.#mode !== "comment") keep(chunk.length);
    if (this.#formLine === 0) this.#chars = 0;
    if (this.#chars > formCharsMax) {
      throw this.#error(this.#formLine, "the operation that begins here is longer than 64 MiB");
    }
    return forms;
  }

  /** Must be called at the end of the file. Throws a HistoryError when the file ended inside a form. */
  end(): void {
    if (this.#formLine > 0) {
      throw this.#error(
        this.#formLine,
        "the file ends in the middle of this operation; record it again, or remove it to check the earlier operations",
      );
    }
    if (this.#outer === "open") {
      throw this.#error(
        this.#line,
        `the file ends before the "${this.#outerClose}" that closes the history: it was cut off`,
      );
    }
  }

  #isComment(char: string): boolean {
    if (this.#syntax === "json" && this.#formLine > 0) return false;
    return comments[this.#syntax].test(char);
  }

  /** Handles a character outside of any form. */
  #between(char: string): void {
    if (isSpace(char)) return;
    if (this.#outer === "open" && char === this.#outerClose) this.#outer = "closed";
    else if (this.#outer === "undecided" && (char === "[" || char === "(")) {
      this.#outer = "open";
      this.#outerClose = closing[char]!;
    } else if (this.#outer !== "closed" && (char === "{" || char === "#")) {
      if (this.#outer === "undecided") this.#outer = "none";
      this.#formLine = this.#line;
      if (char === "{") this.#open.push({ close: "}", line: this.#line });
    } else throw this.#error(this.#line, `"${char}" was found where an operation {…} was expected`);
  }

  /** Handles a character of a form. Returns true when the form ends with it. */
  #inside(char: string): boolean {
    if (char === '"') this.#mode = "string";
    else if (char === "\\") this.#mode = "character";
    else if (char in closing) {
      if (this.#open.length >= depthMax)
        throw this.#error(this.#line, `a value is nested more than ${depthMax} deep`);
      this.#open.push({ close: closing[char]!, line: this.#line });
    } else if (char === "}" || char === "]" || char === ")") {
      const bracket = this.#open.pop();
      if (bracket?.close !== char) {
        const wanted = bracket
          ? `"${bracket.close}" for the bracket of line ${bracket.line}`
          : "an opening bracket";
        throw this.#error(this.#line, `"${char}" was found, but ${wanted} is missing`);
      }
      return this.#open.length === 0;
    }
    return false;
  }

  #quoted(char: string): void {
    if (this.#mode === "escape") this.#mode = "string";
    else if (this.#mode === "character") this.#mode = "plain";
    else if (char === '"') this.#mode = "plain";
    else if (char === "\\") this.#mode = "escape";
  }

  #error(line: number, problem: string): HistoryError {
    return new HistoryError(this.#file, line, problem);
  }
}
