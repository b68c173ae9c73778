/** The flags with which a lab's first cluster gets its settings, its load and the names of its nodes. */
import { z } from "zod";
import { clusterNodes, commandSchemas } from "../contract/contract.ts";
import { parseJson } from "../text/json.ts";
import { parseDuration } from "../text/parse-duration.ts";
import { zoneName } from "../text/settings/terms.ts";

/** The flag `--settings`. */
export const settingsFlagSchema = z.string().transform(parseJson).pipe(z.record(z.string(), z.unknown()));

/** The flag `--nodes` as a list: "A,B,C". */
export const nodeNamesFlagSchema = z
  .string()
  .includes(",")
  .transform((text) =>
    text
      .split(",")
      .map((name) => name.trim())
      .filter(Boolean),
  )
  .pipe(clusterNodes.options[1]);

/** The flag `--zones`: "eu-a,eu-b,eu-c". */
export const zonesFlagSchema = z
  .string()
  .transform((text) => text.split(",").map((name) => name.trim()))
  .pipe(z.array(zoneName));

/** The flag `--zone-latency`: milliseconds, or a duration such as "2ms". */
export const zoneLatencyFlagSchema = z
  .string()
  .transform((text) => (/^[\d.]+$/.test(text) ? Number(text) : parseDuration(text)))
  .pipe(commandSchemas["zone.latency"].shape.ms);

/** The flag `--load`: 0 for none, or a rate that `load.set` takes. */
export const startLoadSchema = z
  .string()
  .trim()
  .min(1)
  .transform(Number)
  .pipe(z.literal(0).or(commandSchemas["load.set"].shape.opsPerSecond.unwrap()));
