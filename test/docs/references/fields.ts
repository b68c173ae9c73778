/** Formats names, lists and the fields of schemas as Markdown, for all generated references. */
import { z } from "zod";

type Json = z.core.JSONSchema.JSONSchema;

export const generatedNote =
  "<!-- Made from the source by: UPDATE=1 npm test -- test/docs/reference.test.ts -->";

export const jsonOf = (schema: z.ZodType): Json =>
  z.toJSONSchema(schema, { io: "input", unrepresentable: "any" });
export const code = (text: unknown): string => `\`${String(text)}\``;
export const codes = (names: readonly string[]): string => names.map(code).join(", ");

const typeNames: Readonly<Record<string, string>> = {
  string: "text",
  integer: "integer",
  number: "number",
  boolean: "boolean",
  null: "`null`",
};
const durationNote = "a duration like 250ms, 5s or 2m";

/** Maps with more fields are explained elsewhere. */
const fieldsMax = 6;

/** Long lists of names have pages of their own. */
function namesOf(names: readonly unknown[]): string {
  if (names.includes("strict-serializable")) return "[consistency models](histories.md#consistency-models)";
  if (names.includes("lin-kv") && !names.includes("register")) return "[workload](workloads.md)";
  return names.length > 12 ? "text" : names.map(code).join(", ");
}

export function typeOf(json: Json): string {
  const { oneOf, anyOf = oneOf, type, items, prefixItems, properties = {} } = json;
  const choices = anyOf?.map(typeOf) ?? (Array.isArray(type) ? type.map((one) => typeNames[one]) : undefined);
  if (choices?.join() === "text,number") return "duration";
  if (choices !== undefined) return [...new Set(choices)].join(" or ");
  if (json.const !== undefined) return code(json.const);
  if (json.enum !== undefined) return namesOf(json.enum);
  if (prefixItems !== undefined) return `pair of ${typeOf(prefixItems[0] as Json)}s`;
  if (type === "array") return `list of ${typeOf(items as Json).replace(/^(text|number|integer)$/, "$1s")}`;
  if (type !== "object") return typeNames[String(type)] ?? "any value";
  const names = Object.entries(properties).map(([name, field]) =>
    name === "kind" && (field as Json).const !== undefined ? `kind: ${(field as Json).const}` : name,
  );
  return names.length === 0 || names.length > fieldsMax ? "map" : code(`{ ${names.join(", ")} }`);
}

export const descriptionOf = (schema: z.ZodType): string => meaningOf(jsonOf(schema));
const meaningOf = ({ description = "" }: Json): string => (description === durationNote ? "" : description);

/** The default as a file would have it. A schema with a conversion does not say it in its JSON. */
export function defaultOf(schema: z.ZodType): string {
  const { success, data } = schema.safeParse(undefined);
  if (!success) return "required";
  if (data === undefined || (typeof data === "object" && !Array.isArray(data))) return "";
  return `default ${code(Array.isArray(data) ? `[${data.join(", ")}]` : data)}`;
}

export type Shape = Readonly<Record<string, z.ZodType>>;

export const sentence = (...pieces: readonly string[]): string =>
  pieces.filter((piece) => piece !== "").join(" ");
export const bullets = (lines: readonly string[], indent = ""): string =>
  lines.map((line) => `${indent}- ${line}`).join("\n");

/** Such as "(duration, required)". Text is the usual type, and is not named. */
export function traitsOf(schema: z.ZodType): string {
  const type = typeOf(jsonOf(schema));
  const traits = [type === "text" ? "" : type, defaultOf(schema)].filter((trait) => trait !== "");
  return traits.length === 0 ? "" : `(${traits.join(", ")})`;
}
