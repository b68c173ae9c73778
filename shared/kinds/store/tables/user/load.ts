/** Loads users' modules from their texts, under the guard of shared/guard. Loading runs the users' code. */
import type { compile as Compile } from "../../../../guard/compile.ts";
import { type Advice, placeAt, type Source } from "../../../../guard/types.ts";
import { type Module, ReducerError } from "../../../../node/tables/module.ts";
import { messageOf } from "../../../../text/phrases.ts";
import { sha256Hex } from "../../../../text/sha256.ts";
import { builtInModules } from "../modules.ts";
import { query, reducer } from "./arguments.ts";
import { flawOfName } from "./definition.ts";
import { guardedModule, type ModuleCode, ModuleError, moduleError } from "./guarded.ts";

const advice: Advice = {
  clock: "use `now` of a reducer's third argument",
  chance: "use `random()` of a reducer's third argument",
  waiting: "a reducer, a query and a migration each run in one step",
  outside: "a module has only its tables, its arguments and its context",
  state: "keep what changes in a table, and put a new row in place of changing one",
};

const imports = { "lightcone/log": { query, reducer, ReducerError } };

const instead = {
  lightcone: 'import from "lightcone/log"',
  zod: 'name the types of the arguments, as in reducer({ item: "string" }, …)',
};

export interface Loading {
  /** It is handed in because it is large: a node without modules of users does not load it. */
  readonly compile: typeof Compile;
  /** Gets each `console.log` of a module, with its file and line. */
  readonly print?: ((line: string) => void) | undefined;
  /** Shows another thread where the module's code is. */
  readonly beacon?: Int32Array;
}

/** `others` are the users' modules that were loaded before. Throws ModuleError. */
export function loadModule(source: Source, others: readonly Module[], loading: Loading): Module {
  const code = codeOf(source, loading);
  const module = guardedModule(code);
  const flaw = flawOfName(module.name, builtInModules, others);
  if (flaw !== null) throw moduleError(code, flaw);
  return module;
}

function codeOf({ file, text }: Source, { compile, print, beacon }: Loading): ModuleCode {
  try {
    const compiled = compile({ file, text }, advice);
    const evaluated = compiled.evaluate({
      imports,
      instead,
      beacon,
      print: (printed) => print?.(`${placeAt(file, printed.line)}: ${printed.text}`),
    });
    if (evaluated.exported === undefined)
      throw new Error(`${file}: The file has no default export: write export default { name: "stock", … }.`);
    return {
      // A checkout on Windows has other line ends.
      origin: { file, digest: sha256Hex(text.replaceAll("\r\n", "\n")) },
      definition: evaluated.exported,
      placeOf: (thrown, part) => placeAt(file, evaluated.lineOf(thrown) ?? compiled.lineOfField(part)),
    };
  } catch (error) {
    throw new ModuleError(messageOf(error), { cause: error });
  }
}
