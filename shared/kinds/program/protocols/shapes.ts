/** Shapes of the fields of messages. A shape says in words where a value differs from it. */
import { inShort, isList, isMap, Numeral, type Value } from "../../../checks/value.ts";
import { listed } from "../../../text/listed.ts";

/** A part of a value that has the wrong type. `path` leads to it from the field, such as `["7"][0]`. */
interface Misfit {
  readonly path: string;
  readonly found: Value;
  readonly wanted: string;
}

/** Returns null when the value fits. */
export type Shape = (value: Value) => Misfit | null;

export type Fields = Readonly<Record<string, Shape>>;

const misfit = (found: Value, wanted: string): Misfit => ({ path: "", found, wanted });

export const anything: Shape = () => null;

export const text: Shape = (value) => (typeof value === "string" ? null : misfit(value, "a string"));

export const integer: Shape = (value) =>
  Number.isInteger(value) || (value instanceof Numeral && /^-?\d+$/.test(value.text))
    ? null
    : misfit(value, "an integer");

function firstMisfit<Name extends string | number>(
  parts: Iterable<readonly [Name, Value]>,
  shapeOf: (name: Name) => Shape,
): Misfit | null {
  for (const [name, part] of parts) {
    const wrong = shapeOf(name)(part);
    if (wrong !== null) return { ...wrong, path: `[${inShort(name)}]${wrong.path}` };
  }
  return null;
}

/** Null counts as an empty list, as in Maelstrom. Go writes it for a slice to which nothing was appended. */
export const listOf =
  (item: Shape): Shape =>
  (value) => {
    if (value === null) return null;
    return isList(value) ? firstMisfit(value.entries(), () => item) : misfit(value, "a list");
  };

/** The items of a value that fits `listOf`. */
export const itemsOf = (list: Value | undefined): readonly Value[] => (list ?? []) as readonly Value[];

export const mapOf =
  (item: Shape): Shape =>
  (value) =>
    isMap(value) ? firstMisfit(Object.entries(value), () => item) : misfit(value, "an object");

/** A list of fixed length. `shapesOf` returns the shapes of its items, or null if the list has none of its forms. */
export const tuple =
  (wanted: string, shapesOf: (items: readonly Value[]) => readonly Shape[] | null): Shape =>
  (value) => {
    const shapes = isList(value) ? shapesOf(value) : null;
    if (!isList(value) || shapes?.length !== value.length) return misfit(value, wanted);
    return firstMisfit(value.entries(), (index) => shapes[index]!);
  };

const quoted = (names: readonly string[]) => listed(names.slice(0, 5).map((name) => inShort(name)));

/** Names fields in a sentence: the field "a", or the fields "a" and "b". */
export const fieldsNamed = (names: readonly string[]): string =>
  `${names.length === 1 ? "field" : "fields"} ${quoted(names)}`;

/** Says which fields are missing, or which one has the wrong type, as the rest of a sentence. Null when all fit. */
export function flawIn(body: Readonly<Record<string, Value>>, fields: Fields): string | null {
  const missing = Object.keys(fields).filter((name) => body[name] === undefined);
  if (missing.length > 0) return `lacks the ${fieldsNamed(missing)}`;
  for (const [name, shape] of Object.entries(fields)) {
    const wrong = shape(body[name]!);
    if (wrong === null) continue;
    const place = wrong.path === "" ? `the field "${name}"` : `${name}${wrong.path}`;
    return `has ${inShort(wrong.found)} in ${place}, which must be ${wrong.wanted}`;
  }
  return null;
}
