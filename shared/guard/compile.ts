/**
 * Compiles a user's file so that it behaves the same in every run and on every host, and so that each mistake has a line.
 *
 * The file cannot read the clock, draw random numbers or keep state between calls, and a call that never returns throws
 * after a fixed number of steps. This protects from mistakes. It is not a sandbox: the code runs with the caller's rights.
 */
import { listed } from "../text/listed.ts";
import { suggestion } from "../text/names.ts";
import { messageOf } from "../text/phrases.ts";
import { fieldLines } from "./fields.ts";
import { Guard, readOnly } from "./guard.ts";
import { instrument, lineOfFunction, parameters } from "./instrument.ts";
import { lineOf, type Parsed, parseSource } from "./parse.ts";
import { consoleOf } from "./print.ts";
import { forbiddenUse, refuseMistakes } from "./refusals.ts";
import { type Advice, beaconSlots, CodeError, type Printed, type Source } from "./types.ts";

export interface Surroundings {
  /** The exports of each module that the file may import, by its name. */
  readonly imports: Readonly<Record<string, object>>;
  /** What to do instead of another import, by its name. Each follows a colon. */
  readonly instead?: Readonly<Record<string, string>>;
  /** Most calls and turns of loops within one call from outside. */
  readonly stepsMax?: number;
  /** Without it, `console.log` does nothing. */
  readonly print?: (printed: Printed) => void;
  readonly beacon?: Int32Array | undefined;
}

export interface Evaluated {
  /** The default export, frozen; undefined without one. Each call of one of its functions has a fresh budget of steps. */
  readonly exported: unknown;
  /** The line where an error was thrown, or where a function of the file begins. Null for any other value. */
  lineOf(errorOrFunction: unknown): number | null;
}

export interface Compiled {
  /** The line of a field of the default export, such as "on.ASK", or else of the nearest field around it. */
  lineOfField(field: string): number | null;
  /** Runs the top level of the file anew. Throws CodeError. */
  evaluate(surroundings: Surroundings): Evaluated;
}

type Body = (...given: unknown[]) => { readonly exported?: () => unknown; readonly values: unknown[] };

const usualStepsMax = 1_000_000;

/** Makes a function of a text. A host that forbids `new Function` has its own way. */
export type FunctionMaker = (parameters: readonly string[], body: string) => unknown;

// oxlint-disable-next-line typescript/no-implied-eval
const newFunction: FunctionMaker = (names, body) => new Function(...names, body);

/** Runs none of the file's code. Throws CodeError. */
export function compile(source: Source, advice: Advice, functionOf = newFunction): Compiled {
  const parsed = parseSource(source);
  let body: Body;
  try {
    refuseMistakes(parsed, advice);
    body = functionOf(parameters, instrument(parsed)) as Body;
  } catch (error) {
    if (error instanceof CodeError) throw error;
    throw new CodeError(source.file, null, `The file cannot be compiled: ${messageOf(error)}`);
  }
  const lines = fieldLines(parsed.program);
  const lineOfField = (field: string): number | null =>
    lines.get(field) ?? (field === "" ? null : lineOfField(field.replace(/\.?[^.]*$/, "")));
  return {
    lineOfField,
    evaluate: (surroundings) => evaluate(parsed, body, advice, surroundings),
  };
}

function evaluate(parsed: Parsed, body: Body, advice: Advice, surroundings: Surroundings): Evaluated {
  const { print, stepsMax = usualStepsMax, beacon = new Int32Array(beaconSlots.length) } = surroundings;
  const guard = new Guard(beacon, advice, stepsMax);
  const random = () => guard.refuse(forbiddenUse("Math.random", advice)!);
  const math = Object.freeze(Object.create(Math, { random: { value: random } }) as object);
  const output = consoleOf((text) => print?.({ line: guard.line, text }));
  const imported = importedBy(parsed, surroundings);
  try {
    const result = body(guard, beacon, imported, math, output);
    const exported = result.exported?.();
    freezeAll([exported, ...result.values], () => guard.refuse(readOnly(advice)));
    return { exported, lineOf: (value) => guard.lineOf(value) ?? lineOfFunction(value) };
  } catch (error) {
    throw new CodeError(parsed.file, guard.lineOf(error), messageOf(error));
  }
}

/** The value of each name that the file imports. */
function importedBy(
  { file, program }: Parsed,
  { imports, instead = {} }: Surroundings,
): Record<string, unknown> {
  const values: Record<string, unknown> = {};
  for (const node of program.body) {
    if (node.type !== "ImportDeclaration") continue;
    const from = String(node.source.value);
    const refuse = (message: string) => new CodeError(file, lineOf(node), message);
    const allowed = listed(Object.keys(imports).map((name) => `"${name}"`));
    const remedy = Object.hasOwn(instead, from)
      ? instead[from]
      : "copy the code that you need into this file";
    if (!Object.hasOwn(imports, from))
      throw refuse(`The file can import only ${allowed}, not "${from}": ${remedy}`);
    const offered = { ...imports[from] } as Record<string, unknown>;
    const names = Object.keys(offered);
    for (const part of node.specifiers) {
      const name =
        part.type === "ImportSpecifier" && part.imported.type === "Identifier"
          ? part.imported.name
          : "default";
      const isWhole = part.type === "ImportNamespaceSpecifier";
      const advice = suggestion(name, names) || `: write import { ${names.join(", ")} } from "${from}"`;
      if (!isWhole && !names.includes(name))
        throw refuse(`"${from}" has no export "${name}" for this file${advice}`);
      values[part.local.name] = isWhole ? Object.freeze(offered) : offered[name];
    }
  }
  return values;
}

/**
 * Freezes the values at the top of a guarded file, so that they cannot carry state between nodes or runs.
 *
 * Leaves out what the file has not made itself, such as instances of a library's classes.
 */
function freezeAll(values: readonly unknown[], refuse: () => never): void {
  const found = new Set(values);
  // A set also visits what is added meanwhile.
  for (const value of found) {
    if (!isOwn(value)) continue;
    // A frozen prototype would forbid its instances to have fields with the names of its methods.
    for (const [name, field] of Object.entries(Object.getOwnPropertyDescriptors(value)))
      if (name !== "prototype" || typeof value !== "function") found.add(field.value);
    if (value instanceof Map || value instanceof Set) for (const item of value) found.add(item);
    if (isCollection(value) && Object.isExtensible(value))
      for (const method of ["add", "set", "delete", "clear"])
        Object.defineProperty(value, method, { value: refuse });
    Object.freeze(value);
  }
}

const isCollection = (value: object): boolean =>
  [Map, Set, WeakMap, WeakSet].some((kind) => value instanceof kind);

function isOwn(value: unknown): value is object {
  if (typeof value === "function") return lineOfFunction(value) !== null;
  if (typeof value !== "object" || value === null) return false;
  const prototype = Object.getPrototypeOf(value) as object | null;
  if (prototype === null || prototype === Object.prototype) return true;
  return Array.isArray(value) || isCollection(value) || lineOfFunction(prototype.constructor) !== null;
}
