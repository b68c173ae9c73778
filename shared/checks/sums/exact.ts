/**
 * Exact sums, as for money: 0.1 and 0.2 are 0.3. A number stands for the decimal that is written, so sums are
 * calculated as fractions of whole numbers and are never rounded.
 */
import { decimalText, exactNumber, isNumber, Numeral, type Value } from "../value.ts";

/** A fraction in lowest terms. `over` is above 0. */
export interface Fraction {
  readonly count: bigint;
  readonly over: bigint;
}

export const greatestDivisor = (a: bigint, b: bigint): bigint =>
  b === 0n ? size(a) : greatestDivisor(b, a % b);
const size = (a: bigint) => (a < 0n ? -a : a);

/** Reduces the fraction to lowest terms. `over` of the result is above 0. */
export function fraction(count: bigint, over: bigint): Fraction {
  const divisor = greatestDivisor(count, over);
  return { count: count / divisor, over: over / divisor };
}

/** Returns null for a number that is not finite. */
export function fractionOf(value: number | Numeral): Fraction | null {
  if (typeof value === "number" && Number.isSafeInteger(value)) return { count: BigInt(value), over: 1n };
  const text = value instanceof Numeral ? value.text : String(value);
  const [, whole = "", part = "", power = "0"] = /^([+-]?\d+)(?:\.(\d+))?(?:e([+-]?\d+))?$/.exec(text) ?? [];
  if (whole !== "") {
    const exponent = Number(power) - part.length;
    const digits = BigInt(whole + part);
    return exponent >= 0
      ? { count: digits * 10n ** BigInt(exponent), over: 1n }
      : fraction(digits, 10n ** BigInt(-exponent));
  }
  const [count, over] = text.split("/");
  return over === undefined ? null : fraction(BigInt(count!), BigInt(over));
}

export const sumOf = (fractions: readonly Fraction[]): Fraction =>
  fractions.reduce((sum, { count, over }) => fraction(sum.count * over + count * sum.over, sum.over * over), {
    count: 0n,
    over: 1n,
  });

/** The least common denominator: each of the fractions times this number is a whole number. */
export const commonOver = (fractions: readonly Fraction[]): bigint =>
  fractions.reduce((common, { over }) => (common / greatestDivisor(common, over)) * over, 1n);

/** The fraction as a value: a decimal if it ends, otherwise a ratio. */
export function valueOfFraction({ count, over }: Fraction): number | Numeral {
  let rest = over;
  let twos = 0;
  let fives = 0;
  for (; rest % 2n === 0n; rest /= 2n) twos += 1;
  for (; rest % 5n === 0n; rest /= 5n) fives += 1;
  if (rest !== 1n) return new Numeral(`${count}/${over}`);
  const places = Math.max(twos, fives);
  return exactNumber(decimalText(String((count * 10n ** BigInt(places)) / over), -places));
}

/** The number for a ratio such as "2/6". */
export function ratio(text: string): number | Numeral {
  const [count, over] = text.split("/");
  return valueOfFraction(fraction(BigInt(count!), BigInt(over!)));
}

/** Null for a value that is not a finite number. */
export const amountIn = (value: Value): Fraction | null => (isNumber(value) ? fractionOf(value) : null);

/** Counts amounts in a unit of which each of them is a whole multiple. */
export class Unit {
  readonly #over: bigint;

  constructor(amounts: readonly Fraction[]) {
    this.#over = commonOver(amounts);
  }

  countOf({ count, over }: Fraction): bigint {
    return count * (this.#over / over);
  }

  numberOf(count: bigint): number | Numeral {
    return valueOfFraction(fraction(count, this.#over));
  }
}
