/**
 * A field that is one of several objects, told apart by their `kind`. Unlike other objects (./schema.ts), a variant is
 * read whole or not at all. So a reason that is worded from it never rests on a missing value.
 */
import { isRecord } from "./detail.ts";
import { type Field, type Fields, object, type Written } from "./schema.ts";

export type Variant<Table extends Record<string, Fields>> = {
  [Kind in keyof Table]: { readonly kind: Kind } & Written<Table[Kind]>;
}[keyof Table];

/** An object that has all of its required fields, each of the right type. */
export function whole<Given extends Fields>(fields: Given): Field<Written<Given>> {
  const { read } = object(fields);
  const required = Object.keys(fields).filter((name) => fields[name]!.isOptional !== true);
  return {
    read: (value) =>
      isRecord(value) && read(value) === value && required.every((name) => name in value)
        ? (value as Written<Given>)
        : undefined,
  };
}

export function variants<Table extends Record<string, Fields>>(table: Table): Field<Variant<Table>> {
  const byKind = new Map<unknown, Field>(Object.entries(table).map(([kind, each]) => [kind, whole(each)]));
  return {
    read: (value) =>
      isRecord(value) ? (byKind.get(value["kind"])?.read(value) as Variant<Table> | undefined) : undefined,
  };
}
