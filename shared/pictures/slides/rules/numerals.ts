/** Finds the numbers in a text, as digits and as words. */

const units = "zero one two three four five six seven eight nine ten".split(" ");
const teens = "eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen".split(" ");
const tens = "twenty thirty forty fifty sixty seventy eighty ninety hundred".split(" ");
const words = new Map([
  ...[...units, ...teens].map((word, index) => [word, index] as const),
  ...tens.map((word, index) => [word, (index + 2) * 10] as const),
  ["thousand", 1000],
]);
// It is more often a pronoun than a count: "the new one".
words.delete("one");

const digits = String.raw`\d+(?:,\d{3})*(?:\.\d+)?`;
/** Not the digits of a name (v1, node-2, two-phase), and not a reference (Figure 8). */
const numeral = new RegExp(
  String.raw`(?<![\w.]|[a-z]-|(?:figure|lesson|§) ?)(?:${digits}|(?:${[...words.keys()].join("|")})\b(?!-))`,
  "gi",
);

/** In "Client 3 reads", nothing is counted. */
const numbered = /\b(client|node|term|ballot|round|index|entry|timestamp|step) $/i;

export interface Numeral {
  readonly written: string;
  readonly value: number;
  /** What it counts: the word behind it. */
  readonly noun: string;
}

export const numeralsIn = (text: string): Numeral[] =>
  [...text.matchAll(numeral)].map(({ 0: written, index }) => ({
    written,
    value: words.get(written.toLowerCase()) ?? Number(written.replaceAll(",", "")),
    noun: numbered.test(text.slice(0, index))
      ? ""
      : (/^\s([a-z]+)/.exec(text.slice(index + written.length))?.[1] ?? ""),
  }));

export const valuesIn = (text: string): number[] => numeralsIn(text).map(({ value }) => value);

export const withoutNumbers = (text: string): string => text.replaceAll(numeral, "?");

const term = String.raw`\$?${digits}(?: [a-z]+)*`;
const sum = new RegExp(String.raw`(${term}(?: [-+−×] ${term})+) = \$?(${digits})`, "g");

export interface Sum {
  readonly written: string;
  readonly terms: readonly number[];
  readonly total: number;
  readonly isRight: boolean;
}

/** The calculations that are written out: "1 + 2 × 16 + 4 = 37", "$80 saved + $20 in transit = $100". */
export const sumsIn = (text: string): Sum[] =>
  [...text.matchAll(sum)].map(([written, left, right]) => {
    const products = left!
      .split(/ (?=[-+−] )/)
      .map((part) => valuesIn(part).reduce((a, b) => a * b, /^[-−]/.test(part) ? -1 : 1));
    const total = valuesIn(right!)[0]!;
    return { written, terms: valuesIn(left!), total, isRight: products.reduce((a, b) => a + b) === total };
  });
