/**
 * A parser for EDN, the notation of Clojure, in which Jepsen writes its histories: `{:process 0, :value [:append "x"
 * 12N]}`.
 *
 * Keywords, symbols and characters are read as strings, and tagged values without their tag. Sets are read as sorted
 * lists, so that two sets are equal whatever order they were written in. Numbers stay exact. Forms that only Clojure's
 * printer writes (`#:ns{…}`, `#"a pattern"`, `#object[…]`) are read too, because they occur in the errors of real
 * histories.
 *
 * Source: the EDN format, github.com/edn-format/edn.
 */
import { ratio } from "../sums/exact.ts";
import { canonical, depthMax, exactNumber, inShort, Numeral, parseJson, type Value } from "../value.ts";

/** Runs of characters, for {@link endOf}. */
const spaces = /[\s,]*/y;
const tokenCharacters = /[^\s,()[\]{}";]*/y;
const stringCharacters = /[^"\\]*/y;
const delimiter = /[\s,()[\]{}";]/;
const closing: Readonly<Record<string, string>> = { "[": "]", "(": ")", "{": "}" };
const characters: Readonly<Record<string, string>> = {
  newline: "\n",
  space: " ",
  tab: "\t",
  return: "\r",
  formfeed: "\f",
  backspace: "\b",
};
const escapes: Readonly<Record<string, string>> = {
  n: "\n",
  t: "\t",
  r: "\r",
  b: "\b",
  f: "\f",
  '"': '"',
  "\\": "\\",
};
const symbolicValues = ["NaN", "Inf", "-Inf"];
const instant = /^\d{4}(-\d\d(-\d\d(T\d\d(:\d\d(:\d\d(\.\d+)?)?)?(Z|[+-]\d\d:\d\d)?)?)?)?$/;

/** Returns all values of the text in their order. Throws an Error that says what cannot be read. */
export function parseEdn(text: string): readonly Value[] {
  return new EdnParser(text).values(Infinity);
}

/** Returns up to `count` values from the beginning of the text, and the text behind them, which need not be EDN. */
export function parseEdnStart(text: string, count: number): { values: readonly Value[]; rest: string } {
  const parser = new EdnParser(text);
  return { values: parser.values(count), rest: parser.rest };
}

/** The name of a map entry, which must be a string. */
export const nameOf = (value: Value) => (typeof value === "string" ? value : canonical(value));

/** The position behind the run of characters that begins at `at`. */
function endOf(run: RegExp, text: string, at: number): number {
  run.lastIndex = at;
  return run.test(text) ? run.lastIndex : at;
}

class EdnParser {
  readonly #text: string;
  #at = 0;
  #depth = 0;

  constructor(text: string) {
    this.#text = text;
  }

  get rest(): string {
    return this.#text.slice(this.#at);
  }

  values(most: number): Value[] {
    const values: Value[] = [];
    while (values.length < most && this.#skip()) values.push(this.#value());
    return values;
  }

  /** Skips white space, comments and forms behind `#_`. Returns false at the end of the text. */
  #skip(): boolean {
    for (;;) {
      this.#at = endOf(spaces, this.#text, this.#at);
      if (this.#text[this.#at] === ";") {
        const end = this.#text.indexOf("\n", this.#at);
        this.#at = end < 0 ? this.#text.length : end;
      } else if (this.#text.startsWith("#_", this.#at)) {
        this.#at += 2;
        this.#next("#_");
      } else return this.#at < this.#text.length;
    }
  }

  /** Reads the value that must follow. `before` is what stands before it. */
  #next(before: string): Value {
    if (!this.#skip()) throw new Error(`a value is missing after ${before}`);
    return this.#value();
  }

  #value(): Value {
    const char = this.#text[this.#at]!;
    if (char === '"') return this.#string();
    if (char === "\\") return this.#character();
    if (char === "#") return this.#dispatched();
    if (char === "^") {
      this.#at += 1;
      this.#next("^");
      return this.#next("the metadata");
    }
    if (char !== "{" && char !== "[" && char !== "(") return this.#atom();
    const items = this.#items();
    return char === "{" ? toMap(items, "") : items;
  }

  /** Reads the values up to the closing bracket. */
  #items(): Value[] {
    const close = closing[this.#text[this.#at]!]!;
    this.#at += 1;
    this.#depth += 1;
    if (this.#depth > depthMax) throw new Error(`a value is nested more than ${depthMax} deep`);
    const items: Value[] = [];
    while (this.#skip() && this.#text[this.#at] !== close) items.push(this.#value());
    if (this.#at >= this.#text.length) throw new Error(`"${close}" is missing`);
    this.#at += 1;
    this.#depth -= 1;
    return items;
  }

  #token(): string {
    const start = this.#at;
    this.#at = endOf(tokenCharacters, this.#text, start);
    if (this.#at === start)
      throw new Error(`"${this.#text[start] ?? ""}" was found where a value was expected`);
    return this.#text.slice(start, this.#at);
  }

  #atom(): Value {
    const token = this.#token();
    if (token === "nil") return null;
    if (token === "true" || token === "false") return token === "true";
    if (token.startsWith(":")) return token.slice(1);
    if (/^[+-]?\d+N?$/.test(token)) return exactNumber(token.replace("N", ""));
    if (/^[+-]?\d+(\.\d*)?([eE][+-]?\d+)?M?$/.test(token)) return exactNumber(token.replace("M", ""));
    if (/^[+-]?\d+\/\d*[1-9]\d*$/.test(token)) return ratio(token);
    return token;
  }

  #string(): string {
    let text = "";
    for (let start = this.#at + 1; ;) {
      const end = endOf(stringCharacters, this.#text, start);
      if (end >= this.#text.length) throw new Error("a string is not terminated");
      text += this.#text.slice(start, end);
      if (this.#text[end] === '"') {
        this.#at = end + 1;
        return text;
      }
      const code = /^u[\da-fA-F]{4}/.exec(this.#text.slice(end + 1, end + 6))?.[0];
      const escaped = this.#text[end + 1] ?? "";
      if (code === undefined && !(escaped in escapes)) throw new Error(`there is no escape \\${escaped}`);
      text += code === undefined ? escapes[escaped]! : String.fromCharCode(parseInt(code.slice(1), 16));
      start = end + 1 + (code?.length ?? 1);
    }
  }

  #character(): string {
    const first = this.#text[++this.#at] ?? "";
    this.#at += 1;
    const name = delimiter.test(first) || !this.#isInToken() ? first : first + this.#token();
    if (/^u[\da-fA-F]{4}$/.test(name)) return String.fromCharCode(parseInt(name.slice(1), 16));
    return characters[name] ?? name;
  }

  #isInToken(): boolean {
    const char = this.#text[this.#at];
    return char !== undefined && !delimiter.test(char);
  }

  /** Reads a form that begins with "#". */
  #dispatched(): Value {
    this.#at += 1;
    const char = this.#text[this.#at];
    if (char === "{") return inOneOrder(this.#items());
    if (char === '"') return this.#pattern();
    if (char === "#") {
      this.#at += 1;
      const name = this.#token();
      if (!symbolicValues.includes(name)) throw new Error(`there is no value ##${name}`);
      return new Numeral(`##${name}`);
    }
    const tag = this.#token();
    if (tag.startsWith(":")) {
      if (!this.#skip() || this.#text[this.#at] !== "{") throw new Error(`a map must follow #${tag}`);
      return toMap(this.#items(), `${tag.slice(1)}/`);
    }
    const value = this.#next(`#${tag}`);
    if (tag !== "inst") return value;
    if (typeof value !== "string" || !instant.test(value)) throw new Error(`${inShort(value)} is not a time`);
    return value.replace(/[+-]00:00$/, "Z");
  }

  /** Reads a regular expression: a string in which backslashes are ordinary characters. */
  #pattern(): string {
    const found = /^"(?:[^"\\]|\\[^])*"/.exec(this.#text.slice(this.#at));
    if (found === null) throw new Error("a regular expression is not terminated");
    this.#at += found[0].length;
    return found[0].slice(1, -1);
  }
}

function toMap(items: readonly Value[], prefix: string): Value {
  if (items.length % 2 === 1) throw new Error("a map has a key without a value");
  const fields: Record<string, Value> = {};
  for (let at = 0; at < items.length; at += 2) {
    const name = nameOf(items[at]!);
    const full = prefix !== "" && typeof items[at] === "string" && !name.includes("/") ? prefix + name : name;
    if (Object.hasOwn(fields, full)) throw new Error(`${inShort(full)} appears twice in one map`);
    // An assignment to "__proto__" would make no field.
    if (full !== "__proto__") fields[full] = items[at + 1]!;
    else Object.defineProperty(fields, full, { value: items[at + 1], enumerable: true });
  }
  return fields;
}

/** Sorts numbers by size, and then all other values by their text. */
export function inOneOrder(items: readonly Value[]): Value[] {
  const numbers = items.filter((item) => typeof item === "number").sort((a, b) => a - b);
  if (numbers.length === items.length) return numbers;
  const others = items.filter((item) => typeof item !== "number");
  const byText = others.map((item) => [canonical(item), item] as const).sort(([a], [b]) => (a < b ? -1 : 1));
  return [...numbers, ...byText.map(([, item]) => item)];
}

/** A value from a command line: parsed as JSON if possible, else as EDN, else the text itself. */
export function givenValue(text: string): Value {
  try {
    return parseJson(text);
  } catch {
    try {
      const values = parseEdn(text);
      return values.length === 1 ? values[0]! : text;
    } catch {
      return text;
    }
  }
}
