/**
 * Reads JSON that has no schema: settings, an algorithm's states, a program's bodies. A value of the wrong type counts as
 * missing. The fields of known events are read with ./typed.ts.
 */
import type { Json } from "./event.ts";

export const text = (value: Json | undefined): string | null => (typeof value === "string" ? value : null);
export const number = (value: Json | undefined): number | null => (typeof value === "number" ? value : null);
export const itemsOf = (value: Json | undefined): readonly Json[] => (Array.isArray(value) ? value : []);
export const texts = (value: Json | undefined): string[] =>
  itemsOf(value).filter((item) => typeof item === "string");

export function isRecord(value: Json | undefined): value is { readonly [name: string]: Json } {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
