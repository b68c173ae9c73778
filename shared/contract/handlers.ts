/** The handlers of commands, and the check of their parameters. The installed lab and the site both use them. */
import type { z } from "zod";
import { sentence } from "../text/settings/problem.ts";
import { parseBySchema } from "../text/settings/shape.ts";
import { type CommandName, type CommandParams, type CommandResults, commandSchemas } from "./contract.ts";
import { badInput } from "./errors.ts";

/** A handler may return nothing instead of an empty result: whoever calls it then answers `{}`. */
type Result<Value> = Value extends Record<string, never> ? Value | void : Value;

export type Handlers = {
  readonly [Name in CommandName]: (
    params: CommandParams<Name>,
  ) => Result<CommandResults[Name]> | Promise<Result<CommandResults[Name]>>;
};

/** Throws LabError. */
export const paramsOf = (command: CommandName, raw: unknown): unknown =>
  parsedOrRefused<unknown>(commandSchemas[command], raw, `the parameters of ${command}`);

/** An invalid value is read once more as people write settings: `LAN` means `lan`. Throws LabError about `whole`. */
export function parsedOrRefused<Value>(schema: z.ZodType<Value>, raw: unknown, whole: string): Value {
  const parsed = schema.safeParse(raw);
  if (parsed.success) return parsed.data;
  // A schema that takes nothing says why.
  if (schema.def.type === "never") throw badInput(parsed.error.issues[0]!.message);
  const shape = parseBySchema(schema, { source: raw }, whole);
  if ("value" in shape) return shape.value;
  const sentences = shape.problems.map(({ message }) => sentence(message.replace(/^the /, "The ")));
  throw badInput(sentences.join(" "));
}
