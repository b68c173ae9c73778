/**
 * Schemas for the details of events. One schema gives the type that an emitter writes, the type that a reader gets, and
 * the check between them.
 *
 * A detail may come from another version or another program, so a field or an item of the wrong type counts as missing,
 * and the rest stays readable. A value that fits is returned as it is. zod would copy it, and a view reads a million.
 */
import { isRecord } from "./detail.ts";
import type { Detail, Json } from "./event.ts";

export interface Field<Written = unknown, Read = Written> {
  /** The value itself if it fits, a copy of the parts that fit, or undefined. */
  readonly read: (value: Json) => Read | undefined;
  /** An emitter may leave it out. */
  readonly isOptional?: true;
  /** Never set: it only carries the type. */
  readonly written?: Written;
}

export type Fields = { readonly [field: string]: Field };
/** The fields of each event, by its name. "send" and "lost" stand for the events of these types, whatever their names. */
export type EventTable = { readonly [name: string]: Fields };

type WrittenBy<Each> = Each extends Field<infer Written, unknown> ? Written : never;
export type ReadBy<Each> = Each extends Field<unknown, infer Read> ? Read : never;
type Optional = { readonly isOptional: true };
type Flat<Parts> = { [Name in keyof Parts]: Parts[Name] };

/** What an emitter writes. */
export type Written<Given> = Flat<
  {
    -readonly [Name in keyof Given as Given[Name] extends Optional ? never : Name]: WrittenBy<Given[Name]>;
  } & {
    -readonly [Name in keyof Given as Given[Name] extends Optional ? Name : never]?: WrittenBy<Given[Name]>;
  }
>;
export type WrittenDetails<Table> = { [Name in keyof Table]: Written<Table[Name]> };

const fitting = <Value>(fits: (value: Json) => boolean): Field<Value> => ({
  read: (value) => (fits(value) ? (value as Value) : undefined),
});

export const text = fitting<string>((value) => typeof value === "string");
export const number = fitting<number>((value) => typeof value === "number");
export const boolean = fitting<boolean>((value) => typeof value === "boolean");
export const json = fitting<Json>(() => true);
/** An object whose fields are free, such as settings. */
export const jsonObject: Field<Record<string, unknown>, Detail> = fitting<Detail>(isRecord);

export const oneOf = <const Value extends Json>(...values: readonly Value[]): Field<Value> =>
  fitting((value) => values.includes(value as Value));

export const optional = <W, R>(field: Field<W, R>): Field<W, R> & Optional => ({
  ...field,
  isOptional: true,
});
/** True, or left out. */
export const mark = optional(oneOf(true));

export const either = <W1, R1, W2, R2>(
  one: Field<W1, R1>,
  other: Field<W2, R2>,
): Field<W1 | W2, R1 | R2> => ({
  read(value) {
    const first = one.read(value);
    if (first === value) return first;
    const second = other.read(value);
    return second === value || first === undefined ? second : first;
  },
});

export const nullable = <W, R>(field: Field<W, R>): Field<W | null, R | null> => either(field, oneOf(null));

export const pair = <First, Second>(
  first: Field<First>,
  second: Field<Second>,
): Field<readonly [First, Second]> =>
  fitting(
    (value) =>
      Array.isArray(value) &&
      value.length === 2 &&
      first.read(value[0]) === value[0] &&
      second.read(value[1]) === value[1],
  );

export const list = <W, R>({ read }: Field<W, R>): Field<readonly W[], readonly R[]> => ({
  read(value) {
    if (!Array.isArray(value)) return undefined;
    for (const item of value)
      if (read(item) !== item) return value.map(read).filter((each) => each !== undefined);
    return value as readonly R[];
  },
});

export const texts = list(text);

/** A field for which `fieldOf` has no schema is kept, because another version may have added it. */
function keyed<W, R>(fieldOf: (name: string) => Field | undefined): Field<W, R> {
  const readAt = (given: Detail, name: string) => (fieldOf(name) ?? json).read(given[name]!);
  const repaired = (given: Detail) =>
    Object.fromEntries(
      Object.keys(given)
        .map((name) => [name, readAt(given, name)])
        .filter(([, value]) => value !== undefined),
    ) as R;
  return {
    read(value) {
      if (!isRecord(value)) return undefined;
      for (const name in value) if (readAt(value, name) !== value[name]) return repaired(value);
      return value as R;
    },
  };
}

export const record = <W, R>(field: Field<W, R>): Field<Record<string, W>, Readonly<Record<string, R>>> =>
  keyed(() => field);

export function object<Given extends Fields>(
  fields: Given,
): Field<Written<Given>, { readonly [Name in keyof Given]?: ReadBy<Given[Name]> }> {
  const byName = new Map(Object.entries(fields));
  return keyed((name) => byName.get(name));
}
