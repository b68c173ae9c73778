/** The schemas of durations. ./parse-duration.ts has their forms. */
import { z } from "zod";
import { parseDuration, unitMs } from "./parse-duration.ts";

const example = "a duration like 250ms, 5s or 2m";
const dayMs = unitMs.d;

/** A schema for an offset of either sign in milliseconds. `longest` describes `msMax` in words. */
const offsetUpTo = (msMax: number, longest: string) =>
  z
    .union([z.string(), z.number()], `must be ${example}`)
    .transform((written, context): number => {
      const isNegative = typeof written === "string" && written.trim().startsWith("-");
      const ms =
        typeof written === "number" ? written : parseDuration(isNegative ? written.trim().slice(1) : written);
      if (ms === null || Math.abs(ms) > msMax) {
        const message = ms === null ? `must be ${example}` : `must be at most ${longest}`;
        context.addIssue({ code: "custom", message });
        return z.NEVER;
      }
      return isNegative ? -ms : ms;
    })
    .meta({ description: example });

const notNegative = { error: "cannot be negative", abort: true };

export const offset = offsetUpTo(dayMs, "24h");
export const duration = offset.refine((ms) => ms >= 0, notNegative);

/** Settings of a cluster may be longer than durations in a scenario, because a cluster may run for weeks. */
export const settingDuration = offsetUpTo(366 * dayMs, "a year").refine((ms) => ms >= 0, notNegative);
