/**
 * Parses JSON that people type for a flag or a command. Shells and word processors change quotes, and the error message
 * says so.
 */
import type { ZodType } from "zod";
import { badInput } from "../../shared/contract/errors.ts";
import { readText, typedText } from "./text.ts";

/** `what` names the place, such as `--replication`; `example` is valid JSON for it. Throws LabError. */
export function typedJson(text: string, what: string, example: string): unknown {
  const written = typedText(text, what);
  try {
    return JSON.parse(written);
  } catch {
    throw badInput(`${what} must be JSON like ${example}, not ${shortened(written)}${hint(written)}.`);
  }
}

const shortened = (text: string) => (text.length > 60 ? `${text.slice(0, 59)}…` : text || "an empty text");

function hint(text: string): string {
  if (/[“”„«»‘’]/.test(text)) return `: its quotes must be straight (")`;
  if (/^\s*\{\s*'/.test(text)) return `: its quotes must be double (")`;
  if (/^\s*\{\s*\w+\s*:/.test(text))
    return `: its quotes are missing; where the shell takes them away, write \\"`;
  return "";
}

/** Reads a JSON file that the product wrote. Undefined when it is missing or damaged. */
export function readJsonFile<Value>(path: string, schema: ZodType<Value>): Value | undefined {
  try {
    return schema.parse(JSON.parse(readText(path, { bytesMax: 2 ** 26 })));
  } catch {
    return undefined;
  }
}
