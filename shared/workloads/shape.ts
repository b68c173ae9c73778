/** Checks the shape of what a user's file exports. A misspelt field would silently test less. */
import { isRecord, kindOfValue, Mistake } from "../checks/own/mistake.ts";
import type { Rules } from "../checks/own/types.ts";
import { listed } from "../text/listed.ts";
import { suggestion } from "../text/names.ts";
import type { WorkloadDefinition } from "./define.ts";

type Shape = readonly [words: string, fits: (value: unknown) => boolean];

const isFunction = (value: unknown) => typeof value === "function";
const areFunctions = (value: unknown) =>
  isRecord(value) && Object.keys(value).length > 0 && Object.values(value).every(isFunction);
const aFunction: Shape = ["a function", isFunction];
const aBoolean: Shape = ["true or false", (value) => typeof value === "boolean"];

const ofWorkload: Record<string, Shape> = {
  operations: ["an object with operations", (value) => isRecord(value) && Object.keys(value).length > 0],
  finalReads: ["a list, or a function", (value) => Array.isArray(value) || isFunction(value)],
  model: ["{ init, step }", isRecord],
  check: ["a function, or an object with functions", (value) => isFunction(value) || areFunctions(value)],
  sometimes: ["an object with functions", areFunctions],
  isEventual: aBoolean,
};
const ofOperation: Record<string, Shape> = {
  weight: ["a number from 0 up", (value) => Number.isFinite(value) && (value as number) >= 0],
  reads: aBoolean,
  input: aFunction,
  key: aFunction,
  call: aFunction,
};

/** A function in the value, by which its line is found. */
const functionIn = (value: unknown, depth = 0): unknown =>
  isRecord(value) && depth < 3
    ? Object.values(value)
        .map((each) => functionIn(each, depth + 1))
        .find(isFunction)
    : value;

function verify(
  name: string,
  given: unknown,
  shapes: Record<string, Shape>,
  required: readonly string[],
): void {
  const fields = Object.keys(shapes);
  if (!isRecord(given))
    throw new Mistake(`${name} is ${kindOfValue(given)}: write an object with ${listed(fields)}`, given);
  const near = (value?: unknown) => [functionIn(value), functionIn(given)].find(isFunction);
  for (const [field, value] of Object.entries(given)) {
    if (!fields.includes(field)) {
      const hint = suggestion(field, fields) || `: it has ${listed(fields)}`;
      throw new Mistake(`"${field}" is not a field of ${name}${hint}`, near(value));
    }
    const [words, fits] = shapes[field]!;
    if (value !== undefined && !fits(value))
      throw new Mistake(`"${field}" of ${name} must be ${words}`, near(value));
  }
  const lacking = required.find((field) => given[field] === undefined);
  if (lacking !== undefined)
    throw new Mistake(`${name} has no "${lacking}": add ${shapes[lacking]![0]}`, near());
}

/** For a history that exists already: a whole workload, its rules alone, or only `{ init, step }`. Throws Mistake. */
export function rulesIn(exported: unknown): Rules & Partial<WorkloadDefinition> {
  const given =
    isRecord(exported) && ("init" in exported || "step" in exported) ? { model: exported } : exported;
  verify("the workload", given, ofWorkload, []);
  const rules = given as Partial<WorkloadDefinition>;
  if (rules.model !== undefined)
    verify("the model", rules.model, { init: aFunction, step: aFunction }, ["init", "step"]);
  else if (rules.check === undefined)
    throw new Mistake('nothing judges the responses: add a "model" or a "check"', functionIn(given));
  for (const [f, operation] of Object.entries(rules.operations ?? {}))
    verify(`the operation ${f}`, operation, ofOperation, ["call"]);
  return rules;
}

/** For a run. Throws Mistake. */
export function definitionIn(exported: unknown): WorkloadDefinition {
  const rules = rulesIn(exported);
  verify("the workload", rules, ofWorkload, ["operations", "finalReads"]);
  return rules as WorkloadDefinition;
}
