/** Reads a JSON schema, as zod writes it, into shapes. */
import { anyOf, oneOf, placeOf, type Shape, type SurfaceBuilder } from "../surface.ts";

export interface Schema {
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, Schema>>;
  readonly type?: string | readonly string[];
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly default?: unknown;
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly allOf?: readonly Schema[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: Schema | boolean;
  readonly propertyNames?: Schema;
  readonly items?: Schema | boolean;
  readonly prefixItems?: readonly Schema[];
  readonly minItems?: number;
  readonly maxItems?: number;
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly pattern?: string;
  readonly minimum?: number;
  readonly exclusiveMinimum?: number;
  readonly maximum?: number;
  readonly exclusiveMaximum?: number;
}

/** Returns the type of the whole schema. */
export function readSchema(builder: SurfaceBuilder, name: string, root: Schema): string {
  const resolved = (schema: Schema): Schema =>
    schema.$ref === undefined ? schema : resolved(root.$defs?.[schema.$ref.split("/").at(-1)!] ?? root);

  function typeOf(place: string, given: Schema): string {
    const schema = resolved(given);
    if (schema.allOf !== undefined) throw new Error(`${place} has allOf, which is not read yet.`);
    if ("const" in schema) return oneOf([schema.const]);
    if (schema.enum !== undefined) return oneOf(schema.enum);
    const variants = schema.anyOf ?? schema.oneOf;
    if (variants !== undefined) return anyOf(variants.map((each) => typeOf(place + tagOf(each), each)));
    return anyOf([schema.type ?? "unknown"].flat().map((kind) => typeOfKind(place, kind, schema)));
  }

  function typeOfKind(place: string, kind: string, schema: Schema): string {
    if (kind === "object") return builder.add(place, (name) => ofObject(name, schema), schema);
    if (kind === "array") return builder.add(place, (name) => ofList(name, schema), schema);
    const pattern = schema.pattern === undefined ? "" : ` /${schema.pattern}/`;
    if (kind === "string") return `string${rangeOf(schema.minLength, schema.maxLength)}${pattern}`;
    if (kind !== "number" && kind !== "integer") return kind;
    const { exclusiveMinimum: above, exclusiveMaximum: below } = schema;
    const step = kind === "integer" ? 1 : 1e-9;
    const min = above === undefined ? schema.minimum : above + step;
    return kind + rangeOf(min, below === undefined ? schema.maximum : below - step);
  }

  function ofObject(name: string, schema: Schema): Shape {
    const { properties = {}, required = [], additionalProperties: others, propertyNames } = schema;
    const shape: Shape = {};
    for (const [field, each] of Object.entries(properties)) {
      shape[required.includes(field) ? field : `${field}?`] = typeOf(placeOf(name, field), each);
      const { default: value = resolved(each).default } = each;
      if (value !== undefined) shape[`${field} =`] = JSON.stringify(value);
    }
    if (typeof others === "object") shape["[string]"] = typeOf(`${name}[string]`, others);
    if (propertyNames !== undefined) shape["[key]"] = typeOf(`${name}[key]`, propertyNames);
    return shape;
  }

  function ofList(name: string, { items, prefixItems = [], minItems, maxItems }: Schema): Shape {
    const shape = Object.fromEntries(
      prefixItems.map((each, at) => [`[${at}]`, typeOf(`${name}[${at}]`, each)]),
    );
    if (typeof items === "object") shape["[]"] = typeOf(`${name}[]`, items);
    if (minItems !== undefined || maxItems !== undefined)
      shape["[length]"] = `integer${rangeOf(minItems ?? 0, maxItems)}`;
    return shape;
  }

  return typeOf(name, root);
}

/** zod gives each integer the limits of the safe ones, which say nothing. */
function rangeOf(min: number | undefined, max: number | undefined): string {
  const ends = [min, max].map((end) => (Math.abs(end ?? Infinity) < Number.MAX_SAFE_INTEGER ? end : ""));
  return ends.join("") === "" ? "" : ` ${ends.join("..")}`;
}

/** What tells a variant from the others, for its name: its first required field, or that field's only value. */
function tagOf({ required: [field] = [], properties }: Schema): string {
  if (field === undefined) return "";
  const value = properties?.[field]?.const;
  return `{${typeof value === "string" ? value : field}}`;
}
