/**
 * Tests whether a merge function may be used at all. Replicas merge their versions in different orders, and some
 * versions twice, so the function must be:
 *
 * - commutative: merge(a, b) = merge(b, a);
 * - associative: merge(merge(a, b), c) = merge(a, merge(b, c));
 * - idempotent: merge(a, a) = a.
 *
 * A function that breaks one of these shows different values on different nodes, for ever. That is hard to see by
 * reading it, so it is tested: with the examples in its file, with the results of merging and slightly changing them,
 * and with texts of many kinds. Tests cannot prove a law; a function that passes has held in some thousand trials.
 *
 * For a text that the function was not made for, it may throw, or turn the text into a form of its own ("[2, 1]" into
 * "[1,2]"); the laws must then hold for that form. The examples and everything that the function has returned count as
 * texts that it was made for.
 */
import { createRandom } from "../../../../../shared/random.ts";
import type { Merged, MergeFunction } from "./merge-function.ts";

export type LawVerdict =
  | { readonly verdict: "lawful"; readonly trials: number }
  /** `lines` holds the counter-example, one call per line. */
  | { readonly verdict: "broken"; readonly law: string; readonly lines: readonly string[] }
  | { readonly verdict: "unknown"; readonly why: string };

type Tried = Pick<MergeFunction, "merge" | "examples">;

const triplesMax = 200;
const trialsMin = 50;
/** On a slow machine, fewer trials are made within this time. */
const timeMs = 20_000;

/** Ends the trials. The message names the law. */
class Breach extends Error {
  readonly lines: readonly string[];

  constructor(law: string, lines: readonly string[]) {
    super(law);
    this.lines = lines;
  }
}

export const checkLaws = (tried: Tried): Promise<LawVerdict> =>
  runTrials(tried).catch((error: unknown) => {
    if (!(error instanceof Breach)) throw error;
    return { verdict: "broken", law: error.message, lines: error.lines };
  });

async function runTrials(tried: Tried): Promise<LawVerdict> {
  const { examples } = tried;
  const random = createRandom(1);
  const pool = [...new Set([...examples, ...generated(examples, random)])].sort(
    (a, b) => a.length - b.length,
  );
  const deadline = performance.now() + timeMs;
  const check = new Trials(tried);
  for (const a of pool) await check.alone(a);
  const usable = pool.filter((text) => check.isAccepted(text));
  for (let round = 0; round < triplesMax && usable.length > 0; round++) {
    if (performance.now() > deadline) break;
    // Short texts come first, so that the first counter-example is one that a person can follow.
    const bound = Math.max(2, Math.ceil((usable.length * (round + 1)) / triplesMax));
    const pick = () => usable[Math.floor(random() * Math.min(bound, usable.length))]!;
    await check.together(pick(), pick(), pick());
  }
  if (check.count >= trialsMin) return { verdict: "lawful", trials: check.count };
  const why = check.firstError ?? "it took too long";
  return {
    verdict: "unknown",
    why: `Only ${check.count} trials could be made (${why}): export examples, an array of typical values.`,
  };
}

class Trials {
  /** Number of equations that were tested and held. */
  count = 0;
  firstError: string | null = null;
  readonly #tried: Tried;
  /** The examples, and everything that the function has returned. */
  readonly #own: Set<string>;
  /** What each text becomes when it is merged with itself. */
  readonly #forms = new Map<string, string>();

  constructor(tried: Tried) {
    this.#tried = tried;
    this.#own = new Set(tried.examples);
  }

  isAccepted(text: string): boolean {
    return this.#forms.has(text);
  }

  async alone(a: string): Promise<void> {
    const once = await this.#merge(a, a);
    if ("error" in once) return;
    this.#forms.set(a, once.value);
    if (this.#own.has(a)) return this.#equal("idempotent", [line(a, a, once.value)], once.value, a);
    const form = once.value;
    const again = await this.#merge(form, form);
    if ("error" in again) throw noAnswer(form, form, again.error);
    const lines = [line(a, a, form), line(form, form, again.value)];
    this.#equal("idempotent", lines, again.value, form);
  }

  async together(a: string, b: string, c: string): Promise<void> {
    const ab = await this.#merge(a, b);
    const ba = await this.#merge(b, a);
    if ("error" in ab || "error" in ba) return;
    const first = [line(a, b, ab.value), line(b, a, ba.value)];
    this.#equal("commutative", first, ab.value, ba.value);
    const form = this.#forms.get(a) ?? a;
    const formed = await this.#merge(form, b);
    if ("error" in formed) throw noAnswer(form, b, formed.error);
    const asForm = [line(a, a, form), line(a, b, ab.value), line(form, b, formed.value)];
    this.#equal("idempotent", asForm, ab.value, formed.value);
    const bc = await this.#merge(b, c);
    if ("error" in bc) return;
    const left = await this.#merge(ab.value, c);
    const right = await this.#merge(a, bc.value);
    if ("error" in left || "error" in right) return;
    const lines = [
      line(a, b, ab.value),
      line(ab.value, c, left.value),
      line(b, c, bc.value),
      line(a, bc.value, right.value),
    ];
    this.#equal("associative", lines, left.value, right.value);
  }

  #equal(law: string, lines: readonly string[], left: string, right: string): void {
    if (left !== right) throw new Breach(`It is not ${law}.`, lines);
    this.count += 1;
  }

  /** Where the function may not fail, an error is a breach by itself. */
  async #merge(a: string, b: string): Promise<Merged> {
    const merged = await this.#tried.merge(a, b);
    if ("value" in merged) {
      if (this.#own.has(a) && this.#own.has(b)) this.#own.add(merged.value);
      return merged;
    }
    this.firstError ??= merged.error;
    // The function may refuse a foreign text by throwing, but not by running for ever.
    if (merged.hasThrown && !(this.#own.has(a) && this.#own.has(b))) return merged;
    throw noAnswer(a, b, merged.error);
  }
}

const noAnswer = (a: string, b: string, error: string) =>
  new Breach("It returns no result.", [`merge(${short(a)}, ${short(b)}): ${error}`]);

const line = (a: string, b: string, result: string) => `merge(${short(a)}, ${short(b)}) = ${short(result)}`;

function short(text: string): string {
  const quoted = JSON.stringify(text);
  return quoted.length <= 120 ? quoted : `${quoted.slice(0, 119)}…`;
}

const letters = "abcxyz,;:0123456789".split("");

/** Texts of many kinds, and the examples with small changes. */
function generated(examples: readonly string[], random: () => number): string[] {
  const below = (limit: number) => Math.floor(random() * limit);
  const any = <T>(list: readonly T[]): T => list[below(list.length)]!;
  const texts = [
    "",
    " ",
    "a",
    "b",
    "B",
    "ä",
    "0",
    "1",
    "-1",
    "2.5",
    "10",
    "9",
    "null",
    "true",
    "[]",
    "{}",
    "a\nb",
    "b\na",
  ];
  for (let i = 0; i < 20; i++) {
    const word = Array.from({ length: below(6) }, () => any(letters));
    texts.push(word.join(""), String(below(200) - 100), JSON.stringify(word.sort()));
    const fields = word.map((letter) => [letter, below(5)] as const);
    texts.push(JSON.stringify(Object.fromEntries(fields)));
  }
  for (let i = 0; i < 60 && examples.length > 0; i++) texts.push(changed(any(examples), below, any));
  return texts;
}

/** An example with one thing changed: as JSON if it is JSON, otherwise as text. */
function changed(text: string, below: (limit: number) => number, any: <T>(list: readonly T[]) => T): string {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    const at = below(text.length + 1);
    return any([
      text.slice(0, at) + text.slice(at + 1),
      text.slice(0, at) + any(["a", "0", " "]) + text.slice(at),
    ]);
  }
  if (typeof value === "number") return JSON.stringify(value + below(11) - 5);
  if (Array.isArray(value))
    return JSON.stringify(value.filter((_, index) => index !== below(value.length + 1)));
  if (typeof value !== "object" || value === null) return text;
  const fields = Object.entries(value).filter((_, index, all) => index !== below(2 * all.length));
  return JSON.stringify(
    Object.fromEntries(
      fields.map(([name, each]) => [name, typeof each === "number" ? each + below(3) : each]),
    ),
  );
}
