/**
 * Recognises the secrets of real servers and programs, and hides them in text.
 *
 * A secret is the value of a setting or variable that is named like one, or a value that follows such a name in a text.
 * A word of a client's operation is never hidden: checkers and proofs need it, and the operation shows it anyway.
 */

export const hidden = "***";

const passwordNames = String.raw`pass(?:word|wd|phrase)|(?:require|[_-])pass\b|masterauth|_auth\b|_pwd\b`;
const keyNames = String.raw`secret|token(?!i[sz])|(?:api|access|private)[_-]?key`;
const passwordName = new RegExp(passwordNames, "iu");
const secretName = new RegExp(`${passwordNames}|${keyNames}`, "iu");

/** A switch and an empty text are not secrets, and neither is a count such as `num_tokens: 256`. */
export function isSecretSetting(name: string, value: unknown): value is string | number {
  if (value === "" || (typeof value !== "string" && typeof value !== "number")) return false;
  // In capitals, it is the working directory.
  if (name === "pwd" || passwordName.test(name)) return true;
  return secretName.test(name) && !/^\d{1,4}$/u.test(String(value));
}

/** The tokens of locks and retries are what a proof is about. */
const publicPrefix = String.raw`(?<!(?:idempoten\w{1,2}|fenc\w{1,3}|lock|lease|unexpected)[_ -]?)`;
const name = String.raw`${publicPrefix}(?:${passwordNames}|${keyNames})(?:[_-]?(?:key|hash|value))?`;
const quoted = String.raw`(?<=")(?:[^"\\\n]|\\[^"\n])+|(?<=')(?:[^'\n]|'')+`;
const value = String.raw`(?<value>${quoted}|[^\s"'\\&,;(){}[\]]+)`;
const opening = String.raw`(?:\\?["'])?`;
const pattern = (source: string): RegExp => new RegExp(source, "dgiu");

const credentials = [
  pattern(String.raw`\bbearer +(?!tokens?\b)(?<value>[\w.~+/=-]{4,})`),
  pattern(
    String.raw`\bauthorization${opening} ?[=:] *${opening}(?!bearer\b)(?:\w+ +)?(?<value>[\w.~+/=-]{4,})`,
  ),
  pattern(String.raw`:\/\/[^\s:/]{0,200}:(?<value>[^\s/]{1,500})@`),
  pattern(String.raw`PRIVATE KEY-----(?:\s|\\n)*(?<value>[\w+/=](?:[\w+/=\s]|\\n)+)`),
];
const assignments = [
  pattern(String.raw`${name}${opening} {0,3}(?:=>|[=:]) *${opening}${value}`),
  pattern(String.raw`--[\w-]{0,30}${name}(?:"?, ?| +)${opening}${value}`),
];
/** HSET ann api_key VALUE */
const argument = pattern(String.raw`${name} ${opening}${value}`);
/** SQL may list its columns apart from their values, so every long literal after the name counts. */
const literal = pattern(String.raw`'(?<value>(?:[^']|'')*)'`);
const sql = /^\W*(?:select|insert|update|delete|merge|with|create|alter|call|values)\b/iu;
const namesSecret = new RegExp(name, "iu");
const mayHaveSecret = new RegExp(`${passwordNames}|${keyNames}|bearer|authorization|://|PRIVATE KEY`, "iu");

/** Numbers stay, because a fencing token is one. */
const plainValue = /^(?:-?[\d.]+|\$\d+|\?|\*+.*|true|false|yes|no|on|off|none|null|nil|undefined)$/iu;
const wordLetter = String.raw`[^\s"'\u201c\u201d\\,;(){}[\]=&]`;
const words = new RegExp(`${wordLetter}+`, "gu");
const isWordLetter = new RegExp(wordLetter, "u");

/** In characters. A value below `whole` is hidden only as a whole word, and one below `least` only after its name. */
const lengths = { least: 4, number: 6, whole: 8, sparedWord: 500 };
/** Of the values that were found in texts, so many are searched for in other texts. */
const foundMax = 500;

export type TextKind = "text" | "statement" | "message";
type Range = readonly [from: number, to: number];

function* namedIn(text: string, kind: TextKind): Generator<Range> {
  if (!mayHaveSecret.test(text)) return;
  const isSql = kind === "statement" && sql.test(text);
  const ofKind = kind === "message" ? [] : [...assignments, ...(kind === "text" || isSql ? [] : [argument])];
  for (const each of [...credentials, ...ofKind])
    for (const { groups, indices, 0: whole } of text.matchAll(each)) {
      const isNumericPassword = /^\d+$/u.test(groups!["value"]!) && passwordName.test(whole);
      if (isNumericPassword || !plainValue.test(groups!["value"]!)) yield indices!.groups!["value"]!;
    }
  const from = isSql ? text.search(namesSecret) : -1;
  if (from < 0) return;
  for (const { indices } of text.matchAll(literal)) {
    const [start, end] = indices!.groups!["value"]!;
    if (start > from && end - start >= lengths.whole) yield [start, end];
  }
}

export class Secrets {
  readonly #values = new Set<string>();
  readonly #spared = new Set<string>();
  #search: RegExp | null = null;
  #found = 0;

  /** Takes the secrets among settings or environment variables, also a password in a URL. */
  addSettings(settings: Readonly<Record<string, unknown>>): void {
    for (const [setting, given] of Object.entries(settings)) {
      if (isSecretSetting(setting, given)) this.#add(String(given));
      else if (typeof given === "string")
        for (const range of namedIn(given, "message")) this.#add(given.slice(...range));
    }
  }

  /** Takes the values that follow the name of a secret, so that they are also hidden where they stand alone. */
  addNamedIn(text: string, kind: TextKind): void {
    for (const [from, to] of namedIn(text, kind)) {
      const value = text.slice(from, to);
      // A plain word is more likely the rest of a sentence, as in "token: expired".
      if (value.length < lengths.whole || /^[A-Z]?[a-z]+\W?$/u.test(value) || this.#values.has(value))
        continue;
      if ((this.#found += 1) <= foundMax) this.#add(value);
    }
  }

  /** Takes a key, a value or an idempotency key of a client. */
  spare(text: string): void {
    this.#spared.add(text);
    for (const word of text.match(words) ?? []) this.#spared.add(word);
  }

  get isEmpty(): boolean {
    return this.#values.size === 0;
  }

  hasValue(text: string): boolean {
    return !this.#valuesIn(text).next().done;
  }

  /** Whether this range of a text is a client's word, or a part of one. */
  isSpared(text: string, [from, to]: Range): boolean {
    if (this.#spared.has(text.slice(from, to))) return true;
    let [start, end] = [from, to];
    while (from - start < lengths.sparedWord && isWordLetter.test(text[start - 1] ?? " ")) start--;
    while (end - to < lengths.sparedWord && isWordLetter.test(text[end] ?? " ")) end++;
    const word = text.slice(start, end);
    return this.#spared.has(word) || this.#spared.has(word.replace(/[.:]$/u, ""));
  }

  /** Hides only the known values. */
  hideValues(text: string): string {
    return this.#hide(text, [...this.#valuesIn(text)]);
  }

  /** Also hides what follows the name of a secret. The body of a "message" is a protocol's own, so its fields stay. */
  hide(text: string, kind: TextKind): string {
    return this.#hide(text, [...this.#valuesIn(text), ...namedIn(text, kind)]);
  }

  #add(secret: string): void {
    // A log has each line of a private key by itself.
    for (const line of secret.split("\n").map((each) => each.trim())) {
      const least = /^\d+$/u.test(line) ? lengths.number : lengths.least;
      if (line.length < least || this.#values.has(line) || (plainValue.test(line) && !/^\d+$/u.test(line)))
        continue;
      const escaped = [JSON.stringify(line).slice(1, -1), line.replaceAll("'", "''")];
      for (const form of [line, ...escaped, encodeURIComponent(line.toWellFormed())]) this.#values.add(form);
      this.#search = null;
    }
  }

  *#valuesIn(text: string): Generator<Range> {
    if (this.#values.size === 0) return;
    this.#search ??= new RegExp(
      [...this.#values]
        .sort((a, b) => b.length - a.length)
        .map((each) =>
          each.length < lengths.whole
            ? `(?<![a-zA-Z0-9])${RegExp.escape(each)}(?![a-zA-Z0-9])`
            : RegExp.escape(each),
        )
        .join("|"),
      "g",
    );
    for (const { index, 0: found } of text.matchAll(this.#search)) yield [index, index + found.length];
    for (const { index } of text.matchAll(/…|\.\.\./gu)) yield* this.#beginningBefore(text, index);
  }

  /** A text that was shortened may end in the middle of a secret. */
  *#beginningBefore(text: string, end: number): Generator<Range> {
    for (const secret of this.#values) {
      const start = text.lastIndexOf(secret.slice(0, lengths.whole), end - lengths.whole);
      if (start >= 0 && start < end && secret.startsWith(text.slice(start, end))) yield [start, end];
    }
  }

  #hide(text: string, ranges: readonly Range[]): string {
    let [shown, end] = ["", 0];
    for (const [from, to] of ranges
      .filter((range) => !this.isSpared(text, range))
      .sort(([a], [b]) => a - b)) {
      if (from >= end) shown += text.slice(end, from) + hidden;
      end = Math.max(end, to);
    }
    return shown + text.slice(end);
  }
}
