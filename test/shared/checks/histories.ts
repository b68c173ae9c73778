/** Small histories for tests: a line an operation, in the order it is written, nothing overlapping unless it says so. */
import * as fc from "fast-check";
import type { Json } from "../../../shared/events/event.ts";
import type { Anomaly, History, Limits, Operation, Outcome, Verdict } from "../../../shared/checks/types.ts";

export const noLimits: Limits = { states: 10_000_000, isTimeUp: () => false };

interface ClientOperation {
  readonly process: string;
  readonly f: string;
  readonly key?: string | null;
  readonly input?: Json;
  readonly output?: Json;
  readonly outcome?: Outcome;
}

/** One after the other: each returns before the next begins. */
export function sequential(told: readonly ClientOperation[]): History {
  return told.map(({ process, f, key = null, input = null, output = null, outcome = "ok" }, id) => ({
    id,
    process,
    f,
    key,
    input,
    output,
    outcome,
    invoked: 2 * id,
    returned: outcome === "unknown" ? Number.POSITIVE_INFINITY : 2 * id + 1,
    invokedNs: 2000 * id,
    returnedNs: outcome === "unknown" ? null : 2000 * id + 1000,
    events: [{ node: "node-1", life: 1, seq: id + 1 }],
  }));
}

/**
 * `A w x 1` writes, `A r x 1` reads (`A r x -` finds nothing, `A r x 1,2` several), `A d x` deletes; `?` at the end:
 * no answer came; `!`: it failed.
 */
export function told(text: string): History {
  const lines = text.trim().split("\n");
  return sequential(
    lines.map((line): ClientOperation => {
      const [process = "", f = "", key = "", value = "-", mark = ""] = line
        .trim()
        .replace(/([?!])$/, " $1")
        .split(/\s+/);
      const values = value.split(",").map(Number);
      const read = value === "-" ? null : values.length === 1 ? values[0]! : values;
      const ending = [value, mark].includes("?") ? "unknown" : [value, mark].includes("!") ? "fail" : "ok";
      if (f === "d") return { process, f: "delete", key, outcome: ending };
      return f === "w"
        ? { process, f: "write", key, input: values[0]!, outcome: ending }
        : { process, f: "read", key, output: ending === "ok" ? read : null, outcome: ending };
    }),
  );
}

/** The other way round, for transcripts. */
export const tell = (operations: readonly Operation[]) =>
  operations
    .map(({ process, f, key, input, output }) => {
      const value = f === "write" ? input : f === "read" ? (output ?? "-") : "";
      return `${process} ${f.charAt(0)} ${key} ${Array.isArray(value) ? value.join() : JSON.stringify(value)}`;
    })
    .map((line) => line.replaceAll('"', "").trim())
    .join("\n");

/** An operation with its own times. A time is also a position, and counts as milliseconds. */
export interface TimedOperation extends ClientOperation {
  readonly invoked: number;
  readonly returned: number;
  readonly isFinal?: true;
  readonly node?: string;
}

export const timed = (operations: readonly TimedOperation[]): History =>
  operations
    .toSorted((a, b) => a.invoked - b.invoked)
    .map(({ key = null, input = null, output = null, outcome = "ok", returned, ...rest }, id) => ({
      ...rest,
      id,
      key,
      input,
      output: outcome === "ok" ? output : null,
      outcome,
      returned: outcome === "unknown" ? Number.POSITIVE_INFINITY : returned,
      invokedNs: rest.invoked * 1e6,
      returnedNs: outcome === "unknown" ? null : returned * 1e6,
    }));

/** The anomaly of a verdict, which must name only operations of its counter-example. */
export function anomalyIn({ counterExample }: Verdict): Anomaly | undefined {
  if (counterExample === undefined) return undefined;
  const { operations, anomaly } = counterExample;
  const named = [anomaly!.wrote, anomaly!.saw, ...(anomaly!.cycle ?? []).map(({ from }) => from)];
  const absent = named.find((id) => id !== undefined && operations.every((operation) => operation.id !== id));
  if (absent !== undefined) throw new Error(`The counter-example lacks operation ${absent}.`);
  return anomaly;
}

/** How an operation goes: it begins `gap` after the one before it began, and takes `length`. */
export const anyCourse = {
  gap: fc.nat(2),
  length: fc.nat(3),
  outcome: fc.constantFrom<Outcome>("ok", "ok", "ok", "ok", "unknown", "fail"),
};

/** Gives each plan a process and times of its own. No two times are equal. */
export function scheduled<Plan extends { readonly gap: number; readonly length: number }>(
  plans: readonly Plan[],
): (Plan & Pick<TimedOperation, "process" | "invoked" | "returned">)[] {
  let now = 0;
  return plans.map((plan, at) => {
    now += plan.gap;
    return {
      ...plan,
      process: `c${at}`,
      invoked: now + at / 100,
      returned: now + plan.length + 0.5 + at / 100,
    };
  });
}

/** Every choice among the items. */
export const subsetsOf = <Item>(items: readonly Item[]): Item[][] =>
  items.reduce<Item[][]>((all, item) => [...all, ...all.map((some) => [...some, item])], [[]]);
