/**
 * Values of a history: JSON with exact numbers.
 *
 * Values of a history are compared, and sometimes added up, and a verdict is right only if both are exact. So a number
 * is kept as a JavaScript number when that equals its digits, and as its digits otherwise.
 */

export type Value =
  | string
  | number
  | boolean
  | null
  | Numeral
  | readonly Value[]
  | { readonly [name: string]: Value };

/** More deeply nested values are refused. Nobody writes them on purpose, and recursion needs an end. */
export const depthMax = 100;

/** Numbers with a larger exponent are refused: adding them to others would fill the memory. */
const exponentMax = 10_000;

/** A number that a JavaScript number cannot hold: `9007199254740993`, `1/3`, `##NaN`. Equal numbers have equal text. */
export class Numeral {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  /** JSON allows numbers of any length, but not ratios and infinities: those are written as strings. */
  toJSON(): object | string {
    return /^-?\d[\d.eE+-]*$/.test(this.text) ? JSON.rawJSON(this.text) : this.text;
  }
}

export const isNumber = (value: Value): value is number | Numeral =>
  typeof value === "number" || value instanceof Numeral;

export const isList = (value: Value): value is readonly Value[] => Array.isArray(value);

export const isMap = (value: Value | undefined): value is { readonly [name: string]: Value } =>
  typeof value === "object" && value !== null && !Array.isArray(value) && !(value instanceof Numeral);

const decimal = /^([+-]?)0*(\d*)(?:\.(\d*))?(?:[eE]([+-]?\d+))?$/;
/** A JavaScript number holds every number with at most this many digits and no exponent exactly. */
const digitsKept = 15;

/** The digits without zeros at either end, and the power of ten by which they are multiplied. */
function digitsOf(text: string): { readonly digits: string; readonly exponent: number } {
  const [, sign = "", whole = "", fraction = "", power = "0"] = decimal.exec(text)!;
  const all = `${whole}${fraction}`.replace(/^0+/, "");
  const digits = all.replace(/0+$/, "");
  if (digits === "") return { digits: "0", exponent: 0 };
  const exponent = Number(power) - fraction.length + (all.length - digits.length);
  if (Math.abs(exponent) > exponentMax) throw new Error(`the number ${text} is out of range`);
  return { digits: `${sign === "-" ? "-" : ""}${digits}`, exponent };
}

/** The exact number for these decimal digits. Throws an Error when its exponent is out of range. */
export function exactNumber(text: string): number | Numeral {
  const near = Number(text);
  if (text.length <= digitsKept && !/e/i.test(text)) return near;
  const { digits, exponent } = digitsOf(text);
  if (Number.isFinite(near)) {
    const kept = digitsOf(String(near));
    if (kept.digits === digits && kept.exponent === exponent) return near;
  }
  return new Numeral(decimalText(digits, exponent));
}

/** `digits` × 10^`exponent` as a decimal number without an exponent. */
export function decimalText(digits: string, exponent: number): string {
  if (exponent >= 0) return digits + "0".repeat(exponent);
  const sign = digits.startsWith("-") ? "-" : "";
  const padded = digits.slice(sign.length).padStart(1 - exponent, "0");
  return `${sign}${padded.slice(0, exponent)}.${padded.slice(exponent)}`;
}

/**
 * Finds numbers that parsing might round: those with many digits or an exponent. Times and positions are excluded,
 * because they may be rounded.
 */
const mayBeRounded = /(?<![\d.]|"(?:time|index)"\s*:\s*)[\d.]{16,}|\d[eE][+-]?\d/;
/** Rules out most texts in an eighth of the time. V8 skips ahead only if the repetition is written out. */
const hasLongNumber = new RegExp(`${"[0-9.]".repeat(digitsKept + 1)}|[0-9][eE][+-]?[0-9]`);

type Reviver = (name: string, value: Value, context: { readonly source: string }) => Value;
const parse = JSON.parse as (text: string, reviver?: Reviver) => Value;

/** Like `JSON.parse`, but every number is exact. Throws an Error. */
export const parseJson = (text: string): Value =>
  hasLongNumber.test(text) && mayBeRounded.test(text)
    ? parse(text, (_, value, { source }) => (typeof value === "number" ? exactNumber(source) : value))
    : parse(text);

/** Text for comparing values. Equal values have equal text, whatever the order of an object's fields. */
export function canonical(value: Value): string {
  // V8 caches these texts, so the many uses of one key share a string.
  if (typeof value === "number" && Number.isFinite(value)) return String(value);
  if (value === null || typeof value !== "object") return JSON.stringify(value);
  return written(value, (fields) => fields.sort(([a], [b]) => (a < b ? -1 : 1)));
}

type Fields = [name: string, value: Value][];

function written(value: Value, ordered: (fields: Fields) => Fields): string {
  if (value === null || typeof value !== "object") return JSON.stringify(value);
  if (value instanceof Numeral) return value.text;
  if (isList(value)) return `[${value.map((item) => written(item, ordered)).join(",")}]`;
  const fields = ordered(Object.entries(value));
  return `{${fields.map(([name, item]) => `${JSON.stringify(name)}:${written(item, ordered)}`).join(",")}}`;
}

/** A value for people to read, shortened so that it fits on a line. */
export function inShort(value: Value, lengthMax = 60): string {
  const text = written(value, (fields) => fields);
  return text.length <= lengthMax ? text : `${text.slice(0, lengthMax - 1)}…`;
}

/** True when the value is not nested more deeply than `depthMax`, so that recursion cannot overflow the stack. */
export function isShallow(value: Value, depth = 0): boolean {
  if (typeof value !== "object" || value === null || value instanceof Numeral) return true;
  if (depth >= depthMax) return false;
  const items = isList(value) ? value : Object.values(value);
  return items.every((item) => typeof item !== "object" || isShallow(item, depth + 1));
}

/** A missing value counts as null. */
export const isSame = (a: Value = null, b: Value = null): boolean => a === b || canonical(a) === canonical(b);

/** A key for a Map: equal exactly for equal values. It is cheaper than `canonical` for numbers. */
export const identityOf = (value: Value): number | string =>
  typeof value === "number" ? value : canonical(value);
