/**
 * Loads a user's algorithm from its text, under the guard of shared/guard. It is the same in Node and in a browser.
 *
 * Loading runs the user's code, and needs a compiler. So only code that may run a user's file imports this, and lazily.
 */
import { compile, type FunctionMaker } from "../../guard/compile.ts";
import { type Advice, CodeError, type Printed } from "../../guard/types.ts";
import { messageOf } from "../../text/phrases.ts";
import { algorithm } from "./define.ts";
import type { Algorithm } from "./define.ts";
import { frozenFields } from "./json.ts";
import { problemOfDefinition } from "./shape.ts";
import type { AlgorithmSource, LoadedAlgorithm } from "./types.ts";

const advice: Advice = {
  clock: "use now() of the handler's first argument",
  chance: "use random() of the handler's first argument",
  waiting: 'set a timer with after(ms, "name"), or send a message',
  outside: "a node has only its state, its disk, its options and its messages",
  state: "keep what changes in the fields of state or disk, and change them only in a handler",
};

const instead = {
  "lightcone/log": 'if it is a module, use --module FILE, or name it under "modules" in a scenario',
};

/** Most lines of `console.log` that are kept from one handler. */
const printedMax = 20;

/** Throws CodeError. `beacon` shows another thread where the code is (shared/guard/types.ts). */
export function loadAlgorithm(
  source: AlgorithmSource,
  beacon?: Int32Array,
  functionOf?: FunctionMaker,
): LoadedAlgorithm {
  const { file } = source;
  const compiled = compile(source, advice, functionOf);
  const printed: Printed[] = [];
  const print = (line: Printed) => {
    if (printed.length < printedMax) printed.push(line);
    else printed[printedMax] = { line: line.line, text: "… and more lines, which are left out" };
  };
  const evaluated = compiled.evaluate({ imports: { lightcone: { algorithm } }, instead, print, beacon });
  const lineOf = (error: unknown, part: string) => evaluated.lineOf(error) ?? compiled.lineOfField(part);
  let part = "";
  try {
    const problem = problemOfDefinition(evaluated.exported);
    part = problem?.path.join(".") ?? "";
    if (problem !== undefined) throw new TypeError(problem.message);
    const definition = evaluated.exported as Algorithm;
    for (const made of ["state", "disk"] as const) {
      part = made;
      const make = definition[made] ?? (() => ({}));
      for (const id of definition.nodes) frozenFields(make(id) ?? missing(made), made);
    }
    return {
      kind: file,
      definition,
      placeOf: (error, part) => ({ file, line: lineOf(error, part) }),
      takePrinted: () => printed.splice(0),
    };
  } catch (error) {
    throw new CodeError(file, lineOf(error, part), messageOf(error));
  }
}

function missing(part: string): never {
  throw new TypeError(
    `${part} returns nothing: put parentheses around its object, as in () => ({ count: 0 })`,
  );
}
