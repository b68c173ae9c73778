/** Reads events in the lab's own form, as JSON Lines and exported pages hold them. Only `node` and `name` are required. */
import { z } from "zod";
import { importedMessage } from "../trace/data-messages.ts";
import { eventTypes, operations } from "../trace/event.ts";
import type { Place, Problems } from "./problems.ts";
import type { Draft } from "./settle.ts";
import { timeOf } from "./time.ts";

const word = z.union([z.string(), z.number().transform(String)], "a text");
const whole = z.int("a whole number");
const aTime = "milliseconds or a date like 2025-01-31T12:00:00Z";
/** Deeper objects cannot be stored or sent to a window. */
const depthMax = 64;

const isShallow = (value: unknown, depth = depthMax): boolean =>
  typeof value !== "object" ||
  value === null ||
  (depth > 0 && Object.values(value).every((inner) => isShallow(inner, depth - 1)));

const eventSchema = z.object(
  {
    node: word,
    name: word,
    id: z.int().optional().catch(undefined),
    life: whole.nullish(),
    seq: whole.nullish(),
    at: z.preprocess(
      (at) => (typeof at === "string" ? timeOf(at) : at),
      z.number(aTime).min(0, aTime).max(1e14, aTime).nullish(),
    ),
    type: z.enum(eventTypes, `one of ${eventTypes.join(", ")}`).nullish(),
    op: z.enum(operations, `one of ${operations.join(", ")}`).nullish(),
    clock: z.record(z.string(), z.number("an object of numbers"), "an object of numbers").nullish(),
    message: word.nullish(),
    peer: word.nullish(),
    key: word.nullish(),
    request: word.nullish(),
    detail: z.record(z.string(), z.unknown(), "an object").nullish(),
  },
  "an object",
);

/** Fields that the schema does not know become details. `faults` does not, because it is computed from the events. */
const isOther = ([name]: readonly [string, unknown]) =>
  !Object.hasOwn(eventSchema.shape, name) && name !== "faults";

export function ownDrafts(values: Iterable<readonly [unknown, Place]>, problems: Problems): Draft[] {
  const drafts: Draft[] = [];
  const counts = new Map<string, number>();
  for (const [value, place] of values) {
    const { data, error } = eventSchema.safeParse(value);
    if (data === undefined || !isShallow(value)) {
      const { path = [], message = `at most ${depthMax} levels deep` } = error?.issues[0] ?? {};
      const what = path.length === 0 ? "it" : `its field "${String(path[0])}"`;
      problems.add(place, `the event was left out, because ${what} must be ${message}`);
      continue;
    }
    const seq = data.seq ?? (counts.get(data.node) ?? 0) + 1;
    counts.set(data.node, seq);
    const others = Object.entries(value as object).filter(isOther);
    if (others.length > 0) data.detail = { ...Object.fromEntries(others), ...data.detail };
    if (data.seq == null) data.id = undefined;
    if (data.op == null && data.message != null) data.message = importedMessage + data.message;
    const given = Object.fromEntries(Object.entries(data).filter(([, field]) => field != null));
    drafts.push({
      life: 1,
      seq,
      at: Number.NaN,
      type: "local",
      op: "internal",
      clock: null,
      ...given,
      place,
    } as Draft);
  }
  return drafts;
}
