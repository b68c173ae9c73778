/** Reads a change of settings as people type it, such as "r=1,w=1". Its names and values are those of a scenario's cluster. */
import { z } from "zod";
import { badInput, type LabError } from "../../../contract/errors.ts";
import { parseBySchema } from "../../../text/settings/shape.ts";
import { settingsSchema } from "../replication/settings.ts";
import { storeFormat } from "../scenario/format.ts";
import { overloadFields } from "./overload.ts";
import { scaleFields } from "./scale.ts";

const { n, r, w, preset, virtualNodes, requestTimeout, zoneAware, zoneLatency } = storeFormat.cluster;
const changeSchema = z.strictObject({
  n,
  r,
  w,
  ...settingsSchema.shape,
  requestTimeout: requestTimeout.unwrap().optional(),
  preset: preset.unwrap().optional(),
  virtualNodes: virtualNodes.unwrap(),
  zoneAware,
  zoneLatency,
  ...overloadFields,
  ...scaleFields,
});
export type Change = z.infer<typeof changeSchema>;

export const impossible = (typed: string, reason: string): LabError =>
  badInput(`The setting "${typed}" is not possible: ${reason}${reason.endsWith("?") ? "" : "."}`);

function valueOf(name: string, text: string): unknown {
  // Its "off" is one of three choices.
  if (/^read.?repair$/i.test(name)) return text;
  if (/^(true|on|yes)$/i.test(text)) return true;
  if (/^(false|off|no)$/i.test(text)) return false;
  return /^-?\d+(\.\d+)?$/.test(text) ? Number(text) : text;
}

/** A field of a group is written with a dot: "raft.reads=lease". Throws LabError. */
export function parseChange(typed: string): {
  readonly change: Change;
  readonly pairs: ReadonlyMap<string, unknown>;
} {
  const pairs = new Map<string, unknown>();
  const fields = new Map<string, unknown>();
  for (const part of typed.trim().split(/\s*[,;]\s*|\s+(?=[^\s=]+\s*=)/)) {
    const [, name, field, inner, text] = /^(([\w-]+)(?:\.([^\s=]*))?)\s*=\s*(\S.*)$/.exec(part) ?? [];
    if (name === undefined)
      throw impossible(
        typed,
        "write names with values, such as r=1,w=1 or sloppy=true or consistency=strong",
      );
    const [value, known] = [valueOf(name, text!), fields.get(field!)];
    if (pairs.has(name) || (known !== undefined && (inner === undefined || typeof known !== "object")))
      throw impossible(typed, `it names ${name} twice`);
    pairs.set(name, value);
    fields.set(field!, inner === undefined ? value : { ...(known as object), [inner]: value });
  }
  const parsed = parseBySchema(changeSchema, { source: Object.fromEntries(fields) }, "the setting");
  if ("problems" in parsed) throw impossible(typed, parsed.problems[0]!.message);
  return { change: parsed.value, pairs };
}
